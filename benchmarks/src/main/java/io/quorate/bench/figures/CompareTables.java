package io.quorate.bench.figures;

import io.quorate.bench.figures.Markdown.Column;
import io.quorate.bench.results.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of the parts that {@code benchmarks/compare} measures. */
final class CompareTables {

    private static final String DIRECT = "quorate-direct";
    private static final String STREAM = "quorate-stream";
    private static final String QUORUM_READS = "quorate-direct-quorum-reads";
    private static final String CLIENT_CPU = "clientCpuNsPerOp";
    private static final String CLIENT_BYTES = "clientBytesPerOp";
    private static final double THOUSAND = 1e3;
    private static final double MILLION = 1e6;

    private CompareTables() {}

    static String transports(final Row results) {
        final String limit = "minimal-tcp";
        return table(
                results,
                List.of(
                        rate("`minimal-tcp`, per second", limit),
                        column("direct", load -> load.ratio(DIRECT, limit, Turns.RATE, Markdown::share)),
                        column("gRPC", load -> load.ratio(STREAM, limit, Turns.RATE, Markdown::share)),
                        column(
                                "client CPU in µs, direct / gRPC",
                                load -> cpu(load, DIRECT) + " / " + cpu(load, STREAM)),
                        bytes("client bytes, direct / gRPC", DIRECT, STREAM)));
    }

    static String idle(final Row results) {
        return table(
                results,
                List.of(
                        ratio("client polls", "quorate-direct-client-polling", DIRECT),
                        ratio("client and nodes poll", "quorate-direct-polling", DIRECT),
                        ratio("client spins", "quorate-direct-client-spinning", DIRECT)));
    }

    static String reads(final Row results) {
        return table(
                results,
                List.of(
                        ratio("throughput", QUORUM_READS, DIRECT),
                        medianRatio("client CPU", QUORUM_READS, DIRECT, CLIENT_CPU),
                        medianRatio("nodes' CPU", QUORUM_READS, DIRECT, "nodesCpuNsPerOp")));
    }

    static String sizes(final Row results) {
        return table(
                results,
                List.of(
                        rate("direct, per second", DIRECT),
                        rate("gRPC, per second", STREAM),
                        ratio("direct against `node-tcp`", DIRECT, "node-tcp"),
                        ratio("gRPC against `node-tcp`", STREAM, "node-tcp")));
    }

    static String tls(final Row results) {
        return table(
                results,
                List.of(
                        ratio("direct", "quorate-direct-tls", DIRECT),
                        ratio("gRPC", "quorate-tls", STREAM),
                        bytes("client bytes with TLS, direct / gRPC", "quorate-direct-tls", "quorate-tls")));
    }

    static String nodes(final Row results) {
        final String many = "quorate-direct-30-nodes";
        return table(
                results,
                List.of(
                        ratio("throughput", many, DIRECT),
                        column("client CPU", load -> load.ratio(many, DIRECT, CLIENT_CPU, Markdown::times))));
    }

    static String unary(final Row results) {
        final String stubs = "tuned-unary";
        return table(
                results,
                List.of(
                        ratio("stream", STREAM, stubs),
                        ratio("unary mode", "quorate-unary", stubs),
                        medianRatio("client CPU, stream", STREAM, stubs, CLIENT_CPU),
                        bytes("client bytes, stream / tuned unary", STREAM, stubs)));
    }

    static String durable(final Row results) {
        final String direct = "quorate-direct-durable";
        return table(
                results,
                List.of(
                        rate("direct, per second", direct),
                        ratio("direct against Redis", direct, "lettuce-durable"),
                        ratio("gRPC against Redis", "quorate-durable", "lettuce-durable")));
    }

    static String redis(final Row results) {
        return table(
                results,
                List.of(
                        rate("Quorate, per second", "quorate-redis"),
                        ratio("against Lettuce", "quorate-redis", "lettuce-fan-out")));
    }

    static String faults(final Row results) {
        final List<Row> rows = results.rows("faults");
        return Markdown.table(
                rows,
                List.of(
                        new Column<>("a get asks", row -> word(row, 0).equals(QUORUM_READS) ? "a quorum" : "all"),
                        new Column<>("one node is", row -> word(row, 1)),
                        new Column<>("p50, ms", row -> Markdown.rounded(ms(row, 50))),
                        new Column<>("p99, ms", row -> Markdown.rounded(ms(row, 99))),
                        new Column<>("p99.9, ms", row -> Markdown.rounded(ms(row, 99.9))),
                        new Column<>(
                                "p99 against healthy", row -> Markdown.times(ms(row, 99) / ms(healthy(rows, row), 99))),
                        new Column<>("failed", row -> Markdown.whole(failedCount(row)))));
    }

    /** The side of such a row is that of the client, and the fault. */
    private static String word(final Row row, final int index) {
        return row.text("side").split(" ", -1)[index];
    }

    private static Row healthy(final List<Row> rows, final Row row) {
        return rows.stream()
                .filter(other -> other.text("side").equals(word(row, 0) + " healthy"))
                .findFirst()
                .orElseThrow();
    }

    private static double ms(final Row row, final double percentile) {
        return row.rows("percentiles").stream()
                        .filter(at -> at.number("percentile") == percentile)
                        .findFirst()
                        .orElseThrow()
                        .number("us")
                / THOUSAND;
    }

    private static double failedCount(final Row row) {
        return Stream.of("failed", "unfinished", "skipped")
                .flatMapToDouble(what -> Arrays.stream(row.samples(what)))
                .sum();
    }

    static String memory(final Row results) {
        final String heap = "heapBytesPerNode";
        return Markdown.table(
                results.rows("memory"),
                List.of(
                        new Column<>("keys", row -> Markdown.whole(row.number("keys"))),
                        new Column<>("keys and values, MB", row -> Markdown.rounded(row.number("dataBytes") / MILLION)),
                        new Column<>("heap of a node, MB", row -> Markdown.rounded(row.number(heap) / MILLION)),
                        new Column<>("bytes per key", row -> Markdown.whole(row.number(heap) / row.number("keys")))));
    }

    /** A row for each operation and number in flight. */
    private static String table(final Row results, final List<Column<Turns>> figures) {
        final List<Column<Turns>> columns = new ArrayList<>();
        columns.add(column("operation", Turns::op));
        columns.add(column("in flight", load -> Integer.toString(load.inFlight())));
        columns.addAll(figures);
        return Markdown.table(
                Turns.in(results, "throughput").stream()
                        .sorted(Comparator.comparing(Turns::op))
                        .toList(),
                columns);
    }

    private static Column<Turns> column(final String title, final Function<Turns, String> cell) {
        return new Column<>(title, cell);
    }

    private static Column<Turns> rate(final String title, final String side) {
        return column(title, load -> load.rate(side));
    }

    private static Column<Turns> ratio(final String title, final String side, final String reference) {
        return column(title, load -> load.ratio(side, reference));
    }

    private static Column<Turns> medianRatio(
            final String title, final String side, final String reference, final String what) {
        return column(title, load -> load.ratio(side, reference, what, ratio -> Markdown.times(ratio.median())));
    }

    private static Column<Turns> bytes(final String title, final String side, final String other) {
        return column(
                title,
                load -> load.median(side, CLIENT_BYTES, Markdown::whole) + " / "
                        + load.median(other, CLIENT_BYTES, Markdown::whole));
    }

    private static String cpu(final Turns load, final String side) {
        return load.median(side, CLIENT_CPU, ns -> Markdown.rounded(ns / THOUSAND));
    }
}
