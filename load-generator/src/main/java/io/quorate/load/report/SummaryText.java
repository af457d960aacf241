package io.quorate.load.report;

import io.quorate.load.failover.Failover;
import io.quorate.load.record.ReplicaSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Puts the summary of a run in order: what was found comes first.
 *
 * @param summary the load's counts and times
 * @param failover null if there was no sign of one
 * @param violations how many the checks have found
 * @param checks the lines of the checks, and of what they left out
 * @param missedObjectives how many were not met
 */
public record SummaryText(
        RunSummary summary, @Nullable Failover failover, long violations, List<String> checks, long missedObjectives) {

    /** How much a summary tells. */
    public enum Detail {
        /** Generator and replicas appear only where they had trouble. */
        BRIEF,
        /** For {@code --verbose}. */
        ALL;

        /** {@return whether the lines about nodes are shown} */
        public boolean shows(final ReplicaSummary replicas) {
            return this == ALL || replicas.nodes().stream().anyMatch(node -> node.outageCount() + node.failures() > 0);
        }
    }

    /**
     * {@return the lines}
     *
     * @param detail how much they tell
     */
    public List<String> lines(final Detail detail) {
        final List<String> lines = new ArrayList<>(List.of(headline()));
        if (failover != null) {
            lines.addAll(failover.lines());
        }
        final int tableAt = lines.size();
        lines.addAll(detail == Detail.ALL ? SummaryTable.lines(summary) : SummaryTable.briefLines(summary));
        lines.addAll(failover != null || violations > 0 ? tableAt : lines.size(), checks);
        return lines;
    }

    /** Names only what was found. What was not looked for is the business of the checks' own lines. */
    private String headline() {
        final List<String> found = new ArrayList<>();
        if (failover != null && failover.loss() instanceof Failover.Counted lost) {
            add(found, "at least %,d acknowledged write%s LOST", lost.writes().count());
        }
        add(found, "%,d violation%s", violations);
        if (failover != null) {
            add(found, "%,d outage%s", (long) failover.outages().size() + Long.signum(failover.failedInWarming()));
            if (failover.hasFailedCommand()) {
                found.add("a command failed");
            }
        }
        add(found, "%,d objective%s missed", missedObjectives);
        if (summary.verdict().status() == Verdict.Status.INVALID) {
            found.add("the times are not valid");
        }
        if (summary.result().interrupted() || summary.result().aborted()) {
            found.add("ended early");
        }
        final long due = summary.result().offered();
        found.add(
                due == 0
                        ? "nothing was measured"
                        : String.format(
                                Locale.ROOT, "%,d of %,d measured operations succeeded", summary.succeeded(), due));
        return "result: " + String.join("; ", found);
    }

    private static void add(final List<String> found, final String format, final long count) {
        if (count > 0) {
            found.add(String.format(Locale.ROOT, format, count, count == 1 ? "" : "s"));
        }
    }
}
