package io.quorate.engine.internal.atomic;

/** A moving average of how long phases take. Confined to the {@link Mailbox}. */
final class RoundTrip {
    private static final long MIN_NS = 50_000;
    private static final int WEIGHT = 8;
    private static final int MAX_FACTOR = 4;

    private long averageNs;

    void add(final long tookNs) {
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

    /** The average; that of {@code other} while there is no sample. */
    long nsOr(final RoundTrip other) {
        return averageNs != 0 ? averageNs : Math.max(other.averageNs, MIN_NS);
    }
}
