package io.quorate.load.internal.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Something that a check has not covered, so that "none found" says nothing about it.
 *
 * @param what a plural, for people
 * @param why for people
 * @param count how many there were; 0 if that is unknown
 */
public record Gap(String what, String why, long count) {

    /** The list of them in {@code run.json}. */
    public static final String MEMBER = "notChecked";

    /** Creates one of unknown size. */
    public Gap(final String what, final String why) {
        this(what, why, 0);
    }

    /** {@return why a check cannot tell that a write was lost; empty if it can} */
    public static Optional<String> whyBlindToLoss(final CheckSummary found) {
        if (!found.mode().knowsOrder()) {
            return Optional.of("that needs --check regular or atomic");
        }
        return found.promised() ? Optional.empty() : Optional.of("the target may return old values anyway");
    }

    /** {@return what a check could not tell of the reads that it has seen} */
    public static List<Gap> of(final CheckSummary found) {
        final List<Gap> gaps = new ArrayList<>(List.of(
                new Gap("empty reads", "expiry, eviction or a failed delete may explain them", found.excused()),
                new Gap(
                        "reads",
                        "another load, with the run number " + found.otherRun()
                                + ", uses these keys: give each its own --key-prefix",
                        found.otherLoadReads()),
                new Gap("values", "too short to identify their writer", found.tooShort()),
                new Gap("values", "from before the load", found.foreign()),
                new Gap("values", "newer versions by other writers", found.overtaken()),
                new Gap("writes", "hidden by newer versions of other writers", found.hiddenWrites()),
                new Gap("exact ages of values", "written too many operations ago", found.overruns()),
                new Gap(
                        "ages of values",
                        "corrupt or misplaced",
                        found.violations().getOrDefault(ViolationKind.CORRUPT, 0L)
                                + found.violations().getOrDefault(ViolationKind.MISPLACED, 0L))));
        gaps.removeIf(gap -> gap.count() == 0);
        whyBlindToLoss(found).ifPresent(why -> gaps.add(0, new Gap("lost writes", why)));
        return gaps;
    }

    /** {@return a line for each gap} */
    public static List<String> lines(final List<Gap> gaps) {
        return lines(gaps, gaps.size());
    }

    /** {@return at most so many lines, or one; the last takes the gaps that are left} */
    public static List<String> lines(final List<Gap> gaps, final int most) {
        final List<String> lines = new ArrayList<>();
        for (final Gap gap : gaps) {
            final boolean hasCapacity = lines.isEmpty() || lines.size() < most;
            lines.add((hasCapacity ? "not checked: " : lines.remove(lines.size() - 1) + "; ") + gap.text());
        }
        return lines;
    }

    private String text() {
        return what + " (" + (count == 0 ? "" : String.format(Locale.ROOT, "%,d: ", count)) + why + ")";
    }

    /** {@return its item in {@code run.json}} */
    public Map<String, Object> members() {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("what", what);
        members.put("why", why);
        if (count > 0) {
            members.put("count", count);
        }
        return members;
    }

    /** {@return the list in {@code run.json}} */
    public static List<Map<String, Object>> membersOf(final List<Gap> gaps) {
        return gaps.stream().map(Gap::members).toList();
    }
}
