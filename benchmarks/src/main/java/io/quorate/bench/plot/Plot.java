package io.quorate.bench.plot;

import io.quorate.bench.results.Row;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Draws what {@code benchmarks/compare} and {@code benchmarks/peers} have measured, as SVG.
 *
 * <pre>benchmarks/plot results.json latency.json docs/plots</pre>
 *
 * <p>The last argument is a directory, which is made if need be; those before it are results. Which charts there are depends on what was measured:
 * {@code throughput-*}, {@code client-cpu-*} for values of one size, {@code value-size-*} for several sizes, {@code latency-*} of an open loop,
 * {@code mixed-large-*}; {@code peers-*} of {@code benchmarks/peers}; {@code start} of {@code benchmarks/figures}.
 */
public final class Plot {

    private static final int USAGE_ERROR = 2;
    private static final double NS_PER_US = 1_000;
    private static final double ALL = 100;
    private static final int KIB = 1_024;
    private static final int MIB = 1 << 20;
    private static final double LOWEST_REST = 0.005;

    private final Map<String, String> files = new LinkedHashMap<>();

    private Plot() {}

    /**
     * Draws.
     *
     * @param args results, then a directory
     */
    public static void main(final String[] args) throws IOException {
        if (args.length < 2) {
            System.err.println("usage: benchmarks/plot results.json [more.json ...] directory");
            System.exit(USAGE_ERROR);
            return;
        }
        final Path directory = Path.of(args[args.length - 1]);
        Files.createDirectories(directory);
        final List<String> texts = new ArrayList<>();
        for (int i = 0; i < args.length - 1; i++) {
            texts.add(Files.readString(Path.of(args[i])));
        }
        for (final Map.Entry<String, String> file : draw(texts).entrySet()) {
            final Path path = directory.resolve(file.getKey());
            Files.write(path, file.getValue().getBytes(StandardCharsets.UTF_8));
            System.out.println(path);
        }
    }

    /**
     * Draws all charts of some results.
     *
     * @param results texts of JSON
     * @return the text of each chart, by file name
     */
    public static Map<String, String> draw(final List<String> results) {
        final Plot plot = new Plot();
        for (final String text : results) {
            final Row root = Row.parse(text);
            plot.drawThroughput(root.rows("throughput"));
            plot.drawLatency("latency", root.rows("latency"));
            plot.drawLatency("mixed-large", root.rows("mixedLarge"));
            plot.drawPeers(root.rows("peers"));
            plot.drawStarts(root.rows("starts"));
        }
        return plot.files;
    }

    private void drawThroughput(final List<Row> all) {
        final List<Row> good = all.stream().filter(row -> row.has("median")).toList();
        final long sizes =
                good.stream().map(row -> row.number("valueBytes")).distinct().count();
        final long replicas =
                good.stream().map(row -> row.number("replicas")).distinct().count();
        if (sizes == 1 && replicas == 1) {
            drawBars(good);
        } else {
            drawSizes(good);
        }
    }

    private void drawBars(final List<Row> rows) {
        final Map<String, BarChart> charts = new TreeMap<>();
        for (final Row row : rows) {
            final String op = row.text("op");
            final String under = "operations in flight, values of " + bytes(row.number("valueBytes")) + ", N = "
                    + whole(row.number("replicas"));
            final String group = whole(row.number("inFlight"));
            charts.computeIfAbsent(
                            "throughput-" + op + ".svg",
                            any -> new BarChart("Quorum " + op + "s per second", "operations per second", under))
                    .add(group, row.text("side"), row.spread("opsPerSecond", 1));
            charts.computeIfAbsent(
                            "client-cpu-" + op + ".svg",
                            any -> new BarChart("Client processor time of a quorum " + op, "microseconds", under))
                    .add(group, row.text("side"), row.spread("clientCpuNsPerOp", NS_PER_US));
        }
        charts.forEach((name, chart) -> files.put(name, chart.draw()));
    }

    private void drawSizes(final List<Row> rows) {
        final boolean severalReplicas =
                rows.stream().map(row -> row.number("replicas")).distinct().count() > 1;
        final Map<String, LineChart> charts = new TreeMap<>();
        for (final Row row : rows) {
            final String op = row.text("op");
            final String inFlight = whole(row.number("inFlight"));
            final String replicas = whole(row.number("replicas"));
            final String file = "value-size-" + op + "-" + inFlight + (severalReplicas ? "-n" + replicas : "");
            final double size = row.number("valueBytes");
            charts.computeIfAbsent(
                            file + ".svg",
                            any -> new LineChart(
                                    "Quorum " + op + "s per second by size, " + inFlight + " in flight, N = "
                                            + replicas,
                                    "operations per second",
                                    "size of a value"))
                    .add(
                            row.text("side"),
                            Math.log(size),
                            bytes(size),
                            row.row("median").number("opsPerSecond"));
        }
        charts.forEach((name, chart) -> {
            if (chart.hasLines()) {
                files.put(name, chart.draw());
            }
        });
    }

    private void drawLatency(final String name, final List<Row> rows) {
        final Map<String, LineChart> charts = new TreeMap<>();
        for (final Row row : rows) {
            final String op = row.text("op");
            final LineChart chart = charts.computeIfAbsent(
                    name + "-" + op + ".svg",
                    any -> new LineChart(
                            String.format(
                                    Locale.ROOT,
                                    "Response times of quorum %ss, %,.0f begun per second",
                                    op,
                                    row.number("ratePerSecond")),
                            "microseconds from when it was to begin",
                            "percentile"));
            for (final Row at : row.rows("percentiles")) {
                final double percentile = at.number("percentile");
                // Nines at equal distances; the maximum one step behind the last of them.
                final double rest = percentile < ALL ? ALL - percentile : LOWEST_REST;
                chart.add(
                        row.text("side"),
                        -Math.log10(rest),
                        percentile < ALL ? shown(percentile) : "max",
                        Math.max(1, at.number("us")));
            }
        }
        charts.forEach((file, chart) -> files.put(file, chart.draw()));
    }

    private void drawPeers(final List<Row> rows) {
        final Map<String, BarChart> charts = new TreeMap<>();
        for (final Row row : rows) {
            if (!row.rows("samples").isEmpty()) {
                final String op = row.text("op");
                charts.computeIfAbsent(
                                "peers-" + op + ".svg",
                                any -> new BarChart(
                                        "Operations per second, " + op,
                                        "operations per second",
                                        "operations in flight; clients and servers share one machine"))
                        .add(whole(row.number("inFlight")), row.text("side"), row.spread("opsPerSecond", 1));
            }
        }
        charts.forEach((name, chart) -> files.put(name, chart.draw()));
    }

    private void drawStarts(final List<Row> rows) {
        final LineChart chart =
                new LineChart("New nodes and a new client, 16 in flight", "operations per second", "seconds of load");
        for (final Row row : rows) {
            for (final Row second : row.rows("timeline")) {
                final double end = Math.rint(second.number("seconds"));
                chart.add(
                        row.text("side") + ", turn " + whole(row.number("turn")),
                        end,
                        whole(end),
                        Math.max(1, second.number("opsPerSecond")));
            }
        }
        if (!rows.isEmpty()) {
            files.put("start.svg", chart.draw());
        }
    }

    private static String shown(final double percentile) {
        final String text = Double.toString(percentile);
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }

    private static String whole(final double number) {
        return String.format(Locale.ROOT, "%.0f", number);
    }

    private static String bytes(final double number) {
        if (number >= MIB) {
            return whole(number / MIB) + " MiB";
        }
        return number >= KIB ? whole(number / KIB) + " KiB" : whole(number) + " B";
    }
}
