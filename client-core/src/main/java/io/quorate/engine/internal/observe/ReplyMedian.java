package io.quorate.engine.internal.observe;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Estimates the median reply time in constant space: one step up for every reply above the estimate, one step down for every reply below.
 *
 * <p><b>Threads.</b> Thread-safe. Racing updates may lose a step, which is harmless.
 *
 * <p>Source: D. Feldman, Y. Shavitt, "An Optimal Median Calculation Algorithm for Estimating Internet Link Delays from Active Measurements",
 * 2007 (the FAME estimator), with a step proportional to the estimate.
 */
public final class ReplyMedian {

    private static final VarHandle MEDIAN_NS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "medianNs", VarHandle.class, ReplyMedian.class, long.class);
    private static final int STEP_SHIFT = 4;

    private final long minNs;
    private final long maxNs;
    private volatile long medianNs;

    public ReplyMedian(final long initialNs, final long minNs, final long maxNs) {
        this.minNs = minNs;
        this.maxNs = maxNs;
        this.medianNs = initialNs;
    }

    public void record(final long replyNs) {
        final long current = medianNs;
        final long step = (current >> STEP_SHIFT) + 1;
        final long next = replyNs > current ? current + step : current - step;
        MEDIAN_NS.setOpaque(this, Math.max(minNs, Math.min(maxNs, next)));
    }

    public long medianNs() {
        return medianNs;
    }
}
