package io.quorate.transactions.internal;

import io.quorate.error.ErrorDetails;
import io.quorate.error.NodeAnswer;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.UnsupportedException;
import java.util.concurrent.CompletableFuture;

/** Explains why a principal needs a right that its own calls do not show. Other failures stay as they are. */
final class Refusals {
    private Refusals() {}

    /** Whether a call would fail in the same way again, as the write of a principal that may only read does. */
    static boolean isRefusal(final Throwable failure) {
        return Futures.causeOf(failure) instanceof QuorateException error
                && !error.retryable()
                && error.answers().stream().anyMatch(answer -> answer.kind() == NodeAnswer.Kind.REFUSED);
    }

    static <T> CompletableFuture<T> ofClaim(final Throwable failure) {
        return explain(
                failure,
                "the transaction must claim a key that it only reads, since it writes others or has found one absent: allow this principal to write it");
    }

    static <T> CompletableFuture<T> ofPrimary(final Key key, final Throwable failure) {
        return explain(
                failure,
                "only another key tells whether a transaction on " + key
                        + " has committed: allow this principal to read that too");
    }

    private static <T> CompletableFuture<T> explain(final Throwable failure, final String advice) {
        return CompletableFuture.failedFuture(
                isRefusal(failure) && Futures.causeOf(failure) instanceof QuorateException cause
                        ? new UnsupportedException(
                                advice + "; " + cause.getMessage(),
                                new ErrorDetails(Outcome.NOT_APPLIED, null, false, cause.answers(), cause))
                        : failure);
    }
}
