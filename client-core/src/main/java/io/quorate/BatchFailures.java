package io.quorate;

import io.quorate.error.BatchFailedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import java.util.List;
import java.util.Objects;

/** Makes the exception of a batch in which at least one key has failed. {@code what} names its keys in the message. */
final class BatchFailures {

    private BatchFailures() {}

    static BatchFailedException ofReads(
            final String what, final List<String> keys, final List<? extends KeyResult<?>> results) {
        return of(what, keys, results, Outcome.NOT_APPLIED);
    }

    static BatchFailedException ofWrites(
            final String what, final List<String> keys, final List<? extends KeyResult<?>> results) {
        final boolean isUntouched = results.stream().allMatch(BatchFailures::isNotApplied);
        return of(what, keys, results, isUntouched ? Outcome.NOT_APPLIED : Outcome.INDETERMINATE);
    }

    private static boolean isNotApplied(final KeyResult<?> result) {
        final QuorateException error = result.error();
        return error != null && error.outcome() == Outcome.NOT_APPLIED;
    }

    private static BatchFailedException of(
            final String what,
            final List<String> keys,
            final List<? extends KeyResult<?>> results,
            final Outcome outcome) {
        final List<QuorateException> errors = results.stream()
                .filter(result -> !result.isOk())
                .map(result -> Objects.requireNonNull(result.error()))
                .toList();
        final QuorateException first = errors.get(0);
        final boolean isRetryable =
                outcome == Outcome.NOT_APPLIED && errors.stream().allMatch(QuorateException::retryable);
        return new BatchFailedException(
                errors.size() + " of " + keys.size() + " " + what + " have failed, see failures(); the first: "
                        + first.getMessage(),
                keys,
                results.stream().map(BatchFailures::resultOrError).toList(),
                new ErrorDetails(outcome, null, isRetryable, List.of(), first));
    }

    private static Object resultOrError(final KeyResult<?> result) {
        final QuorateException error = result.error();
        return error == null ? result.orElseThrow() : error;
    }
}
