package io.quorate.cli.internal.data;

import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.scan.internal.PrefixDeletion;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps operations in flight, and hands their results over in order, on the caller's thread. It repeats only what has surely had no effect: a second
 * write could undo what an application has done since.
 */
final class Pipeline {
    /** Commands bear with an outage as long as the library's own job does. */
    static final long RETRY_NS = PrefixDeletion.RETRY_NS;

    static final long PAUSE_NS = PrefixDeletion.PAUSE_NS;

    private record Call<T>(Supplier<CompletableFuture<T>> operation, CompletableFuture<T> first, Consumer<T> onResult) {
        void finish() {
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
                    if (!error.retryable()
                            || error.outcome() != Outcome.NOT_APPLIED
                            || System.nanoTime() - beganNs > RETRY_NS) {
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
    private final Queue<Call<?>> calls = new ArrayDeque<>();

    Pipeline(final int capacity) {
        this.capacity = capacity;
    }

    <T> void start(final Supplier<CompletableFuture<T>> operation, final Consumer<T> onResult) {
        if (calls.size() == capacity) {
            finishOldest();
        }
        calls.add(new Call<>(operation, operation.get(), onResult));
    }

    void finishOldest() {
        calls.remove().finish();
    }

    void finishAll() {
        while (!calls.isEmpty()) {
            finishOldest();
        }
    }
}
