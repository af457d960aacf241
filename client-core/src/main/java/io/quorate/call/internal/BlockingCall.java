package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.QuorateException;
import io.quorate.time.Env;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One operation whose caller blocks until it is decided.
 *
 * <p><b>Threads.</b> One thread creates, starts and awaits it, without a lock. Any thread may decide it, even before the wait starts. Never
 * reused, so a decision that arrives after the caller has given up does no harm.
 *
 * <p><b>Allocation.</b> This object and the reader's result. Waiting allocates nothing.
 *
 * @param <T> the result
 */
public final class BlockingCall<T> extends WaitingCaller implements ForkJoinPool.ManagedBlocker {

    /*
     * The decider writes the result, then checks for a waiter. The caller registers as the waiter, then checks for a result. Both fields
     * are volatile, so at least one of them sees the other, and a parked caller is always unparked. If the decision comes inside the caller's
     * own call, or before the caller waits, there is no waiter to wake.
     *
     * Uses managed blocking, so that a ForkJoinPool can compensate with another thread while one of its threads waits here.
     */

    /** Expects a {@link BlockingCall} as the attachment. */
    public static final DecisionHandler HANDLER = (view, attachment) -> ((BlockingCall<?>) attachment).decided(view);

    private final ResultReader<T> reader;
    private final Env env;
    /** The result, or a Throwable. One field for both keeps this object at 40 bytes. */
    private volatile @Nullable Object end;

    private volatile @Nullable Thread waiter;
    private long giveUpNs;

    /**
     * Creates a call.
     *
     * @param reader creates the result
     * @param env clock for the wait
     */
    public BlockingCall(final ResultReader<T> reader, final Env env) {
        this.reader = reader;
        this.env = env;
    }

    /**
     * Waits for the decision. Does not read the clock if it is already there.
     *
     * @param atMostNs longest wait in nanoseconds
     * @return false on timeout
     * @throws InterruptedException if the thread is interrupted before or during the wait; not if the decision is already there
     */
    public boolean await(final long atMostNs) throws InterruptedException {
        if (isDecided()) {
            return true;
        }
        giveUpNs = env.nowNs() + atMostNs;
        waiter = Thread.currentThread();
        try {
            PoolWaits.block(this);
        } finally {
            waiter = null;
        }
        return isDecided();
    }

    /** {@return the error of a decided call, or null} */
    public @Nullable Throwable error() {
        return end instanceof Throwable error ? error : null;
    }

    /** {@return the result of a decided call, null if it failed} */
    @SuppressWarnings("unchecked") // only the reader's result is stored there
    public @Nullable T result() {
        return end instanceof Throwable ? null : (T) end;
    }

    @Override
    public boolean isOnlyWoken() {
        return true;
    }

    /** Parks once; may wake up spuriously. */
    @Override
    public boolean block() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (isDecided()) {
            return true;
        }
        final long leftNs = giveUpNs - env.nowNs();
        if (leftNs <= 0) {
            return true;
        }
        LockSupport.parkNanos(this, leftNs);
        return isDecided();
    }

    @Override
    public boolean isReleasable() {
        return isDecided();
    }

    private boolean isDecided() {
        return end != null;
    }

    private void decided(final OperationView view) {
        try {
            final QuorateException failure = view.error();
            if (failure != null) {
                end = failure;
            } else {
                end = reader.read(view);
            }
        } catch (final Throwable fault) {
            // For example out of memory for a large value. The caller must learn of it, or it would wait forever.
            end = fault;
        }
        final Thread waiting = waiter;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
    }
}
