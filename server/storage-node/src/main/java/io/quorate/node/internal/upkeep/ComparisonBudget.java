package io.quorate.node.internal.upkeep;

import java.util.concurrent.TimeUnit;

/**
 * Spaces a node's comparisons so that they take about 1% of a processor. It saves up a little, so that one costly comparison delays none.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class ComparisonBudget {
    /** Half of 1%, since a node spends as much again on the comparisons of its peers. */
    private static final int TIME_PER_WORK = 200;

    private static final long MAX_SAVED_NS = TimeUnit.SECONDS.toNanos(2);

    /** What a missed write may cost for free: a node that keeps missing writes must not compare less often for it. */
    private static final long WORK_PER_MISSED_NS = 200_000;

    private long savedNs = MAX_SAVED_NS;
    private long bookedAtNs;

    ComparisonBudget(final long nowNs) {
        this.bookedAtNs = nowNs;
    }

    /** Books a comparison that has just ended, and returns the time until it is paid for. */
    long pauseAfter(final long workNs, final long missedCount, final long nowNs) {
        savedNs = Math.min(MAX_SAVED_NS, savedNs + (nowNs - bookedAtNs) / TIME_PER_WORK);
        bookedAtNs = nowNs;
        // A debt is not carried over: it is left only if the operator has asked for a shorter interval than the budget
        // allows.
        savedNs = Math.max(0, savedNs) - Math.max(0, workNs - missedCount * WORK_PER_MISSED_NS);
        return Math.max(0, -savedNs) * TIME_PER_WORK;
    }
}
