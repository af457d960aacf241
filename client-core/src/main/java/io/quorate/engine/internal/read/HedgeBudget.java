package io.quorate.engine.internal.read;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits hedges to a share of all gets. What is not used is saved up to a limit, because a replica that stops makes
 * all gets in flight late at once.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. <b>Allocation.</b> None.
 */
final class HedgeBudget {

    static final int GETS_PER_HEDGE = 10;
    static final int MAX_SAVED_HEDGES = 1_000;

    private final long maxSavedGets;

    /**
     * Each get earns a fraction of a hedge; this counts the gets whose fraction is spent. So a get that does not hedge
     * need not update the budget.
     */
    private final AtomicLong spentGets;

    HedgeBudget(final int maxSavedHedges) {
        this.maxSavedGets = (long) maxSavedHedges * GETS_PER_HEDGE;
        this.spentGets = new AtomicLong(-maxSavedGets);
    }

    /** Takes one hedge, given the number of the client's gets so far; false if none is left. */
    boolean take(final long gets) {
        while (true) {
            final long spent = spentGets.get();
            final long next = Math.max(spent, gets - maxSavedGets) + GETS_PER_HEDGE;
            if (next > gets) {
                return false;
            }
            if (spentGets.compareAndSet(spent, next)) {
                return true;
            }
        }
    }
}
