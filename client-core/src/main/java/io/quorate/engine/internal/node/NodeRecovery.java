package io.quorate.engine.internal.node;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides whether a node may get retries beyond the retry budget. It works like a circuit breaker: after a period
 * without a failure it allows one trial, and after an answer all retries, until the next failure. So an overloaded node
 * gets at most one such retry per period.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. <b>Allocation.</b> None.
 */
public final class NodeRecovery {

    private final NodeHealth health;
    private final long periodNs;
    private final AtomicLong nextTrialNs;
    private volatile long failedNs;

    NodeRecovery(final NodeHealth health, final long periodNs, final long nowNs) {
        this.health = health;
        this.periodNs = periodNs;
        this.nextTrialNs = new AtomicLong(nowNs);
        this.failedNs = nowNs;
    }

    /** Records that a request which the node may have received was refused for overload, failed or is overdue. */
    public void failed(final long nowNs) {
        failedNs = nowNs;
    }

    /** Whether a retry may be sent. This may use up the period's trial. */
    public boolean admitRetry(final long nowNs) {
        final long lastNs = failedNs;
        if (nowNs - lastNs < periodNs) {
            return false;
        }
        // An answer right after the failure may belong to the same overloaded moment.
        if (health.hasSucceededSince(lastNs + periodNs / 2)) {
            return true;
        }
        final long trialNs = nextTrialNs.get();
        return nowNs - trialNs >= 0 && nextTrialNs.compareAndSet(trialNs, nowNs + periodNs);
    }
}
