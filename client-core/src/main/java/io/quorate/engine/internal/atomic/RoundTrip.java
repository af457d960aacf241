package io.quorate.engine.internal.atomic;

/** A moving average of how long phases take. Confined to the {@link Mailbox}. */
final class RoundTrip {
    private static final long MIN_NS = 50_000;
    private static final int WEIGHT = 8;
    private static final int MAX_FACTOR = 4;

    /** A disk explains no larger difference between a write and a read. */
    private static final long SLOWEST_DISK_NS = 50_000_000;

    private static final long STALE_NS = 1_000_000_000;

    private long averageNs;
    private long addedNs;

    void add(final long tookNs, final long nowNs) {
        addedNs = nowNs;
        final long sampleNs = Math.max(tookNs, MIN_NS);
        if (averageNs == 0) {
            averageNs = sampleNs;
        } else if (averageNs > MAX_FACTOR * sampleNs) {
            // The first phases of a new process are far slower than the rest.
            averageNs = (averageNs + sampleNs) / 2;
        } else {
            // One stall must not make every pause long.
            averageNs += (Math.min(sampleNs, MAX_FACTOR * averageNs) - averageNs) / WEIGHT;
        }
    }

    /**
     * Takes a phase of a quicker kind. An average that an overload has left behind would otherwise stay for ever: writers wait that long
     * for abandoned rounds, and so time out before they can measure a write.
     */
    void fadeTo(final long quickerNs, final long nowNs) {
        if (averageNs > quickerNs + SLOWEST_DISK_NS && nowNs - addedNs > STALE_NS) {
            averageNs = (averageNs + quickerNs) / 2;
        }
    }

    /** The average; that of {@code other} while there is no sample. */
    long nsOr(final RoundTrip other) {
        return averageNs != 0 ? averageNs : Math.max(other.averageNs, MIN_NS);
    }
}
