package io.quorate.engine.internal.node;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The health of a node: consecutive failures and the last success. Influences retries and probes, but never blocks first sends to a node.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. <b>Allocation.</b> None.
 */
final class NodeHealth {

    private static final VarHandle LAST_SUCCESS_NS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "lastSuccessNs", VarHandle.class, NodeHealth.class, long.class);

    private static final long LOG_GAP_NS = TimeUnit.SECONDS.toNanos(30);

    private final int failuresUntilSick;
    private final AtomicInteger failuresInRow = new AtomicInteger();
    /** Written for every reply, so without the fence of a volatile write; readers tolerate a stale value. */
    private volatile long lastSuccessNs;

    private volatile boolean everSucceeded;
    /** Whether a send has timed out since the last answer, and when the first of them was sent. */
    private volatile boolean silent;

    private volatile long silentSinceNs;
    private volatile boolean logged;
    private volatile long loggedNs;

    NodeHealth(final int failuresUntilSick) {
        this.failuresUntilSick = failuresUntilSick;
    }

    /** Records a success; true if the node was unhealthy until now. */
    boolean succeeded(final long nowNs) {
        LAST_SUCCESS_NS.setRelease(this, nowNs);
        if (!everSucceeded) {
            everSucceeded = true;
        }
        if (silent) {
            silent = false;
        }
        return failuresInRow.get() != 0 && failuresInRow.getAndSet(0) >= failuresUntilSick;
    }

    /** Records a failure; true if this one makes the node unhealthy. */
    boolean failed() {
        return failuresInRow.incrementAndGet() == failuresUntilSick;
    }

    /** Records a send that timed out. Returns for how long the node has been silent. */
    long unanswered(final long sentNs, final long nowNs) {
        if (!silent) {
            silentSinceNs = sentNs;
            silent = true;
        }
        return nowNs - silentSinceNs;
    }

    /**
     * Whether to log that the node became unhealthy. Limits the log if it keeps switching between unhealthy and
     * healthy.
     */
    boolean isWorthALine(final long nowNs) {
        if (logged && nowNs - loggedNs < LOG_GAP_NS) {
            return false;
        }
        logged = true;
        loggedNs = nowNs;
        return true;
    }

    boolean isUnhealthy() {
        return failuresInRow.get() >= failuresUntilSick;
    }

    int failuresInRow() {
        return failuresInRow.get();
    }

    /** Whether there was a success, so that {@link #lastSuccessNs()} is valid. */
    boolean everSucceeded() {
        return everSucceeded;
    }

    boolean hasSucceededSince(final long instantNs) {
        return everSucceeded && lastSuccessNs - instantNs > 0;
    }

    long lastSuccessNs() {
        return lastSuccessNs;
    }
}
