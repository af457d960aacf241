package io.quorate.transactions.internal;

import io.quorate.error.ErrorDetails;
import io.quorate.error.InDoubtException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.time.Env;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The time that a call has.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Deadline {
    private final Env env;
    private final long timeoutNs;
    private final long beganNs;
    private final AtomicBoolean isCancelled;

    /** It begins now. */
    public Deadline(final Env env, final long timeoutNs) {
        this(env, timeoutNs, new AtomicBoolean());
    }

    private Deadline(final Env env, final long timeoutNs, final AtomicBoolean isCancelled) {
        this.isCancelled = isCancelled;
        this.env = env;
        this.timeoutNs = timeoutNs;
        this.beganNs = env.nowNs();
    }

    /** No further step begins. One that is under way still learns its outcome. */
    public void cancel() {
        isCancelled.set(true);
    }

    /** One that leaves at least so much time from now on, unless this one is cancelled. */
    Deadline withAtLeast(final long leftNs) {
        return new Deadline(env, Math.max(leftNs, leftNs()), isCancelled);
    }

    public long timeoutNs() {
        return timeoutNs;
    }

    long ageNs() {
        return env.nowNs() - beganNs;
    }

    long leftNs() {
        return isCancelled.get() ? 0 : timeoutNs - ageNs();
    }

    /** The error of a call that has no time left, and has changed nothing. {@code last} is the error of its last try on the key, if any. */
    QuorateException errorAt(final Key key, final @Nullable QuorateException last) {
        if (isCancelled.get()) {
            return new OperationCancelledException(
                    "the call was interrupted at transactional " + key + ", and has changed nothing",
                    ErrorDetails.TRANSIENT);
        }
        // A step that this deadline has cut short says little of where the time went.
        final boolean isCutShort =
                last instanceof QuorumNotMetException late && late.reason() == QuorumNotMetException.Reason.DEADLINE;
        if (last != null && last.outcome() == Outcome.NOT_APPLIED && !isCutShort) {
            return last;
        }
        final Throwable cause = last instanceof InDoubtException ? last.getCause() : last;
        return new QuorumNotMetException(
                "the call on transactional " + key + " has changed nothing within "
                        + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
                        + " ms, because other transactions use its keys, or its function or the replicas are slow: raise the timeout"
                        + (cause == null ? "" : ". Its last step: " + cause.getMessage()),
                QuorumNotMetException.Reason.DEADLINE,
                0,
                0,
                new ErrorDetails(Outcome.NOT_APPLIED, null, true, last == null ? List.of() : last.answers(), null));
    }
}
