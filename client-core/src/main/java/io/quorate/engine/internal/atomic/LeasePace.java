package io.quorate.engine.internal.atomic;

import java.util.concurrent.TimeUnit;

/**
 * How long a waiter pauses between two reads of its lease. It pauses for half of the time that those ahead need at the
 * queue's fastest pace, so its reads grow with the logarithm of its place.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class LeasePace {

    /** The longer one holder has had the lease, the less a late handover matters. A pause is this share of that time. */
    private static final int HOLD_SHARE = 16;

    private static final long LONGEST_PAUSE_PER_PLACE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A read, a claim and a release. */
    private static final int ROUND_TRIPS_PER_TURN = 4;

    /** It reads this much before its turn can come, to see the last holder. Otherwise only the queue would tell that it is next. */
    private static final int EARLY_ROUND_TRIPS = 2;

    /** Only up to this pause does it assume that those ahead are no closer to the cluster. Otherwise a distant waiter would miss its turn. */
    private static final long BRIEF_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int BRIEF_JITTER_SHARE = 8;

    /** One long turn must not set the pace. A waiter that is late for its own turn would make those behind it later still. */
    private static final int MIN_ADVANCES = 4;

    private int place;
    private int advances;
    private long advancedNs;

    /** The shortest time per place that it has seen. */
    private long turnNs = Long.MAX_VALUE;

    long pauseNs(final int ahead, final long heldNs, final long nowNs, final long roundTripNs) {
        if (ahead < place) {
            if (advances++ > 0) {
                turnNs = Math.min(turnNs, (nowNs - advancedNs) / (place - ahead));
            }
            advancedNs = nowNs;
        }
        place = ahead;
        final long untilTurnNs = advances < MIN_ADVANCES ? 0 : ahead * turnNs - (nowNs - advancedNs);
        final long byPaceNs = Math.max(untilTurnNs / 2, heldNs / HOLD_SHARE);
        return Math.max(
                Math.min(byPaceNs, (ahead + 1) * LONGEST_PAUSE_PER_PLACE_NS) - roundTripNs,
                Math.max(
                        Math.min(BRIEF_NS, untilFirstChanceNs(ahead, roundTripNs)),
                        ahead * roundTripNs * ROUND_TRIPS_PER_TURN / 2));
    }

    /** Whether a waiter that has just joined may pause before its first read. */
    static boolean mayPauseFirst(final int ahead, final long roundTripNs) {
        return ahead > 0 && untilFirstChanceNs(ahead, roundTripNs) <= BRIEF_NS;
    }

    private static long untilFirstChanceNs(final int ahead, final long roundTripNs) {
        return (ahead * ROUND_TRIPS_PER_TURN - EARLY_ROUND_TRIPS) * roundTripNs;
    }

    static long jittered(final long pauseNs, final long random) {
        return pauseNs - Math.floorMod(random, pauseNs / (pauseNs <= BRIEF_NS ? BRIEF_JITTER_SHARE : 2) + 1);
    }
}
