package io.quorate;

import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ResourceFuture;
import io.quorate.engine.internal.atomic.OpenWork;
import io.quorate.error.QuorateException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code withLease} with futures. Its caller gets neither the wait's future nor the work's, and so cannot skip the release.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <T> the result of the work
 */
@SuppressWarnings("FutureReturnValueIgnored") // each end reaches the whole
final class WorkUnderLease<T> {

    private final ResourceFuture<T> whole;
    private final Executor executor;
    private final OpenWork open;
    private final Function<Lease, ? extends CompletionStage<T>> work;

    /** Set by whoever is first, and so has to release: the work as it begins, or what keeps it from that. */
    private final AtomicBoolean isTaken = new AtomicBoolean();

    WorkUnderLease(
            final Calls calls,
            final @Nullable Executor executor,
            final OpenWork open,
            final Function<Lease, ? extends CompletionStage<T>> work) {
        this.whole = new ResourceFuture<>(calls, executor);
        this.executor = executor == null ? Runnable::run : executor;
        this.work = work;
        this.open = open;
    }

    CompletableFuture<T> after(
            final CompletableFuture<Optional<Lease>> wait, final Supplier<QuorateException> notAcquired) {
        whole.whenComplete((result, error) -> wait.cancel(false));
        wait.whenComplete((won, error) -> {
            if (error == null && won.isPresent()) {
                submit(won.get());
            } else {
                whole.reject(error == null ? notAcquired.get() : error);
            }
        });
        return whole;
    }

    private void submit(final Lease lease) {
        whole.whenComplete((result, error) -> {
            if (isTaken.compareAndSet(false, true)) {
                lease.release();
            }
        });
        try {
            executor.execute(() -> {
                if (whole.isAwaited() && isTaken.compareAndSet(false, true)) {
                    run(lease);
                }
            });
        } catch (final Throwable refusal) {
            // The work may block, so it must not run on this thread instead.
            if (isTaken.compareAndSet(false, true)) {
                lease.releaseThen(() -> whole.reject(refusal));
            }
        }
    }

    private void run(final Lease lease) {
        open.enter();
        try {
            Objects.requireNonNull(begin(lease), "the work has returned null: return a future of its end")
                    .whenComplete((result, error) -> end(
                            lease,
                            () -> LeaseRequest.end(
                                    whole, result, error == null ? lease.lossDuringWork(result) : error)));
        } catch (final Throwable error) {
            end(lease, () -> whole.reject(error));
        }
    }

    private CompletionStage<T> begin(final Lease lease) {
        open.beginOnThread();
        try {
            return work.apply(lease);
        } finally {
            open.endOnThread();
        }
    }

    private void end(final Lease lease, final Runnable tell) {
        lease.releaseThen(() -> {
            // First, since a stage behind the end may close the client.
            open.leave();
            tell.run();
        });
    }
}
