package io.quorate.transport.internal;

import io.quorate.transport.IdleStrategy;
import java.util.function.LongSupplier;

/**
 * Follows an {@link IdleStrategy} for one event loop.
 *
 * <p><b>Threads.</b> That of the loop. <b>Allocation.</b> None.
 */
public final class Idler {

    static final long POLL_NS = 200_000;

    private final IdleStrategy strategy;
    private final LongSupplier clock;
    private boolean isIdle;
    private long idleSinceNs;

    public Idler(final IdleStrategy strategy, final LongSupplier clock) {
        this.strategy = strategy;
        this.clock = clock;
    }

    /** The loop has had work, or has slept. */
    public void reset() {
        isIdle = false;
    }

    /** The loop has no work. Pauses briefly and returns true if it should look once more; false if it should sleep. */
    @SuppressWarnings("ThreadPriorityCheck") // the thread that brings the next work may need this processor
    public boolean staysAwake() {
        if (strategy == IdleStrategy.SLEEP) {
            return false;
        }
        if (strategy == IdleStrategy.SPIN) {
            Thread.onSpinWait();
            return true;
        }
        final long nowNs = clock.getAsLong();
        if (!isIdle) {
            isIdle = true;
            idleSinceNs = nowNs;
            return true;
        }
        if (nowNs - idleSinceNs >= POLL_NS) {
            return false;
        }
        Thread.yield();
        return true;
    }
}
