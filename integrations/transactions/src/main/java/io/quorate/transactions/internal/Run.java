package io.quorate.transactions.internal;

import io.quorate.error.InDoubtException;
import io.quorate.metrics.Counter;
import java.util.NavigableSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one transaction. Its caller repeats {@link #begin}, the function, and {@link #end}, until that says true or one of them fails.
 *
 * <p><b>Threads.</b> One call at a time.
 */
public final class Run {
    /** Claims would make writers wait, and need the right to write. */
    private static final int TRIES_OF_A_READER = 3;

    private static final int MOST_DOUBLINGS = 4;

    private final Cells cells;
    private final Claims claims;
    private final Deadline deadline;
    private TransactionAttempt attempt;
    private int lossCount;
    private boolean mayClaim = true;

    public Run(final Cells cells, final Deadline deadline) {
        this.cells = cells;
        this.claims = new Claims(cells);
        this.deadline = deadline;
        this.attempt = new TransactionAttempt(cells, claims, deadline);
    }

    /** Runs a function that does not block, until it has committed. */
    public <T> CompletableFuture<T> repeat(final Function<Workspace, CompletableFuture<T>> function) {
        return begin().thenCompose(work -> CompletableFuture.completedFuture(work)
                        .thenCompose(function)
                        .whenComplete((result, failure) -> abandonAfter(failure)))
                .thenCompose(result -> end(true)
                        .thenCompose(isOver -> isOver ? CompletableFuture.completedFuture(result) : repeat(function)));
    }

    /** Begins the next attempt. After a loss, it waits for the keys of the last one and claims them, so that it cannot lose for ever. */
    public CompletableFuture<Workspace> begin() {
        if (lossCount == 0) {
            return CompletableFuture.completedFuture(attempt.work());
        }
        final NavigableSet<Key> keys = attempt.work().keys();
        final boolean hasWritten = !attempt.work().writes().isEmpty();
        final boolean needsClaims = hasWritten || !attempt.canConfirmByReads();
        attempt = new TransactionAttempt(cells, claims, deadline);
        final CompletableFuture<Boolean> ready;
        if (needsClaims) {
            ready = attempt.claimFirst(keys)
                    .exceptionallyCompose(failure ->
                            hasWritten ? CompletableFuture.failedFuture(failure) : Refusals.ofClaim(failure));
        } else if (mayClaim && lossCount >= TRIES_OF_A_READER && !keys.isEmpty()) {
            ready = attempt.claimFirst(keys).exceptionallyCompose(this::withoutClaims);
        } else {
            ready = cells.pause(cells.roundTripNs() << Math.min(MOST_DOUBLINGS, lossCount));
        }
        return ready.whenComplete((isReady, failure) -> abandonAfter(failure)).thenApply(isReady -> attempt.work());
    }

    /** A principal that may only read goes on trying its luck. */
    private CompletableFuture<Boolean> withoutClaims(final Throwable failure) {
        if (!Refusals.isRefusal(failure)) {
            return CompletableFuture.failedFuture(failure);
        }
        mayClaim = false;
        attempt.release();
        attempt = new TransactionAttempt(cells, claims, deadline);
        return CompletableFuture.completedFuture(true);
    }

    /**
     * Ends the attempt.
     *
     * @param hasReturned false if the function has thrown. It may have seen values that never stood together, so its reads are confirmed too
     * @return false if the function must run again
     */
    public CompletableFuture<Boolean> end(final boolean hasReturned) {
        if (!hasReturned) {
            attempt.work().dropWrites();
        }
        final boolean onlyReads = attempt.work().writes().isEmpty();
        return attempt.end()
                .exceptionallyCompose(failure -> onlyReads && Futures.causeOf(failure) instanceof InDoubtException
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(failure))
                .whenComplete((isOver, failure) -> {
                    if (failure == null && !isOver) {
                        lossCount++;
                        release(Counter.TRANSACTION_RETRIES);
                    } else {
                        release(
                                failure == null && hasReturned
                                        ? Counter.TRANSACTION_COMMITS
                                        : Counter.TRANSACTION_ABORTS);
                    }
                });
    }

    /** In place of {@link #end}, if a read has failed. */
    public void abandon() {
        release(Counter.TRANSACTION_ABORTS);
    }

    private void abandonAfter(final @Nullable Throwable failure) {
        if (failure != null) {
            abandon();
        }
    }

    private void release(final Counter outcome) {
        attempt.release();
        cells.calls().engine().metrics().increment(outcome);
    }
}
