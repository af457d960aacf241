package io.quorate.bench.figures;

import io.quorate.bench.Spread;
import io.quorate.bench.figures.Markdown.Column;
import io.quorate.bench.jobs.Client;
import io.quorate.bench.jobs.Job;
import io.quorate.bench.jobs.JobComparison;
import io.quorate.bench.jobs.MemoryPerKey;
import io.quorate.bench.plot.RatioChart;
import io.quorate.bench.results.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The chart and the tables of what applications do. Each load is compared with the Redis client that does it faster. */
final class JobFigures {

    private static final String QUORATE = Client.QUORATE.title();
    private static final double MS_PER_SECOND = 1e3;

    private JobFigures() {}

    static String chart(final Row results) {
        final RatioChart chart = new RatioChart(
                "Throughput of Quorate, relative to Redis Cluster with its faster Java client",
                "Left of 1 ×, Quorate is slower. A bar is the median of five rounds, and its line their range."
                        + " Grey: the range includes 1 ×.");
        for (final Load load : loads(results)) {
            final Job job = jobOf(load);
            chart.add(
                    load.inFlight() == 1 ? "1 thread" : JobComparison.MANY_THREADS + " threads",
                    job == Job.CALLBACK_GET ? load.inFlight() + " gets by callbacks" : job.title(),
                    ratio(load));
        }
        return chart.draw();
    }

    static String throughput(final Row results) {
        return Markdown.table(
                loads(results),
                List.of(
                        new Column<>("job", load -> jobOf(load).title()),
                        new Column<>("in flight", load -> Integer.toString(load.inFlight())),
                        new Column<>("Quorate, per second", load -> Markdown.rounded(load.rate(QUORATE))),
                        new Column<>("Quorate / Redis Cluster", load -> Markdown.ratio(ratio(load))),
                        new Column<>("its faster client", JobFigures::fasterRedisClient)));
    }

    static String roundTrips(final Row results) {
        return Markdown.table(
                loads(results),
                List.of(
                        new Column<>("job", load -> jobOf(load).title()),
                        new Column<>("Quorate", load -> trips(load, QUORATE)),
                        new Column<>("Redis Cluster", load -> trips(load, fasterRedisClient(load)))));
    }

    static String memory(final Row results) {
        return Markdown.table(
                results.rows(MemoryPerKey.SECTION),
                List.of(
                        new Column<>("bytes per copy of", row -> row.text("op")),
                        new Column<>("name and value", row -> Markdown.whole(row.number("dataBytes"))),
                        new Column<>("Quorate", row -> Markdown.whole(row.number("quorateBytes"))),
                        new Column<>("Redis", row -> Markdown.whole(row.number("redisBytes")))));
    }

    private static String trips(final Load load, final String side) {
        final double ms = MS_PER_SECOND / load.rate(side);
        return String.format(Locale.ROOT, "%.0f (%.0f ms)", ms / JobComparison.ROUND_TRIP.toMillis(), ms);
    }

    private static List<Load> loads(final Row results) {
        return Load.in(results, JobComparison.SECTION).stream()
                .sorted(Comparator.comparing(JobFigures::jobOf).thenComparingInt(Load::inFlight))
                .toList();
    }

    private static Job jobOf(final Load load) {
        return Job.valueOf(load.op());
    }

    private static Spread ratio(final Load load) {
        return load.ratio(QUORATE, fasterRedisClient(load));
    }

    private static String fasterRedisClient(final Load load) {
        return load.sides().keySet().stream()
                .filter(side -> !side.equals(QUORATE))
                .max(Comparator.comparingDouble(load::rate))
                .orElseThrow();
    }
}
