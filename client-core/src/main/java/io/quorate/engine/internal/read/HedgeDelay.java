package io.quorate.engine.internal.read;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * When a get hedges: once it has taken longer than 95% of the gets like it, at the timer's next tick.
 *
 * <p>Ticks lie on a grid of about a millisecond or more. So all gets in between share one wake-up of the timer thread.
 *
 * <p><b>Threads.</b> Thread-safe. Racing updates may lose a step, which is harmless. <b>Allocation.</b> None.
 *
 * <p>Source: Q. Ma, S. Muthukrishnan, M. Sandler, "Frugal Streaming for Estimating Quantiles", 2013, with steps
 * proportional to the estimate.
 */
final class HedgeDelay {

    /** A power of two, like all wider grids, so that their ticks coincide. */
    static final long FINEST_GRID_NS = 1 << 20;

    private static final VarHandle DELAY_NS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "delayNs", VarHandle.class, HedgeDelay.class, long.class);

    private static final long INITIAL_NS = 10_000_000;
    private static final long MIN_NS = 100_000;
    private static final int STEP_UP_DIVISOR = 16;
    /** The estimate converges where this many gets are faster for each slower one: at the 95th percentile. */
    private static final int FASTER_PER_SLOWER = 19;

    private final long maxNs;
    private volatile long delayNs;

    HedgeDelay(final long maxNs) {
        this.maxNs = maxNs;
        this.delayNs = Math.min(INITIAL_NS, maxNs);
    }

    /** Learns how long a get took. */
    void record(final long latencyNs) {
        final long current = delayNs;
        final long up = current / STEP_UP_DIVISOR;
        final long next = latencyNs > current ? current + up : current - up / FASTER_PER_SLOWER;
        DELAY_NS.setOpaque(this, Math.max(MIN_NS, Math.min(maxNs, next)));
    }

    /** The tick at which a get hedges that begins now. */
    long dueNs(final long nowNs) {
        final long gridNs = gridNs();
        return (nowNs + delayNs + gridNs - 1) & -gridNs;
    }

    /** The time between two ticks. */
    long gridNs() {
        return Math.max(FINEST_GRID_NS, Long.highestOneBit(delayNs / 2));
    }
}
