package io.quorate.load.internal.merge;

import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.record.WarmupEnds;
import io.quorate.load.internal.recorded.RecordedTimeline;
import io.quorate.load.internal.report.TimelineLog;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * One second of the generators' timeline.
 *
 * @param offered operations that were due
 * @param inFlight operations in flight at its end
 * @param atCap whether the cap was reached
 * @param generator what the generators say of themselves, as far as they do
 */
record TimelineRow(
        LoadProgress.Phase phase,
        long offered,
        long sent,
        int inFlight,
        boolean atCap,
        WarmupEnds fromWarmup,
        Map<String, Double> generator) {

    /** No generator did anything. */
    static final TimelineRow NOTHING =
            new TimelineRow(LoadProgress.Phase.DRAIN, 0, 0, 0, false, WarmupEnds.NONE, Map.of());

    /** Throws an {@link IllegalArgumentException} if the row is damaged. */
    static TimelineRow of(final RecordedTimeline.Row row) {
        final Map<String, Double> generator = new TreeMap<>();
        for (final String column : TimelineLog.generatorColumns()) {
            if (row.columns().contains(column) && !row.text(column).isEmpty()) {
                generator.put(column, Double.valueOf(row.text(column)));
            }
        }
        return new TimelineRow(
                LoadProgress.Phase.valueOf(row.text("phase").toUpperCase(Locale.ROOT)),
                row.whole("offered"),
                row.whole("sent"),
                Integer.parseInt(row.text("in_flight")),
                Boolean.parseBoolean(row.text("at_cap")),
                TimelineLog.warmupEndsOf(row),
                generator);
    }

    /** Of other generators, in the same second. */
    TimelineRow plus(final TimelineRow other) {
        return new TimelineRow(
                first(phase, other.phase),
                offered + other.offered,
                sent + other.sent,
                inFlight + other.inFlight,
                atCap || other.atCap,
                fromWarmup.plus(other.fromWarmup),
                worst(other));
    }

    /** Of the same generator, whose second was cut into intervals. */
    TimelineRow then(final TimelineRow next) {
        return new TimelineRow(
                first(phase, next.phase),
                offered + next.offered,
                sent + next.sent,
                next.inFlight,
                atCap || next.atCap,
                fromWarmup.plus(next.fromWarmup),
                worst(next));
    }

    private Map<String, Double> worst(final TimelineRow other) {
        final Map<String, Double> worst = new TreeMap<>(generator);
        other.generator.forEach((column, value) -> worst.merge(column, value, Math::max));
        return worst;
    }

    /** A second in which a generator measures is one of the load. */
    private static LoadProgress.Phase first(final LoadProgress.Phase one, final LoadProgress.Phase other) {
        if (one == LoadProgress.Phase.LOAD || other == LoadProgress.Phase.LOAD) {
            return LoadProgress.Phase.LOAD;
        }
        return one.compareTo(other) <= 0 ? one : other;
    }
}
