package io.quorate.testkit.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks histories of atomic keys: linearizability, versions that only grow, the totals of counters, and expiry. It sees
 * only calls and results.
 *
 * <p>It needs no search. Results carry versions, which must be the order of the values. That gives almost every
 * operation its place, and the places must agree with real time. So it takes O(n log n) for histories of any length.
 *
 * <p><b>What it can miss.</b> It lets one operation in doubt explain several disappearances of a value. It never reports
 * a violation in a correct history.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions.
 */
public final class AtomicChecker {

    /**
     * How exact expiry must be.
     *
     * @param earlyNs a value may go so long before its TTL has passed since its write was called
     * @param lateNs it may stay so long after its TTL has passed since its write has returned
     */
    public record Expiry(long earlyNs, long lateNs) {

        /** For clocks that cannot be trusted: a value with a TTL may go at any time, but never comes back. */
        public static final Expiry ANY_TIME = new Expiry(Long.MAX_VALUE / 4, Long.MAX_VALUE / 4);
    }

    private AtomicChecker() {}

    /**
     * Checks a history.
     *
     * @param history operations on any keys, which had no value before
     * @param expiry how exact expiry must be
     * @return the violations in words, each with its evidence; empty if there are none
     */
    public static List<String> check(final List<AtomicOperation> history, final Expiry expiry) {
        final Map<String, List<AtomicOperation>> byKey = new TreeMap<>();
        history.forEach(operation ->
                byKey.computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(operation));
        final List<String> violations = new ArrayList<>();
        for (final List<AtomicOperation> operations : byKey.values()) {
            operations.sort(Comparator.comparingLong(AtomicOperation::invokedNs));
            final List<String> found = new ArrayList<>();
            operations.forEach(operation -> checkResult(operation, found));
            final boolean isCounter =
                    operations.stream().anyMatch(operation -> operation.kind() == AtomicOperation.Kind.INCREMENT);
            if (found.isEmpty()) {
                new ValueChain(operations, isCounter, expiry, found).check();
            }
            if (found.isEmpty() && isCounter && operations.stream().noneMatch(ValueChain::isSet)) {
                checkCounter(operations, found);
            }
            violations.addAll(found);
        }
        return violations;
    }

    /** Whether a result fits its own call. */
    private static void checkResult(final AtomicOperation operation, final List<String> violations) {
        if (!operation.hasResult()) {
            return;
        }
        final AtomicOperation.Seen before = operation.before();
        final AtomicOperation.Seen after = operation.after();
        final boolean isApplied = operation.end() == AtomicOperation.End.APPLIED;
        final String expected = operation.kind() == AtomicOperation.Kind.INCREMENT
                ? Long.toString(numberOf(before) + 1)
                : operation.written();
        final boolean fits = isApplied
                ? Objects.equals(expected, after == null ? null : after.value())
                : Objects.equals(before, after);
        if (isApplied != operation.changes(before) || !fits) {
            violations.add("the result contradicts the call: " + operation);
        }
    }

    /** Each number is at least the increments that had taken effect before the call, and at most those called by its end. */
    private static void checkCounter(final List<AtomicOperation> operations, final List<String> violations) {
        final List<AtomicOperation> increments = operations.stream()
                .filter(one ->
                        one.kind() == AtomicOperation.Kind.INCREMENT && one.end() != AtomicOperation.End.NOT_APPLIED)
                .toList();
        final long[] called = increments.stream()
                .mapToLong(AtomicOperation::invokedNs)
                .sorted()
                .toArray();
        final long[] applied = increments.stream()
                .filter(one -> one.end() != AtomicOperation.End.IN_DOUBT)
                .mapToLong(AtomicOperation::returnedNs)
                .sorted()
                .toArray();
        for (final AtomicOperation operation : operations) {
            final long least = countBelow(applied, operation.invokedNs());
            final long most = countBelow(called, operation.returnedNs() + 1);
            if (operation.hasResult() && (numberOf(operation.before()) < least || numberOf(operation.after()) > most)) {
                violations.add("the counter must be " + least + " to " + most + ": " + operation);
                return;
            }
        }
    }

    private static int countBelow(final long[] sorted, final long limit) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (sorted[middle] < limit) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    static long numberOf(final AtomicOperation.@Nullable Seen seen) {
        return seen == null ? 0 : Long.parseLong(seen.value());
    }
}
