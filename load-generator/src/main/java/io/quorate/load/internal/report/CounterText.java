package io.quorate.load.internal.report;

import io.quorate.load.internal.counter.CounterFindings;
import io.quorate.load.internal.counter.CounterViolation;
import io.quorate.load.internal.counter.Counters;
import io.quorate.load.internal.counter.DocumentCheck;
import io.quorate.load.internal.counter.ExpiringCheck;
import io.quorate.load.internal.counter.UpdateCheck;
import io.quorate.load.internal.workload.OperationType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats what became of a run's counters, as text and as members of {@code run.json}.
 *
 * <p><b>Threads.</b> Any.
 */
public final class CounterText {

    /** The member of {@code run.json}. */
    public static final String MEMBER = "counters";

    /** Its member for the compare-and-sets that changed nothing. */
    public static final String FAILED_CONDITIONS = "failedConditions";

    private static final int EXAMPLES = 3;
    private static final double PERCENT = 100;
    private static final double NS_PER_S = 1e9;

    private CounterText() {}

    /**
     * Says how many compare-and-sets changed nothing.
     *
     * @param failed those whose condition failed
     * @param answered all that succeeded, those included
     * @return a line, or none if there was no compare-and-set
     */
    public static List<String> conditionLines(final long failed, final long answered) {
        if (answered == 0) {
            return List.of();
        }
        return List.of(String.format(
                Locale.ROOT,
                "cas: the condition failed in %,d of %,d (%.1f%%); they count as successes",
                failed,
                answered,
                PERCENT * failed / answered));
    }

    /**
     * Counts the compare-and-sets of a load that succeeded.
     *
     * @param operations the results of the load
     * @return how many, also those whose condition failed
     */
    public static long answered(final List<OperationSummary> operations) {
        return operations.stream()
                .filter(operation -> operation.type() == OperationType.CAS)
                .mapToLong(OperationSummary::succeeded)
                .sum();
    }

    /** Formats the check as text. */
    public static List<String> checkLines(final Counters.Changes changes, final CounterFindings findings) {
        return withExamples(line(changes.applied(), changes.inDoubt(), findings.count()), findings);
    }

    /** Formats the check of locks or limits as text. */
    public static List<String> checkLines(final ExpiringCheck check) {
        return withExamples(line(check.name(), check.counts(), check.findings().count()), check.findings());
    }

    /** Formats a check of documents as text. */
    public static List<String> checkLines(final DocumentCheck check, final Map<String, Long> counts) {
        final CounterFindings findings = check.findings();
        final List<String> lines = examples(line(check.name(), counts, findings.count()), findings);
        if (check instanceof UpdateCheck && findings.count() > 0) {
            lines.add("  if another load updated these documents at the same time, give each its own --key-prefix");
        }
        return lines;
    }

    /** {@return the first line of that check, of one run or of all its shards} */
    public static String line(final String name, final Map<String, Long> counts, final long violations) {
        return "check " + name + ": "
                + counts.entrySet().stream()
                        .map(count -> String.format(Locale.ROOT, "%,d %s, ", count.getValue(), wordsOf(count.getKey())))
                        .collect(Collectors.joining())
                + textOf(violations);
    }

    private static String wordsOf(final String member) {
        return member.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }

    /** Formats that check as JSON. */
    public static Map<String, Object> checkMembers(final ExpiringCheck check) {
        return withFindings(check.counts(), check.findings());
    }

    /** Formats any check as JSON, from what it has seen and found. */
    public static Map<String, Object> withFindings(final Map<String, Long> counts, final CounterFindings findings) {
        final Map<String, Object> byKind = new LinkedHashMap<>();
        findings.counts().forEach((kind, count) -> byKind.put(kind.label(), count));
        final Map<String, Object> all = new LinkedHashMap<>(counts);
        all.put("violations", findings.count());
        all.put("kinds", byKind);
        return all;
    }

    private static String textOf(final long count) {
        return count == 0 ? "no violations" : String.format(Locale.ROOT, "%,d VIOLATIONS", count);
    }

    private static List<String> examples(final String first, final CounterFindings findings) {
        final String kinds = findings.counts().entrySet().stream()
                .map(kind -> String.format(
                        Locale.ROOT, "%,d %s", kind.getValue(), kind.getKey().label()))
                .collect(Collectors.joining(", "));
        final List<String> lines = new ArrayList<>();
        lines.add(first + (kinds.isEmpty() ? "" : ": " + kinds));
        findings.first().stream().limit(EXAMPLES).map(CounterText::line).forEach(lines::add);
        if (findings.count() > EXAMPLES) {
            lines.add("  more in " + ViolationLog.FILE);
        }
        return lines;
    }

    private static List<String> withExamples(final String first, final CounterFindings findings) {
        final List<String> lines = examples(first, findings);
        if (findings.counts().keySet().stream().anyMatch(kind -> kind != CounterViolation.Kind.TWO_HOLDERS)) {
            lines.add(
                    "  a counter does not name its writer: if another load ran at the same time, give each its own --key-prefix");
        }
        return lines;
    }

    /**
     * {@return the first line of the check, of one run or of all its shards}
     *
     * @param applied changes that were reported as applied
     * @param inDoubt changes that may have been applied
     * @param violations of all kinds
     */
    public static String line(final long applied, final long inDoubt, final long violations) {
        return String.format(
                Locale.ROOT,
                "check counters: %,d changes applied, %,d in doubt, %s",
                applied,
                inDoubt,
                textOf(violations));
    }

    private static String line(final CounterViolation violation) {
        return String.format(
                Locale.ROOT,
                "  %s: %s %s at %.6f s, but %s",
                violation.kind().label(),
                violation.key(),
                switch (violation.kind()) {
                    case TWO_HOLDERS, TWO_WINNERS -> "was won";
                    case NO_WINNER -> "was refused";
                    case UNEXPIRED -> "was there";
                    case CORRUPT, LOST -> "was read";
                    case BACKWARDS, REPEATED, CONDITION, MISCOUNTED -> "returned " + violation.number();
                },
                violation.endedNs() / NS_PER_S,
                violation.detail());
    }

    /**
     * Formats the check as JSON.
     *
     * @param unread why not all counters were read after the load, or null
     */
    public static Map<String, Object> checkMembers(
            final Counters.Changes changes, final CounterFindings findings, final @Nullable String unread) {
        final Map<String, Object> members = withFindings(
                new TreeMap<>(Map.of("applied", changes.applied(), "inDoubt", changes.inDoubt())), findings);
        if (unread != null) {
            members.put("unread", unread);
        }
        return members;
    }

    /** A line of {@code violations.jsonl}. */
    static Map<String, Object> members(final CounterViolation violation) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("kind", violation.kind().label());
        members.put("key", violation.key());
        members.put("returnedNumber", violation.number());
        members.put("detail", violation.detail());
        members.put("endedNs", violation.endedNs());
        return members;
    }
}
