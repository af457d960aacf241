package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.figures.Markdown.Column;
import io.quorate.comparison.internal.jobs.Client;
import io.quorate.comparison.internal.jobs.Job;
import io.quorate.comparison.internal.jobs.JobComparison;
import io.quorate.comparison.internal.plot.RatioChart;
import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Spread;
import io.quorate.comparison.internal.rounds.Standing;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The chart and the tables of what applications do. Each load is compared with the Redis client that does it faster. */
final class JobFigures {

    private static final String QUORATE = Client.QUORATE.title();

    private JobFigures() {}

    static String chart(final Row results) {
        final RatioChart chart = new RatioChart(
                "Throughput of Quorate, relative to Redis Cluster with its faster Java client",
                "Left of 1 ×, Quorate is slower. A bar is the median of the rounds, and its line their range."
                        + " Grey: undecided.");
        for (final Load load : loads(results)) {
            final Job job = jobOf(load);
            chart.add(
                    load.inFlight() == 1 ? "1 thread" : JobComparison.MANY_THREADS + " threads",
                    job == Job.CALLBACK_GET ? load.inFlight() + " gets by callbacks" : job.title(),
                    ratio(load),
                    standing(load));
        }
        return chart.draw();
    }

    static String throughput(final Row results) {
        return Markdown.table(
                loads(results),
                List.of(
                        new Column<>("job", load -> jobOf(load).title()),
                        new Column<>("in flight", load -> Integer.toString(load.inFlight())),
                        new Column<>("Quorate, per second", load -> Markdown.range(load.spread(QUORATE), "")),
                        new Column<>("Quorate / Redis Cluster", load -> Markdown.ratio(ratio(load))),
                        new Column<>("rounds won:lost", load -> standing(load).toString()),
                        new Column<>("Redis client", JobFigures::fasterRedisClient)));
    }

    static String onDisk(final Row results) {
        return against("synced Redis Cluster", loads(results));
    }

    static String beyondTheCaches(final Row results) {
        return against("Kvrocks", loads(results));
    }

    private static String against(final String peer, final List<Load> loads) {
        return Markdown.table(
                loads,
                List.of(
                        new Column<>("job", load -> jobOf(load).title()),
                        new Column<>("threads", load -> Integer.toString(load.inFlight())),
                        new Column<>("Quorate, per second", load -> Markdown.range(load.spread(QUORATE), "")),
                        new Column<>("Quorate / " + peer, load -> Markdown.ratio(ratio(load))),
                        new Column<>("Redis client", JobFigures::fasterRedisClient)));
    }

    static String byClock(final Row results, final String where) {
        final String byClock = Client.QUORATE_BY_CLOCK.title();
        return Markdown.table(
                loadsOf(results, Client.QUORATE_BY_CLOCK),
                List.of(
                        new Column<>(where, load -> jobOf(load).title()),
                        new Column<>("threads", load -> Integer.toString(load.inFlight())),
                        new Column<>("clock order / default", load -> Markdown.ratio(load.ratio(byClock, QUORATE))),
                        new Column<>(
                                "clock order / Redis Cluster",
                                load -> Markdown.ratio(load.ratio(byClock, fasterRedisClient(load))))));
    }

    static String replicatedWrites(final Row results) {
        final String waiting = Client.JEDIS_WAITING.title();
        return Markdown.table(
                loadsOf(results, Client.JEDIS_WAITING),
                List.of(
                        new Column<>("job", load -> jobOf(load).title()),
                        new Column<>("in flight", load -> Integer.toString(load.inFlight())),
                        new Column<>(
                                "Quorate / Redis Cluster with `WAIT 1`",
                                load -> Markdown.ratio(load.ratio(QUORATE, waiting))),
                        new Column<>("rounds won:lost", load -> load.standing(QUORATE, waiting)
                                .toString())));
    }

    /** The loads that a client has taken part in. */
    static List<Load> loadsOf(final Row results, final Client client) {
        return loads(results).stream()
                .filter(load -> load.sides().containsKey(client.title()))
                .toList();
    }

    private static List<Load> loads(final Row results) {
        return Load.in(results, JobComparison.SECTION).stream()
                .sorted(Comparator.comparing(JobFigures::jobOf).thenComparingInt(Load::inFlight))
                .toList();
    }

    static Job jobOf(final Load load) {
        return Job.valueOf(load.op());
    }

    private static Spread ratio(final Load load) {
        return load.ratio(QUORATE, fasterRedisClient(load));
    }

    private static Standing standing(final Load load) {
        return load.standing(QUORATE, fasterRedisClient(load));
    }

    private static String fasterRedisClient(final Load load) {
        return Stream.of(Client.JEDIS, Client.LETTUCE)
                .map(Client::title)
                .filter(load.sides()::containsKey)
                .max(Comparator.comparingDouble(load::rate))
                .orElseThrow();
    }
}
