package io.quorate.scan.internal;

import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.QuorateException;
import io.quorate.time.Env;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Repeats a part of a scan's step, which only reads, until its deadline. */
final class Retries {
    static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** After the first pauses, one takes at most so many times as long. */
    private static final int MAX_PAUSE_FACTOR = 8;

    private final Scans scans;
    private final Env env;

    Retries(final Scans scans, final Env env) {
        this.scans = scans;
        this.env = env;
    }

    /** The attempt is told how much time is left. The result fails with the last error. */
    <T> CompletableFuture<T> until(final long deadlineNs, final LongFunction<CompletableFuture<T>> attempt) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        attempt(deadlineNs, attempt, result, PAUSE_NS);
        return result;
    }

    private <T> void attempt(
            final long deadlineNs,
            final LongFunction<CompletableFuture<T>> attempt,
            final CompletableFuture<T> result,
            final long pauseNs) {
        final var unused = CompletableFuture.completedFuture(Math.max(PAUSE_NS, deadlineNs - env.nowNs()))
                .thenCompose(
                        leftNs -> scans.isClosed() ? CompletableFuture.failedFuture(closed()) : attempt.apply(leftNs))
                .whenComplete((value, failure) -> {
                    final Throwable error = causeOf(failure);
                    if (error == null) {
                        result.complete(value);
                    } else if (scans.isClosed()) {
                        result.completeExceptionally(closed());
                    } else if (error instanceof QuorateException known
                            && known.retryable()
                            && deadlineNs - env.nowNs() > pauseNs) {
                        scans.after(
                                pauseNs,
                                () -> attempt(
                                        deadlineNs,
                                        attempt,
                                        result,
                                        Math.min(2 * pauseNs, MAX_PAUSE_FACTOR * PAUSE_NS)));
                    } else {
                        result.completeExceptionally(error);
                    }
                });
    }

    static @Nullable Throwable causeOf(final @Nullable Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    static Topology require(final @Nullable Topology topology) {
        if (topology == null) {
            throw new NoNodesException(
                    "a scan cannot start, since the client is not connected yet", ErrorDetails.TRANSIENT);
        }
        return topology;
    }

    static ClientClosedException closed() {
        return new ClientClosedException("the client was closed, so its scan ends", ErrorDetails.PERMANENT);
    }
}
