package io.quorate.quorum.internal;

/**
 * Tells whether enough replicas have answered. While members change, a key has two placements, and an operation needs its quorum in each; a replica
 * that is in both counts in both.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one operation. Replicas are given as bit masks.
 *
 * <p>Source: N. Lynch, A. Shvartsman, "RAMBO: A Reconfigurable Atomic Memory Service for Dynamic Networks", DISC 2002.
 */
public final class Quorums {

    private int presentMask;
    /** The replicas before the change that is under way; 0 if there is none. */
    private int formerMask;

    public void clear() {
        formerMask = 0;
    }

    public void changing(final int present, final int former) {
        presentMask = present;
        formerMask = former;
    }

    /** Whether these replicas are a quorum of the given size. A placement with fewer replicas than that needs all of them. */
    public boolean areMet(final int replicas, final int size) {
        return missing(replicas, size) <= 0;
    }

    /** How many replicas the quorum lacks; zero or less if none. */
    int missing(final int replicas, final int size) {
        return formerMask == 0
                ? size - Integer.bitCount(replicas)
                : Math.max(missingOf(presentMask, replicas, size), missingOf(formerMask, replicas, size));
    }

    private static int missingOf(final int placement, final int replicas, final int size) {
        return Math.min(size, Integer.bitCount(placement)) - Integer.bitCount(placement & replicas);
    }
}
