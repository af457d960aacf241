package io.quorate.call.internal;

import io.quorate.engine.internal.Engine;
import java.util.concurrent.CompletableFuture;

/**
 * A stage behind a future whose result must be closed. Java skips the code of a stage that was cancelled or has timed out, so
 * nobody would close the result. Therefore such an end cancels that future, unless it is done.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <T> the stage's result
 */
final class DependentStage<T> extends OwnThreadFuture<T> {

    private final Engine engine;
    private final ResourceFuture<?> source;

    DependentStage(final Engine engine, final ResourceFuture<?> source) {
        super(engine);
        this.engine = engine;
        this.source = source;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        // A chain of stages must not keep a source that is done.
        return source.isDone() ? super.newIncompleteFuture() : new DependentStage<>(engine, source);
    }

    @Override
    public boolean cancel(final boolean mayInterruptIfRunning) {
        return source.abandon(() -> super.cancel(mayInterruptIfRunning));
    }

    @Override
    public boolean complete(final T value) {
        return source.abandon(() -> super.complete(value));
    }

    @Override
    public boolean completeExceptionally(final Throwable error) {
        return source.abandon(() -> super.completeExceptionally(error));
    }
}
