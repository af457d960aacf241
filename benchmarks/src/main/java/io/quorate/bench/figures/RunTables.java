package io.quorate.bench.figures;

import io.quorate.bench.Spread;
import io.quorate.bench.figures.Markdown.Column;
import io.quorate.bench.results.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The tables of the parts that {@code quorate run} measures. */
final class RunTables {

    private static final String DIRECT = "quorate-direct";
    private static final String STREAM = "quorate-stream";
    private static final String HAZELCAST = "hazelcast";
    private static final Map<String, String> MIXES =
            Map.of("ycsb-a", "half puts", "ycsb-b", "95% gets", "ycsb-c", "only gets");
    private static final double US_PER_MS = 1e3;
    private static final double NEARLY_STEADY = 0.8;
    private static final int STEADY_PART = 3;
    private static final int HELD_SECONDS = 3;

    private RunTables() {}

    static String headline(final Row results) {
        return byWorkload(
                results,
                load -> load.rate(DIRECT) + " / " + load.rate(HAZELCAST) + " (**"
                        + load.ratio(DIRECT, HAZELCAST, Turns.RATE, ratio -> Markdown.times(ratio.median())) + "**)");
    }

    static String directAndGrpc(final Row results) {
        return byWorkload(results, load -> load.ratio(DIRECT, STREAM));
    }

    static String hazelcast(final Row results) {
        return byLoad(
                results,
                List.of(
                        new Column<>("direct", load -> load.ratio(DIRECT, HAZELCAST)),
                        new Column<>("gRPC", load -> load.ratio(STREAM, HAZELCAST))));
    }

    static String peers(final Row results) {
        return "Throughput relative to `" + DIRECT + "`:\n\n"
                + byLoad(
                        results,
                        results.rows("clusters").stream()
                                .map(cluster -> cluster.text("name"))
                                .filter(name -> !name.equals(DIRECT))
                                .map(name -> new Column<Turns>(
                                        name,
                                        load -> load.ratio(
                                                name, DIRECT, Turns.RATE, ratio -> Markdown.rounded(ratio.median()))))
                                .toList());
    }

    static String defaults(final Row results) {
        final Row run = results.rows("defaults").get(0);
        final String failed =
                run.number("failed") > 0 ? " " + Markdown.whole(run.number("failed")) + " operations failed." : "";
        return Markdown.paragraph("`./quorate run` with its defaults took " + Markdown.whole(run.number("seconds"))
                + " s. At " + Markdown.whole(run.number("askedPerSecond")) + " operations per second, p50 was "
                + Markdown.rounded(run.number("p50Us") / US_PER_MS) + " ms and p99 "
                + Markdown.rounded(run.number("p99Us") / US_PER_MS) + " ms, with the verdict `" + run.text("verdict")
                + "`." + failed);
    }

    static String start(final Row results) {
        return Markdown.table(
                results.rows("starts"),
                List.of(
                        new Column<>("transport", run -> run.text("side").equals(DIRECT) ? "direct" : "gRPC"),
                        new Column<>("turn", run -> Markdown.whole(run.number("turn"))),
                        new Column<>(
                                "seconds before the load", run -> Markdown.rounded(run.number("secondsBeforeLoad"))),
                        new Column<>("seconds of load to 80%", RunTables::secondsToNearlySteady),
                        new Column<>("steady, per second", run -> Markdown.rounded(steady(run.rows("timeline"))))));
    }

    /** The median of the last third. */
    private static double steady(final List<Row> timeline) {
        return median(timeline.subList(timeline.size() - Math.max(1, timeline.size() / STEADY_PART), timeline.size()));
    }

    /** The end of the first second that is fast enough, unless it is a lone one. */
    private static String secondsToNearlySteady(final Row run) {
        final List<Row> timeline = run.rows("timeline");
        final double wanted = NEARLY_STEADY * steady(timeline);
        for (int i = 0; i < timeline.size() && run.number("failed") == 0; i++) {
            final List<Row> held = timeline.subList(i, Math.min(timeline.size(), i + HELD_SECONDS));
            if (timeline.get(i).number(Turns.RATE) >= wanted && median(held) >= wanted) {
                return Markdown.whole(timeline.get(i).number("seconds"));
            }
        }
        return Markdown.FAILED;
    }

    private static double median(final List<Row> seconds) {
        return Spread.of(seconds.stream()
                        .mapToDouble(second -> second.number(Turns.RATE))
                        .toArray())
                .median();
    }

    /** A row for each workload and number in flight. */
    private static String byLoad(final Row results, final List<Column<Turns>> figures) {
        final List<Column<Turns>> columns = new ArrayList<>();
        columns.add(new Column<>("load", load -> described(load.op())));
        columns.add(new Column<>("in flight", load -> Integer.toString(load.inFlight())));
        columns.addAll(figures);
        return Markdown.table(Turns.in(results, "peers"), columns);
    }

    /** A row for each workload, and a column for each number in flight. */
    private static String byWorkload(final Row results, final Function<Turns, String> cell) {
        final List<Turns> loads = Turns.in(results, "peers");
        final List<Column<String>> columns = new ArrayList<>();
        columns.add(new Column<>("load", RunTables::described));
        loads.stream()
                .map(Turns::inFlight)
                .distinct()
                .forEach(inFlight -> columns.add(new Column<>(inFlight + " in flight", workload -> loads.stream()
                        .filter(load -> load.op().equals(workload) && load.inFlight() == inFlight)
                        .map(cell)
                        .findFirst()
                        .orElseThrow())));
        return Markdown.table(loads.stream().map(Turns::op).distinct().toList(), columns);
    }

    private static String described(final String workload) {
        return MIXES.get(workload) + " (`" + workload + "`)";
    }
}
