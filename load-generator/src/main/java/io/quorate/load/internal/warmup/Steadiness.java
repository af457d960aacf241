package io.quorate.load.internal.warmup;

import io.quorate.load.internal.record.Pace;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when a load is warm: it has made enough operations, and for two seconds the compilers were nearly idle and
 * the target got no faster.
 *
 * <p><b>Threads.</b> One.
 */
final class Steadiness {

    /** The JVM optimises a method after 5,000 calls or more. Until then, idle compilers prove nothing. */
    static final long OPERATIONS = 10_000;

    private static final int SECONDS = 2;

    private static final double MAX_GAIN = 1.1;

    private record Reading(long elapsedNs, long compilingNs) {}

    private final Speeds speeds;
    private final long neededOperations;
    private final Deque<Reading> readings = new ArrayDeque<>();

    Steadiness(final boolean isClosed, final long neededOperations, final long compilingNs) {
        this.speeds = new Speeds(isClosed);
        this.neededOperations = neededOperations;
        readings.add(new Reading(0, compilingNs));
    }

    /** Takes the next second; the counts are totals. Returns whether the load is warm. */
    boolean isSteadyAfter(final long elapsedNs, final long operations, final Pace pace, final long compilingNs) {
        speeds.add(pace, elapsedNs - readings.getLast().elapsedNs());
        readings.add(new Reading(elapsedNs, compilingNs));
        if (readings.size() <= SECONDS) {
            return false;
        }
        final Reading from = readings.remove();
        return operations >= neededOperations
                && compilingNs - from.compilingNs() <= WarmthWatch.MAX_COMPILING * (elapsedNs - from.elapsedNs())
                && speeds.recentGain(SECONDS) <= MAX_GAIN;
    }
}
