package io.quorate.load.internal.check;

/**
 * Time as a check stores it: nanoseconds from 1 to {@link #LAST}, which is 39 hours. Later times count as {@link #LAST}; since nothing is
 * later than that, they never cause a violation.
 */
final class Instants {

    static final int BITS = 47;
    static final long LAST = (1L << BITS) - 1;

    /** Before everything: there is no such instant. */
    static final long NONE = 0;

    /** After everything. */
    static final long NEVER = Long.MAX_VALUE;

    private final long baseNs;

    Instants(final long baseNs) {
        this.baseNs = baseNs;
    }

    long of(final long nowNs) {
        return Math.max(1, Math.min(nowNs - baseNs + 1, LAST));
    }
}
