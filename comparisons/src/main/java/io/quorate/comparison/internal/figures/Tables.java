package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.atomic.AtomicComparison;
import io.quorate.comparison.internal.figures.Markdown.Column;
import io.quorate.comparison.internal.peers.PauseComparison;
import io.quorate.comparison.internal.plot.RowChart;
import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;

/**
 * The tables of the docs. Each row has the rate of one side only: the quotient of two medians need not be the median of
 * the ratios, and would seem to contradict it.
 */
final class Tables {

    private static final String DIRECT = "quorate-direct";
    private static final String REDIS_CLUSTER = "redis-cluster";
    private static final String THROUGHPUT = "throughput";

    private static final Map<String, String> TITLES = Map.ofEntries(
            Map.entry(DIRECT, "Quorate"),
            Map.entry(REDIS_CLUSTER, "Redis Cluster"),
            Map.entry("hazelcast", "Hazelcast"),
            Map.entry("quorate-stream", "gRPC"),
            Map.entry("lettuce-fan-out", "Lettuce"),
            Map.entry("ycsb-a", "half puts (`ycsb-a`)"),
            Map.entry("ycsb-c", "only gets (`ycsb-c`)"),
            Map.entry(AtomicComparison.OWN_KEYS, "replace the caller's own key"),
            Map.entry(AtomicComparison.NEW_KEYS, "claim a new key"),
            Map.entry(AtomicComparison.ETCD_SHARED, "shared transactions"),
            Map.entry(AtomicComparison.ETCD_VERSION, "key version"));

    private Tables() {}

    static String clusters(final Row results) {
        return against(results, "peers", "Quorate", DIRECT, REDIS_CLUSTER, "hazelcast");
    }

    static String transports(final Row results) {
        return against(results, THROUGHPUT, "direct", DIRECT, "quorate-stream", "minimal-tcp");
    }

    static String blocking(final Row results) {
        return table(results, THROUGHPUT, "blocking", "quorate-direct-blocking", List.of(DIRECT), side -> "callbacks");
    }

    static String tls(final Row results) {
        return table(results, THROUGHPUT, "TLS", "quorate-direct-tls", List.of(DIRECT), side -> "plaintext");
    }

    static String redis(final Row results) {
        return against(results, THROUGHPUT, "Quorate", "quorate-redis", "lettuce-fan-out");
    }

    static String atomic(final Row results) {
        return against(results, "writes", "Quorate", AtomicComparison.QUORATE, AtomicComparison.ETCD) + "\n\n"
                + against(
                        results,
                        "counter",
                        "Quorate",
                        AtomicComparison.QUORATE,
                        AtomicComparison.ETCD_SHARED,
                        AtomicComparison.ETCD_VERSION);
    }

    static String pauses(final Row results) {
        return latencies(results, "get") + "\n\n" + latencies(results, "put");
    }

    private static String latencies(final Row results, final String op) {
        final List<Column<Row>> columns = new ArrayList<>();
        columns.add(new Column<>(op + "s, in ms", row -> title(row.text("side"))));
        columns.add(new Column<>("servers", row -> row.text("op")));
        for (final String percentile : List.of("p50", "p99", "p99.9")) {
            columns.add(new Column<>(percentile, row -> Markdown.range(latency(row, op, percentile), "")));
        }
        return Markdown.table(results.rows("peers"), columns);
    }

    private static Spread latency(final Row row, final String op, final String percentile) {
        return Spread.of(row.rows("samples").stream()
                .mapToDouble(sample -> sample.row(op).number(percentile.replace(".", "") + "Ms"))
                .toArray());
    }

    /** The p99 of gets while one server pauses. */
    static List<RowChart.Bar> pausedGets(final Row results) {
        return results.rows("peers").stream()
                .filter(row -> row.text("op").equals(PauseComparison.ONE_PAUSES))
                .map(row -> {
                    final double ms = latency(row, "get", "p99").median();
                    return new RowChart.Bar(title(row.text("side")), ms, Markdown.rounded(ms) + " ms");
                })
                .toList();
    }

    static String kills(final Row results) {
        final List<Row> clusters = results.rows("clusters");
        return Markdown.table(
                clusters,
                List.of(
                        new Column<>("cluster", cluster -> title(cluster.text("name"))),
                        new Column<>("an acknowledged put is in", cluster -> cluster.text("put")),
                        new Column<>(
                                "writes lost in " + results.rows("kills").size() / clusters.size() + " kills",
                                cluster -> Markdown.whole(
                                        ofKills(results, cluster, "lostWrites").sum())),
                        new Column<>(
                                "operations failed",
                                cluster -> Markdown.whole(
                                        ofKills(results, cluster, "failed").sum())),
                        new Column<>(
                                "time until every key is served",
                                cluster -> Markdown.range(
                                        Spread.of(ofKills(results, cluster, "untilAllServedMs")
                                                .toArray()),
                                        " ms"))));
    }

    private static DoubleStream ofKills(final Row results, final Row cluster, final String what) {
        return results.rows("kills").stream()
                .filter(kill -> kill.text("side").equals(cluster.text("name")))
                .mapToDouble(kill -> kill.number(what));
    }

    private static String against(
            final Row results, final String section, final String name, final String side, final String... others) {
        return table(results, section, name, side, List.of(others), Tables::title);
    }

    private static String table(
            final Row results,
            final String section,
            final String name,
            final String side,
            final List<String> others,
            final UnaryOperator<String> titles) {
        final List<Column<Load>> columns = new ArrayList<>();
        columns.add(new Column<>("load", load -> title(load.op())));
        columns.add(new Column<>("in flight", load -> Integer.toString(load.inFlight())));
        columns.add(new Column<>(name + ", per second", load -> Markdown.range(load.spread(side), "")));
        others.forEach(other -> columns.add(
                new Column<>(name + " / " + titles.apply(other), load -> Markdown.ratio(load.ratio(side, other)))));
        return Markdown.table(Load.in(results, section), columns);
    }

    private static String title(final String name) {
        return TITLES.getOrDefault(name, name);
    }
}
