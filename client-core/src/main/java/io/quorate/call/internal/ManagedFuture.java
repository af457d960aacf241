package io.quorate.call.internal;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The future of an operation that the client ends by hand, not through a {@link io.quorate.engine.internal.DecisionHandler}.
 *
 * <p><b>Threads.</b> As {@link CallFuture}.
 *
 * @param <T> the result
 */
public class ManagedFuture<T> extends CallFuture<T> {

    private volatile Runnable onAbort = () -> {};

    /**
     * Creates the future.
     *
     * @param calls the client's calls
     * @param executor completes the future; null for the thread that ends the operation
     */
    public ManagedFuture(final Calls calls, final @Nullable Executor executor) {
        super(calls.engine(), executor, calls.faults());
    }

    /**
     * Sets what ends the operation early. Call it before the future leaves the client.
     *
     * @param action makes the operation fail as cancelled
     */
    public void onAbort(final Runnable action) {
        onAbort = action;
    }

    /**
     * Ends the operation with a result.
     *
     * @param result the result
     */
    public void resolve(final T result) {
        succeed(result);
    }

    /**
     * Ends the operation with an error.
     *
     * @param error the error
     */
    public void reject(final Throwable error) {
        fail(error);
    }

    /** Not safe: a repeated increment, for example, would be applied twice. */
    @Override
    boolean isSafeToRepeat() {
        return false;
    }

    @Override
    void abort() {
        onAbort.run();
    }
}
