package io.quorate.load.internal.report;

import io.quorate.load.internal.failover.Failover;
import io.quorate.load.internal.record.ReplicaSummary;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Puts the summary of a run in order: what was found comes first.
 *
 * @param summary the load's counts and times
 * @param failover null if there was no sign of one
 * @param verdict what was found
 * @param checks the lines of the checks, and of what they left out
 */
public record SummaryText(RunSummary summary, @Nullable Failover failover, LoadVerdict verdict, List<String> checks) {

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
        lines.addAll(failover != null || verdict.count(Trouble.VIOLATIONS) > 0 ? tableAt : lines.size(), checks);
        return lines;
    }

    /** Names only what was found. What was not looked for is the business of the checks' own lines. */
    private String headline() {
        final long due = summary.result().offered();
        final String operations = due == 0
                ? "nothing was measured"
                : String.format(Locale.ROOT, "%,d of %,d measured operations succeeded", summary.succeeded(), due);
        return verdict.without(Trouble.FAILURES, Trouble.TOLERATED_FAILURES)
                .headline("result", Optional.of(operations));
    }
}
