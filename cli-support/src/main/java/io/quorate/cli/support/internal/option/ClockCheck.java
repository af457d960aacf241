package io.quorate.cli.support.internal.option;

import io.quorate.engine.NodeStatus;
import io.quorate.server.grpc.internal.calls.NodeReport;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Judges the members' clocks against the median of all. This machine's only breaks a tie. */
public final class ClockCheck {

    private static final long LIMIT_MS = HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;

    private final Map<String, NodeReport> reports;
    private final long medianMs;

    /** The reports are by member name, and may lack some. */
    public ClockCheck(final List<NodeStatus> nodes, final Map<String, NodeReport> reports) {
        this.reports = reports;
        final List<Long> offsetsMs = new ArrayList<>();
        nodes.forEach(node -> node.clockOffsetMs().ifPresent(offsetsMs::add));
        if (offsetsMs.size() % 2 == 0) {
            offsetsMs.add(0L);
        }
        Collections.sort(offsetsMs);
        this.medianMs = offsetsMs.get(offsetsMs.size() / 2);
    }

    /** {@return why a clock makes the member refuse writes, or null} */
    public @Nullable String problemOf(final NodeStatus node) {
        final NodeReport report = reports.getOrDefault(node.name(), NodeReport.UNKNOWN);
        final long aheadMs = aheadMs(node);
        if (aheadMs < -LIMIT_MS || aheadMs > report.maxBehindMs()) {
            return "refuses writes, since its clock is " + (aheadMs < 0 ? "behind" : "far ahead of")
                    + " the others: correct the wrong clock";
        }
        return report.floorLeadMs() == 0
                ? null
                : "refuses atomic writes for another " + TimeUnit.MILLISECONDS.toSeconds(report.floorLeadMs())
                        + " s, since the clocks were set back: if they are right now, run 'quorate cluster reset-clock'";
    }

    /** {@return the member's offset from this machine, and what is wrong with it} */
    public String textOf(final NodeStatus node) {
        final String offset = node.clockOffsetMs().isEmpty()
                ? "unknown"
                : String.format(
                        Locale.ROOT, "%+.1f s", Math.round(node.clockOffsetMs().getAsLong() / 1e2) / 1e1);
        final String problem = problemOf(node);
        if (problem != null) {
            return offset + "  " + problem;
        }
        return offset + (aheadMs(node) > LIMIT_MS ? "  ahead of the others: correct it" : "");
    }

    private long aheadMs(final NodeStatus node) {
        return node.clockOffsetMs().orElse(medianMs) - medianMs;
    }
}
