package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.Action;
import io.quorate.load.internal.trace.Lengths;
import io.quorate.load.internal.trace.Trace;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A trace, and how it is replayed.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Nanoseconds; bytes.
 *
 * @param speed how many times as fast as it was recorded; {@link #BY_SCHEDULE} to ignore its times
 * @param otherSizes the lengths of values of which the trace tells none
 * @param isPreloaded whether the keys get a first value that are read before they are written
 * @param needsPlainKeys whether options ask for Quorate's plain keys, which cannot have the trace's TTLs
 */
public record Replay(Trace trace, double speed, ValueSizes otherSizes, boolean isPreloaded, boolean needsPlainKeys) {

    /** The speed of a replay whose operations are due, in order, when a schedule says so. */
    public static final double BY_SCHEDULE = 0;

    /** Keeps the keys of a replay apart from those of the application that was recorded. */
    public static final String PREFIX = "quorate-replay:";

    private static final long SHORTEST_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A replay on whichever keys suit the trace. */
    public Replay(final Trace trace, final double speed, final ValueSizes otherSizes, final boolean isPreloaded) {
        this(trace, speed, otherSizes, isPreloaded, false);
    }

    /** {@return whether operations are due at their recorded times} */
    public boolean isTimed() {
        return speed != BY_SCHEDULE;
    }

    /**
     * {@return the schedule that reports name: for recorded times, one with their mean rate}
     *
     * @param asked the schedule of a replay that ignores its times
     */
    public Schedule schedule(final Schedule asked) {
        return isTimed()
                ? Schedule.constant(trace.operations() * (double) TimeUnit.SECONDS.toNanos(1) / endNs(asked))
                : asked;
    }

    /**
     * {@return a time shortly after the last operation is due}
     *
     * @param asked the schedule of a replay that ignores its times
     */
    public long endNs(final Schedule asked) {
        if (isTimed()) {
            return Math.max(SHORTEST_NS, (long) Math.ceil(trace.spanNs() / speed));
        }
        final Arrivals arrivals = asked.arrivals();
        long lastNs = 0;
        for (long i = 0; i < trace.operations(); i++) {
            lastNs = arrivals.nextNs();
        }
        return Math.max(lastNs + 1, arrivals.nextNs());
    }

    /** {@return the lengths of all values that are written} */
    public List<Lengths> valueLengths() {
        final List<Lengths> all = new ArrayList<>(List.of(trace.writtenLengths()));
        if (isPreloaded) {
            all.add(trace.firstLengths());
        }
        return all;
    }

    /** Only its least and greatest length mean something. */
    ValueSizes valueSizes() {
        int min = Integer.MAX_VALUE;
        int max = 0;
        for (final Lengths lengths : valueLengths()) {
            final boolean hasOthers = lengths.unknown() > 0;
            min = Math.min(min, Math.min(lengths.min(), hasOthers ? otherSizes.min() : min));
            max = Math.max(max, Math.max(lengths.max(), hasOthers ? otherSizes.max() : max));
        }
        return min > max ? otherSizes : ValueSizes.between(min, max);
    }

    Mix mix() {
        final Map<OperationType, Long> counts = new EnumMap<>(OperationType.class);
        trace.counts().byAction().forEach((action, count) -> counts.put(type(action), count));
        return Mix.ofCounts(counts, trace.maxKeysAtOnce());
    }

    static OperationType type(final Action action) {
        return switch (action) {
            case GET -> OperationType.GET;
            case PUT -> OperationType.PUT;
            case DELETE -> OperationType.DELETE;
            case MGET -> OperationType.MGET;
        };
    }

    /** Which of several generators deals with a key. */
    static int owner(final long keyHash, final int shards) {
        return Workload.owner((int) keyHash, shards);
    }
}
