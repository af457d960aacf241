package io.quorate.cli.internal.data;

import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Keeps operations in flight, and hands their results over in order, on the caller's thread. By default it repeats only what has
 * surely had no effect: a second write could undo what an application has done since. */
final class Pipeline {
    /** For so long, a command bears with a cluster that makes no progress, as during a restart or a change of members. */
    static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Decides whether an operation that has failed is repeated. */
    interface Patience {
        boolean repeats(QuorateException error, long waitedNs);
    }

    private record Call<T>(Supplier<CompletableFuture<T>> operation, CompletableFuture<T> first, Consumer<T> onResult) {
        void finish(final Patience patience) {
            CompletableFuture<T> attempt = first;
            final long beganNs = System.nanoTime();
            for (long pauseNs = 0; ; pauseNs = PAUSE_NS) {
                try {
                    // The client ends each operation by its timeout.
                    onResult.accept(attempt.join());
                    return;
                } catch (final CompletionException e) {
                    if (!(e.getCause() instanceof QuorateException error)) {
                        throw e;
                    }
                    if (!patience.repeats(error, System.nanoTime() - beganNs)) {
                        throw error;
                    }
                }
                // No pause at first: an outage fails all calls in flight, and may be over.
                LockSupport.parkNanos(pauseNs);
                attempt = operation.get();
            }
        }
    }

    private final int capacity;
    private final Patience patience;
    private final Queue<Call<?>> calls = new ArrayDeque<>();

    Pipeline(final int capacity) {
        this(
                capacity,
                (error, waitedNs) ->
                        error.retryable() && error.outcome() == Outcome.NOT_APPLIED && waitedNs <= RETRY_NS);
    }

    Pipeline(final int capacity, final Patience patience) {
        this.patience = patience;
        this.capacity = capacity;
    }

    <T> void start(final Supplier<CompletableFuture<T>> operation, final Consumer<T> onResult) {
        if (calls.size() == capacity) {
            finishOldest();
        }
        calls.add(new Call<>(operation, operation.get(), onResult));
    }

    void finishOldest() {
        calls.remove().finish(patience);
    }

    void finishAll() {
        while (!calls.isEmpty()) {
            finishOldest();
        }
    }
}
