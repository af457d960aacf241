package io.quorate.call.internal;

import io.quorate.engine.internal.Engine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The future of something that its caller must close. It is cancelled when the caller gives up any {@link DependentStage}.
 *
 * <p><b>Threads.</b> As {@link CallFuture}.
 *
 * @param <T> the result
 */
public class ResourceFuture<T> extends ManagedFuture<T> {

    private final Engine engine;
    private volatile boolean isAbandoned;

    public ResourceFuture(final Calls calls, final @Nullable Executor executor) {
        super(calls, executor);
        this.engine = calls.engine();
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new DependentStage<>(engine, this);
    }

    @Override
    public boolean complete(final T value) {
        return !isAbandoned && super.complete(value);
    }

    /** False as soon as its caller begins to give up. */
    public final boolean isAwaited() {
        return !isAbandoned && !isDone();
    }

    /** The stage ends first, or it would show the cancellation in place of its own timeout. */
    boolean abandon(final BooleanSupplier endStage) {
        isAbandoned = true;
        try {
            return endStage.getAsBoolean();
        } finally {
            cancel(false);
        }
    }
}
