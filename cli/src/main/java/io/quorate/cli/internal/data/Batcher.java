package io.quorate.cli.internal.data;

import io.quorate.KeyResult;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins single calls into batches. A call waits only while a few batches are in flight, so a slow source sees no delay.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <A> the argument of a call
 * @param <T> its result
 */
final class Batcher<A, T> {

    private static final int MAX_BATCHES = 4;
    private static final int MAX_KEYS = 128;

    private record Call<A, T>(A argument, CompletableFuture<T> result) {}

    private final Function<List<A>, CompletableFuture<List<KeyResult<T>>>> startBatch;
    private final Queue<Call<A, T>> waiting = new ArrayDeque<>();
    private int inFlight;

    Batcher(final Function<List<A>, CompletableFuture<List<KeyResult<T>>>> startBatch) {
        this.startBatch = startBatch;
    }

    CompletableFuture<T> call(final A argument) {
        final Call<A, T> call = new Call<>(argument, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(call);
        }
        startNext();
        return call.result;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // each call gets its own end
    private void startNext() {
        final List<Call<A, T>> batch = takeNext();
        if (!batch.isEmpty()) {
            CompletableFuture.completedFuture(batch.stream().map(Call::argument).toList())
                    .thenCompose(startBatch)
                    .whenComplete((results, fault) -> ended(batch, results, fault));
        }
    }

    private synchronized List<Call<A, T>> takeNext() {
        if (inFlight == MAX_BATCHES || waiting.isEmpty()) {
            return List.of();
        }
        inFlight++;
        return Stream.generate(waiting::remove)
                .limit(Math.min(MAX_KEYS, waiting.size()))
                .toList();
    }

    private void ended(
            final List<Call<A, T>> batch, final List<KeyResult<T>> results, final @Nullable Throwable fault) {
        for (int i = 0; i < batch.size(); i++) {
            final Throwable error = fault == null ? results.get(i).error() : fault;
            if (error == null) {
                batch.get(i).result.complete(results.get(i).orElseThrow());
            } else {
                batch.get(i).result.completeExceptionally(error);
            }
        }
        synchronized (this) {
            inFlight--;
        }
        startNext();
    }
}
