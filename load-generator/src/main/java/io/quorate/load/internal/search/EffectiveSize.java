package io.quorate.load.internal.search;

import java.util.Arrays;

/**
 * Estimates the number of independent operations that a load is equivalent to. Misses cluster, because one stall causes many, so a load
 * carries less information than its number of operations suggests. Batches of one second are nearly independent; the variance of their miss
 * rates, compared with that of chance alone, gives the factor.
 *
 * <p><b>Threads.</b> One. <b>Allocation.</b> Grows with the number of batches.
 *
 * <p>Batch means (Law, Carson: A sequential procedure for determining the length of a steady-state simulation, Operations Research 27, 1979),
 * with the variance of a ratio, as batches differ in size.
 */
final class EffectiveSize {

    private static final int INITIAL_CAPACITY = 64;

    private long[] misses = new long[INITIAL_CAPACITY];
    private long[] totals = new long[INITIAL_CAPACITY];
    private int batches;
    private long allMisses;
    private long allTotals;

    /** Adds a batch; one without operations says nothing and is left out. */
    void add(final long newMisses, final long newTotal) {
        if (newTotal <= 0) {
            return;
        }
        if (batches == misses.length) {
            misses = Arrays.copyOf(misses, 2 * batches);
            totals = Arrays.copyOf(totals, 2 * batches);
        }
        misses[batches] = newMisses;
        totals[batches++] = newTotal;
        allMisses += newMisses;
        allTotals += newTotal;
    }

    int batches() {
        return batches;
    }

    long misses() {
        return allMisses;
    }

    /** Share of misses in all batches; there must be one. */
    double share() {
        return allMisses / (double) allTotals;
    }

    /** The size of an independent sample with the same variance, at most the number of operations; there must be two batches. */
    double size() {
        final double share = share();
        double squares = 0;
        for (int i = 0; i < batches; i++) {
            final double deviation = misses[i] - share * totals[i];
            squares += deviation * deviation;
        }
        if (squares == 0) {
            return allTotals;
        }
        final double variance = squares * batches / (batches - 1) / ((double) allTotals * allTotals);
        return Math.min((double) allTotals, share * (1 - share) / variance);
    }
}
