package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.figures.Markdown.Column;
import io.quorate.comparison.internal.jobs.FleetComparison;
import io.quorate.comparison.internal.jobs.FleetJob;
import io.quorate.comparison.internal.jobs.JobComparison;
import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Spread;
import java.util.Comparator;
import java.util.List;

/** The table of many instances on shared keys. */
final class FleetTable {
    private static final double SHORTEST_MS = 0.01;

    private FleetTable() {}

    static String of(final Row results) {
        return Markdown.table(
                Load.in(results, JobComparison.SECTION).stream()
                        .sorted(Comparator.comparing(FleetTable::jobOf))
                        .toList(),
                List.of(
                        new Column<>("job", load -> jobOf(load).title()),
                        new Column<>(
                                "Quorate, per second", load -> Markdown.rounded(load.rate(FleetComparison.QUORATE))),
                        new Column<>(
                                "Redis, per second",
                                load -> Markdown.rounded(load.rate(FleetComparison.REDIS)) + " by "
                                        + jobOf(load).redisClient()),
                        new Column<>(
                                "Quorate / Redis",
                                load -> Markdown.ratio(load.ratio(FleetComparison.QUORATE, FleetComparison.REDIS))),
                        new Column<>("Quorate's p99, in ms", load -> p99(load, FleetComparison.QUORATE)),
                        new Column<>("Redis's p99", load -> p99(load, FleetComparison.REDIS))));
    }

    private static FleetJob jobOf(final Load load) {
        return FleetJob.valueOf(load.op());
    }

    private static String p99(final Load load, final String side) {
        final Spread ms = load.side(side).spread("p99Ms", 1);
        return ms.max() < SHORTEST_MS ? "below " + SHORTEST_MS : Markdown.range(ms, "");
    }
}
