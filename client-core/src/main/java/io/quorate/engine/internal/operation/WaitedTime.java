package io.quorate.engine.internal.operation;

import io.quorate.error.ErrorDetails;
import io.quorate.error.InDoubtException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.internal.ErrorKeys;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes an error name the time that its caller has waited. An operation knows only its own time. But a call may wait
 * before its operation begins, may consist of several operations, or may share one with calls that began at other times.
 * So the code that hands an error to such a call restates the time.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> A copy of the error. Calls that succeed never come here.
 */
public final class WaitedTime {

    /** The phrases by which {@link Failures} and the errors of atomic keys name a time. A node's answer may name others. */
    private static final Pattern NAMED_TIME = Pattern.compile("(?:\\((?:REPLICAS|DEADLINE|CONFIRM)\\) after"
            + "|(?:[\")]|get|write) (?:(?:was cancelled|timed out) after|was not (?:chosen|sent) within))"
            + " (\\d{1,18}) ms");

    /** A time that is off by this share is not worth a second exception, of which an outage would need very many. */
    private static final int TOLERATED_SHARE = 100;

    private WaitedTime() {}

    /** Returns a copy that differs only in its time, or the error itself if that names no time or the right one. */
    @SuppressWarnings("ReferenceEquality") // only a copy needs the key
    public static QuorateException restate(final QuorateException error, final long waitedNs) {
        final QuorateException restated = withTime(error, waitedNs);
        return restated == error ? error : ErrorKeys.attach(restated, error.keyBytes());
    }

    private static QuorateException withTime(final QuorateException error, final long waitedNs) {
        final String told = String.valueOf(error.getMessage());
        final MatchResult time = findTime(told);
        final long waitedMs = TimeUnit.NANOSECONDS.toMillis(waitedNs);
        if (time == null || Math.abs(waitedMs - Long.parseLong(time.group(1))) <= 1 + waitedMs / TOLERATED_SHARE) {
            return error;
        }
        final String message = told.substring(0, time.start(1)) + waitedMs + told.substring(time.end(1));
        final Throwable cause =
                error.getCause() instanceof QuorateException first ? restate(first, waitedNs) : error.getCause();
        final ErrorDetails details =
                new ErrorDetails(error.outcome(), error.version(), error.retryable(), error.answers(), cause);
        if (error instanceof QuorumNotMetException notMet) {
            return new QuorumNotMetException(message, notMet.reason(), notMet.needed(), notMet.got(), details);
        }
        if (error instanceof InDoubtException doubt && cause instanceof QuorateException first) {
            return new InDoubtException(message, doubt.attempts(), first);
        }
        return error instanceof OperationCancelledException ? new OperationCancelledException(message, details) : error;
    }

    /** Takes the last match, since the key comes before the time and may be any text. */
    private static @Nullable MatchResult findTime(final String message) {
        final Matcher matcher = NAMED_TIME.matcher(message);
        MatchResult last = null;
        while (matcher.find()) {
            last = matcher.toMatchResult();
        }
        return last;
    }
}
