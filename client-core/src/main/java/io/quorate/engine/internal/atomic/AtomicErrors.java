package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.window.Overload;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ClockSkewException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.InDoubtException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.UnsupportedException;
import io.quorate.error.ValidationException;
import io.quorate.error.internal.KeyAttempts;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.KeyEffects;
import io.quorate.thread.internal.SpareThreads;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions of operations on atomic keys. */
final class AtomicErrors {

    private AtomicErrors() {}

    /** Why an operation has failed, whether or not it is in doubt. */
    static QuorateException causeOf(
            final AtomicCall call,
            final KeyEffects.Reason reason,
            final @Nullable QuorateException error,
            final long nowNs) {
        if (error != null && (reason == KeyEffects.Reason.REPLICAS || reason == KeyEffects.Reason.DEADLINE)) {
            return error;
        }
        if (reason == KeyEffects.Reason.UNREADABLE) {
            return new UnsupportedException(
                    describe(call) + " found a state that is damaged, or of a later release: upgrade this client",
                    ErrorDetails.PERMANENT);
        }
        if (reason == KeyEffects.Reason.CLOCK_SET_BACK) {
            return new ClockSkewException(
                    describe(call) + " was sent before this machine's clock was set back", ErrorDetails.PERMANENT);
        }
        final String why = reason == KeyEffects.Reason.OVERTAKEN
                ? " was overtaken by a set, an expiry, many changes, or an unlock of release 5, so the key no longer remembers it: read the key"
                : " was not chosen within " + TimeUnit.NANOSECONDS.toMillis(nowNs - call.beginNs)
                        + " ms, because other clients change the key or replicas are slow: raise the timeout";
        return new QuorumNotMetException(
                describe(call) + why, QuorumNotMetException.Reason.DEADLINE, 0, 0, ErrorDetails.TRANSIENT);
    }

    /** The error that the caller gets. */
    static QuorateException of(final AtomicCall call, final QuorateException cause) {
        final List<Version> attempts = call.attempts();
        if (attempts.isEmpty()) {
            return cause;
        }
        final InDoubtException doubt = new InDoubtException(
                "the change may have been applied (" + Outcome.INDETERMINATE + "): " + cause.getMessage(),
                new KeyAttempts(call.key, attempts),
                cause);
        // A cancellation keeps its exception class, because interrupted callers check for it.
        return cause instanceof OperationCancelledException
                ? new OperationCancelledException(
                        String.valueOf(doubt.getMessage()),
                        new ErrorDetails(Outcome.INDETERMINATE, null, false, List.of(), doubt))
                : doubt;
    }

    static QuorateException cancelled(final AtomicCall call) {
        return new OperationCancelledException(describe(call) + " was cancelled", ErrorDetails.TRANSIENT);
    }

    static QuorateException cancelledLease(final byte[] key) {
        return new OperationCancelledException(
                "the wait for lease \"" + KeyText.of(key) + "\" was cancelled", ErrorDetails.TRANSIENT);
    }

    /** The error of an acquire whose claim may have been written. Unlike other changes in doubt, it is safe to repeat. */
    static QuorateException ofClaimInDoubt(final QuorateException error) {
        final QuorateException cause =
                error instanceof InDoubtException && error.getCause() instanceof QuorateException first ? first : error;
        final String message =
                "no lease was acquired, but its name may stay taken for its TTL or minimum hold: " + cause.getMessage();
        final ErrorDetails details =
                new ErrorDetails(Outcome.INDETERMINATE, null, cause.retryable(), cause.answers(), cause);
        if (cause instanceof OperationCancelledException) {
            return new OperationCancelledException(message, details);
        }
        return cause instanceof ClientClosedException
                ? new ClientClosedException(message, details)
                : new QuorumNotMetException(message, QuorumNotMetException.Reason.DEADLINE, 0, 0, details);
    }

    static QuorateException notBegun(final AtomicCall call, final long nowNs) {
        return new QuorumNotMetException(
                describe(call) + " was not sent within "
                        + TimeUnit.NANOSECONDS.toMillis(nowNs - call.beginNs)
                        + " ms, since too many other operations awaited answers: " + Overload.CAUSE + "; start fewer",
                QuorumNotMetException.Reason.DEADLINE,
                0,
                0,
                ErrorDetails.TRANSIENT);
    }

    static QuorateException behindFunction(final AtomicCall call) {
        return new QuorumNotMetException(
                describe(call)
                        + " timed out, because an update function or codec on this key has not returned: keep them quick",
                QuorumNotMetException.Reason.DEADLINE,
                0,
                0,
                ErrorDetails.TRANSIENT);
    }

    static QuorateException congested() {
        return new OverloadedException(
                "the call was not started: " + SpareThreads.MAX_WAITING
                        + " results wait behind continuations that block;"
                        + " give those an executor (CallOptions.withExecutor)",
                ErrorDetails.TRANSIENT);
    }

    static QuorateException cellName() {
        return new ValidationException(
                "the key ends in bytes that are reserved for the records of transactional keys: use another key",
                ErrorDetails.PERMANENT);
    }

    static QuorateException closed() {
        return new ClientClosedException("the client is closed", ErrorDetails.PERMANENT);
    }

    static QuorateException broken(final AtomicCall call, final Throwable fault) {
        return new OverloadedException(
                describe(call) + " could not continue, for example for lack of memory: " + fault,
                new ErrorDetails(Outcome.NOT_APPLIED, null, true, List.of(), fault));
    }

    private static String describe(final AtomicCall call) {
        return (call.kind == OperationKind.ATOMIC_GET ? "atomic get" : "atomic write") + " of key \""
                + KeyText.of(call.key) + '"';
    }
}
