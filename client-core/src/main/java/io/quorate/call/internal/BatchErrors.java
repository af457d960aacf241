package io.quorate.call.internal;

import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.metrics.OperationKind;
import io.quorate.validation.internal.KeyText;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The errors of a batch's keys that never start.
 *
 * <p><b>Threads.</b> One at a time.
 */
final class BatchErrors {

    /** Further keys share an error. A million errors would hold up the loop for seconds. */
    static final int MAX_OWN_ERRORS = 1_000;

    private final OperationKind kind;
    private final int keyCount;
    private final long timeoutMs;
    private final int quorum;
    private int count;
    private @Nullable QuorateException shared;

    BatchErrors(final OperationKind kind, final int keyCount, final long timeoutNs, final int quorum) {
        this.kind = kind;
        this.keyCount = keyCount;
        this.timeoutMs = TimeUnit.NANOSECONDS.toMillis(timeoutNs);
        this.quorum = quorum;
    }

    QuorateException notStarted(final byte[] key, final BatchStage stage) {
        if (count++ < MAX_OWN_ERRORS) {
            return ErrorKeys.attach(errorOf("key \"" + KeyText.of(key) + '"', stage), key.clone());
        }
        if (shared == null) {
            shared = errorOf("a key", stage);
        }
        return shared;
    }

    private QuorateException errorOf(final String key, final BatchStage stage) {
        final String what = kind + " of " + key + " was not started: ";
        if (stage == BatchStage.Simple.CANCELLED) {
            return new OperationCancelledException(what + "its batch was cancelled", ErrorDetails.TRANSIENT);
        }
        final QuorateException cause = stage instanceof BatchStage.Outage outage ? outage.cause() : null;
        final String why;
        if (stage instanceof BatchStage.Outage) {
            why = (cause == null ? "its batch had waited for its turn for " : "the keys before it had all failed for ")
                    + timeoutMs + " ms; repeat it when the cluster answers";
        } else {
            why = "the " + timeoutMs + " ms deadline of its batch of " + keyCount
                    + " keys had passed; raise it, or use CallOptions.withTimeoutPerKey";
        }
        return new QuorumNotMetException(
                what + why,
                QuorumNotMetException.Reason.DEADLINE,
                quorum,
                0,
                new ErrorDetails(Outcome.NOT_APPLIED, null, true, List.of(), cause));
    }
}
