package io.quorate.call.internal;

import io.quorate.engine.internal.Engine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that throws if you block on it on a thread that its completion needs, where the wait could only time out.
 * A wait does not fail because a pool has no more threads: see {@link PoolWaits}.
 *
 * @param <T> the result
 */
public class OwnThreadFuture<T> extends CompletableFuture<T> {

    private final Engine engine;

    OwnThreadFuture(final Engine engine) {
        this.engine = engine;
    }

    @Override
    public final T join() {
        beforeRead();
        refuseToBlock("join");
        try {
            return super.join();
        } catch (final RejectedExecutionException noThread) {
            PoolWaits.awaitUninterruptibly(this);
            return super.join();
        }
    }

    @Override
    public final T get() throws InterruptedException, ExecutionException {
        beforeRead();
        refuseToBlock("get");
        try {
            return super.get();
        } catch (final RejectedExecutionException noThread) {
            PoolWaits.await(this, Long.MAX_VALUE);
            return super.get();
        }
    }

    @Override
    public final T get(final long timeout, final TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        beforeRead();
        if (timeout > 0) {
            refuseToBlock("get");
        }
        try {
            return super.get(timeout, unit);
        } catch (final RejectedExecutionException noThread) {
            PoolWaits.await(this, unit.toNanos(timeout));
            return super.get(0, unit);
        }
    }

    /** Gives derived futures, for example from {@code thenApply}, the same check. */
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new OwnThreadFuture<>(engine);
    }

    /** A caller is about to take the result by {@code join} or {@code get}. */
    void beforeRead() {}

    private void refuseToBlock(final String what) {
        if (!isDone()) {
            refuseOnOwnThread(engine, what);
        }
    }

    static void refuseOnOwnThread(final Engine engine, final String what) {
        if (engine.onTransportThread()) {
            throw new IllegalStateException(
                    what + " would block " + Thread.currentThread().getName()
                            + ", a thread that the client needs to complete operations: use async(), a callback, or an"
                            + " executor (CallOptions.withExecutor)");
        }
    }
}
