package io.quorate.testkit.check;

import io.quorate.testkit.check.Violation.Rule;
import io.quorate.testkit.check.internal.SearchChecker;
import io.quorate.testkit.check.internal.ZoneChecker;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Runs {@link SearchChecker} on small histories, and compares its answer with that of {@link ZoneChecker}. */
final class SecondOpinion {

    private static final int MAX_CLIENTS = 6;
    private static final int MAX_OPERATIONS = 600;
    private static final int MAX_CONFIGURATIONS = 100_000;

    private SecondOpinion() {}

    /** Whether the search can be expected to end. */
    static boolean isSmall(final List<Operation> operations) {
        if (operations.size() > MAX_OPERATIONS) {
            return false;
        }
        final Set<Integer> clients = new LinkedHashSet<>();
        for (final Operation operation : operations) {
            clients.add(operation.client());
        }
        return clients.size() <= MAX_CLIENTS;
    }

    static SearchChecker.Answer ask(final List<Operation> operations) {
        return SearchChecker.check(operations, MAX_CONFIGURATIONS);
    }

    /** Returns a violation if the checkers disagree. */
    static List<Violation> compare(
            final String key, final List<Violation> byZones, final SearchChecker.Answer bySearch) {
        final List<Violation> explained = new ArrayList<>();
        for (final Violation violation : byZones) {
            // The search looks at values, and not at the versions that they come with.
            if (violation.rule() != Rule.VERSION_MISMATCH) {
                explained.add(violation);
            }
        }
        return switch (bySearch.verdict()) {
            case GAVE_UP -> List.of();
            case LINEARIZABLE ->
                explained.isEmpty()
                        ? List.of()
                        : List.of(new Violation(
                                Rule.CHECKERS_DISAGREE,
                                key,
                                "the search found an order of the operations, although "
                                        + explained.get(0).rule(),
                                explained.get(0).operations()));
            case NOT_LINEARIZABLE ->
                explained.isEmpty()
                        ? List.of(new Violation(
                                Rule.CHECKERS_DISAGREE,
                                key,
                                "no conflict of zones, but the search found no order in which one of these comes next",
                                bySearch.stuck()))
                        : List.of();
        };
    }
}
