package io.quorate.cli.internal.top;

import java.util.List;
import java.util.stream.Stream;

/**
 * The busiest keys or prefixes.
 *
 * @param byCalls the most calls first
 * @param byBytes the most bytes first
 */
record Ranking(List<Usage> byCalls, List<Usage> byBytes) {
    static boolean isCertain(final Usage usage) {
        return usage.hasCertainCalls() || usage.hasCertainBytes();
    }

    static Ranking of(final List<Usage> usages, final int limit) {
        return new Ranking(
                usages.stream()
                        .filter(Usage::hasCertainCalls)
                        .sorted(UsageTable.BY_CALLS)
                        .limit(limit)
                        .toList(),
                usages.stream()
                        .filter(Usage::hasCertainBytes)
                        .sorted(UsageTable.BY_BYTES)
                        .limit(limit)
                        .toList());
    }

    /** Those with the most calls, and then those that only their bytes put at the top. */
    List<Usage> both() {
        return Stream.concat(byCalls.stream(), byBytes.stream()).distinct().toList();
    }
}
