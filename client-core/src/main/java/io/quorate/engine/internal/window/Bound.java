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

    private final long longestBurstNs;

    private int first;
    private int limit;
    private long beganNs;
    private long burstNs;
    private long burstCount;

    Bound(final long longestBurstNs, final long nowNs) {
        this.longestBurstNs = longestBurstNs;
        this.burstNs = nowNs;
    }

    /** Returns the limit, which never falls below {@code load}. */
    int begin(final int load, final long nowNs) {
        first = Math.max(LOWEST, load);
        limit = first;
        beganNs = nowNs;
        return limit;
    }

    /** How long after the start of this bound the operation was sent. */
    long ageNs(final Flight flight) {
        return flight.sentNs() - beganNs;
    }

    /** Returns the limit after an answer to {@code weight} keys. */
    int approach(final double proven, final int weight) {
        limit = (int) Math.max(first, Math.min(proven, (double) limit + STEP * weight));
        return limit;
    }

    /** Counts a new operation, and returns whether a load has begun that is far above the bounded one. */
    boolean isBurst(final int weight, final boolean hasWaiters, final long nowNs) {
        if (!hasWaiters) {
            burstNs = nowNs;
            burstCount = 0;
        }
        burstCount += weight;
        return nowNs - burstNs <= longestBurstNs && burstCount > BURST_FACTOR * (long) limit;
    }
}
