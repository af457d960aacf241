package io.quorate.call.internal;

import io.quorate.engine.internal.Engine;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future whose cancellation also stops the underlying operation.
 *
 * <p><b>Threads.</b> Thread-safe. Completes on the thread that decides the operation, or on the executor. If cancelled, completes on the
 * cancelling thread, which waits up to 10 ms for the outcome.
 *
 * <p>A cancelled future fails with a {@link CancellationException}, as usual. Among its causes (newer JDKs add a wrapper) is the
 * {@link OperationCancelledException}, which says whether a write may have been applied.
 *
 * @param <T> the result
 */
public abstract class CallFuture<T> extends OwnThreadFuture<T> {

    private final @Nullable Executor executor;
    private final Faults faults;
    private static final long CANCEL_TIMEOUT_MS = 10;

    /**
     * Set when the future is cancelled. Completes with the operation's error, or with null if it has ended otherwise.
     */
    private volatile @Nullable CompletableFuture<@Nullable Throwable> cancelled;

    private final Engine engine;

    CallFuture(final Engine engine, final @Nullable Executor executor, final Faults faults) {
        super(engine);
        this.engine = engine;
        this.executor = executor;
        this.faults = faults;
    }

    /** Requests an early end. {@link #succeed} or {@link #fail} follows, on this thread or on that of its shard. */
    abstract void abort();

    /**
     * Lends the blocked caller's thread to operations that have to wait for capacity, until no further operation can
     * need to wait.
     */
    void awaitCapacityAsNeeded() throws InterruptedException {}

    /** Whether the caller may repeat the operation although it may have been applied. */
    boolean isSafeToRepeat() {
        return true;
    }

    final boolean isCancelRequested() {
        return cancelled != null;
    }

    final void succeed(final T result) {
        if (executor == null || isCancelRequested()) {
            complete(result);
            tellCanceller(null);
        } else {
            faults.execute(executor, () -> complete(result));
        }
    }

    final void fail(final Throwable error) {
        if (isCancelRequested() && error instanceof OperationCancelledException) {
            // The canceller completes the future once it has left the shard, since dependent stages may take its locks.
            tellCanceller(error);
        } else if (executor == null || isCancelRequested()) {
            completeExceptionally(error);
            tellCanceller(null);
        } else {
            faults.execute(executor, () -> completeExceptionally(error));
        }
    }

    @Override
    public final boolean cancel(final boolean mayInterruptIfRunning) {
        if (!isDone()) {
            final CompletableFuture<@Nullable Throwable> end = new CompletableFuture<>();
            cancelled = end;
            abort();
            final Throwable error = await(end);
            if (error != null) {
                completeExceptionally(cancellation(error));
            }
            if (!isDone()) {
                // Its shard is busy, or this thread is inside a callback, so assume that the write may have
                // been applied.
                completeExceptionally(cancellation(new OperationCancelledException(
                        "the operation was cancelled inside a callback, or while another thread was working on it; a write may have been applied",
                        new ErrorDetails(Outcome.INDETERMINATE, null, isSafeToRepeat(), List.of(), null))));
            }
        }
        return isCancelled();
    }

    private void tellCanceller(final @Nullable Throwable error) {
        final CompletableFuture<@Nullable Throwable> end = cancelled;
        if (end != null) {
            end.complete(error);
        }
    }

    /** Only the operation's shard knows whether a write was sent, and with which version. */
    private @Nullable Throwable await(final CompletableFuture<@Nullable Throwable> end) {
        if (end.isDone() || isDone() || engine.onTransportThread()) {
            return end.getNow(null);
        }
        try {
            return end.get(CANCEL_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (final ExecutionException | TimeoutException e) {
            return null;
        }
    }

    private static CancellationException cancellation(final Throwable cause) {
        final CancellationException cancellation = new CancellationException(cause.getMessage());
        cancellation.initCause(cause);
        return cancellation;
    }
}
