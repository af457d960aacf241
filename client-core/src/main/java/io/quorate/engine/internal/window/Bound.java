package io.quorate.engine.internal.window;

/**
 * The limit while answers are late for an unknown reason. It lets the client keep its rate, and grows with what the nodes answer.
 *
 * <p><b>Threads.</b> Under the lock of its {@link AdaptiveLimit}.
 */
final class Bound {
    static final int LOWEST = 4;

    /** It rises by at most so much for each answer. */
    private static final int STEP = 3;

    private static final int BURST_FACTOR = 2;

    private final Scale scale;

    private double formerRate;
    private int first;
    private int limit;
    private long beganNs;
    private long burstNs;
    private long burstCount;

    // The first of the answers that have all had about the same round trip.
    private long levelRttNs;
    private long levelSentNs;
    private int levelInFlight;

    Bound(final Scale scale, final long nowNs) {
        this.scale = scale;
        this.burstNs = nowNs;
    }

    /** Returns the limit. It never falls below {@code load}, nor below what the client has sent in the last timeout. */
    int begin(final int load, final int recentCount, final long nowNs) {
        formerRate = (double) recentCount / scale.timeoutNs();
        first = Math.max(load, recentCount + LOWEST);
        limit = first;
        beganNs = nowNs;
        levelInFlight = Integer.MAX_VALUE;
        return limit;
    }

    /** Returns the limit after an answer to {@code weight} keys. */
    int approach(final double proven, final int weight) {
        limit = (int) Math.max(first, Math.min(proven, (double) limit + STEP * weight));
        return limit;
    }

    /** Whether the first round of this bound has kept its round trip although its load has tripled. A queue would have grown. */
    boolean showsDistance(final Flight flight, final long rttNs) {
        if (Math.abs(rttNs - levelRttNs) > scale.promptNs() / 2 || flight.inFlight() <= levelInFlight) {
            levelRttNs = rttNs;
            levelSentNs = flight.sentNs();
            levelInFlight = flight.inFlight();
        }
        final long apartNs = flight.sentNs() - levelSentNs;
        if (apartNs < scale.promptNs() / 64) {
            // The keys of one batch are one load, not a rising one.
            levelInFlight = flight.inFlight();
        }
        // The backlog of a stall can look the same. A baseline RTT near the timeout would then hide an overload.
        return rttNs < scale.horizonNs() - scale.queueNs()
                && flight.inFlight() > 3L * Math.max(2, levelInFlight)
                && apartNs >= scale.promptNs() / 2
                && flight.sentNs() - beganNs < rttNs;
    }

    /** The rate of operations per nanosecond that the client had when this bound began. */
    double formerRate() {
        return formerRate;
    }

    /** Counts a new operation, and returns whether a load has begun that is far above the bounded one. */
    boolean isBurst(final int weight, final boolean hasWaiters, final long nowNs) {
        if (!hasWaiters) {
            burstNs = nowNs;
            burstCount = 0;
        }
        burstCount += weight;
        return nowNs - burstNs <= scale.promptNs() && burstCount > BURST_FACTOR * (long) limit;
    }
}
