package io.quorate.call.internal;

import io.quorate.engine.internal.Engine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that throws if you block on it on a thread that its completion needs, where the wait could only time out.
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
        refuseToBlock("join");
        return super.join();
    }

    @Override
    public final T get() throws InterruptedException, ExecutionException {
        refuseToBlock("get");
        return super.get();
    }

    @Override
    public final T get(final long timeout, final TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (timeout > 0) {
            refuseToBlock("get");
        }
        return super.get(timeout, unit);
    }

    /** Gives derived futures, for example from {@code thenApply}, the same check. */
    @Override
    public final <U> CompletableFuture<U> newIncompleteFuture() {
        return new OwnThreadFuture<>(engine);
    }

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
