package io.quorate.load.internal.report;

import com.google.gson.JsonNull;
import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.CheckSummary;
import io.quorate.load.internal.check.Staleness;
import io.quorate.load.internal.check.Violation;
import io.quorate.load.internal.check.ViolationKind;
import io.quorate.load.internal.record.Times;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Formats the results of a run's check, as text and as a member of {@code run.json}.
 *
 * <p><b>Threads.</b> Any.
 */
public final class CheckText {

    /** The member of {@code run.json}. */
    public static final String MEMBER = "check";

    private static final double P50 = 50;
    private static final double P99 = 99;
    private static final double PERCENT = 100;
    private static final double NS_PER_S = 1e9;
    private static final int EXAMPLES = 3;

    private CheckText() {}

    /**
     * Formats them as text.
     *
     * @param violations the first of them, with their evidence
     */
    public static List<String> lines(final CheckSummary summary, final List<Violation> violations) {
        final List<String> lines = new ArrayList<>();
        lines.add(line(summary.mode().label(), summary.reads(), summary.violationCount())
                + (summary.violationCount() == 0 ? "" : ": " + kinds(summary)));
        for (final Violation violation : violations.subList(0, Math.min(EXAMPLES, violations.size()))) {
            lines.add("  " + text(violation));
        }
        if (violations.size() > EXAMPLES) {
            lines.add("  more in " + ViolationLog.FILE);
        }
        if (summary.violations().getOrDefault(ViolationKind.PHANTOM, 0L) > 0) {
            lines.add(
                    "  another run's value counts as a lost write: that is wrong if another load was writing these keys");
        }
        final Staleness staleness = summary.staleness();
        if (!summary.promised() && summary.mode() != CheckMode.INTEGRITY && summary.reads() > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "stale reads, which these quorums allow: %,d (%.3f%%)%s",
                    staleness.stale(),
                    PERCENT * staleness.rate(),
                    staleness.stale() == 0
                            ? ""
                            : String.format(
                                    Locale.ROOT,
                                    ", superseded for at least p50 %s, p99 %s, max %s ms",
                                    Times.ms(staleness.age().getValueAtPercentile(P50)),
                                    Times.ms(staleness.age().getValueAtPercentile(P99)),
                                    Times.ms(staleness.age().getMaxValue()))));
        }
        if (summary.hiddenWrites() + summary.overtaken() > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "  other writers use these keys, or wrote with a clock that is ahead: newer versions hid %,d"
                            + " writes, and %,d reads returned such versions%s",
                    summary.hiddenWrites(),
                    summary.overtaken(),
                    dated(summary.newestForeign())));
        }
        return lines;
    }

    /**
     * {@return the first line, of one run or of all its shards}
     *
     * @param mode its label
     * @param reads how many were judged
     * @param violations how many of them were wrong
     */
    public static String line(final String mode, final long reads, final long violations) {
        final String judged = String.format(Locale.ROOT, "check %s: %,d reads judged", mode, reads);
        if (violations > 0) {
            return String.format(Locale.ROOT, "%s, %,d VIOLATIONS", judged, violations);
        }
        return reads == 0 ? judged : judged + ", no violations";
    }

    private static String dated(final long timestamp) {
        return timestamp == 0
                ? ""
                : ", the newest dated " + Instant.ofEpochMilli(HybridLogicalClock.wallMsOf(timestamp));
    }

    private static String text(final Violation violation) {
        final StringBuilder text = new StringBuilder(violation.kind().label() + ": the read of " + violation.key());
        text.append(
                violation.operation() == Violation.NONE
                        ? " after the load "
                        : " from " + seconds(violation.beganNs()) + " to " + seconds(violation.endedNs()) + " s ");
        if (violation.write() == Violation.NONE) {
            text.append("returned nothing that this run wrote");
        } else {
            text.append("returned write ").append(violation.write());
        }
        if (violation.ackNs() != Violation.NONE) {
            text.append(", acknowledged by ").append(seconds(violation.ackNs())).append(" s");
        }
        if (violation.kind() == ViolationKind.UNEXPIRED) {
            text.append(", long after its TTL had ended");
        } else if (violation.newerNs() != Violation.NONE) {
            text.append(", although a newer write in effect had started at ")
                    .append(seconds(violation.newerNs()))
                    .append(" s");
        }
        return text.toString();
    }

    private static String seconds(final long ns) {
        return String.format(Locale.ROOT, "%.6f", ns / NS_PER_S);
    }

    private static String kinds(final CheckSummary summary) {
        final List<String> parts = new ArrayList<>();
        for (final Map.Entry<ViolationKind, Long> kind : summary.violations().entrySet()) {
            parts.add(String.format(
                    Locale.ROOT, "%,d %s", kind.getValue(), kind.getKey().label()));
        }
        return String.join(", ", parts);
    }

    /** Formats them as JSON. */
    public static Map<String, Object> members(final CheckSummary summary) {
        final Map<String, Object> kinds = new LinkedHashMap<>();
        summary.violations().forEach((kind, count) -> kinds.put(kind.label(), count));
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("mode", summary.mode().label());
        members.put("promised", summary.promised());
        members.put("reads", summary.reads());
        members.put("violations", summary.violationCount());
        members.put("kinds", kinds);
        final Staleness staleness = summary.staleness();
        final boolean isJudged = summary.mode().knowsOrder();
        members.put("stale", isJudged ? staleness.stale() : JsonNull.INSTANCE);
        members.put("staleRate", isJudged ? staleness.rate() : Double.NaN);
        if (staleness.stale() > 0) {
            members.put("staleAgeP50Ns", staleness.age().getValueAtPercentile(P50));
            members.put("staleAgeP99Ns", staleness.age().getValueAtPercentile(P99));
            members.put("staleAgeMaxNs", staleness.age().getMaxValue());
        }
        members.put("tooShort", summary.tooShort());
        members.put("foreign", summary.foreign());
        members.put("overruns", summary.overruns());
        members.put("hiddenWrites", summary.hiddenWrites());
        members.put("overtaken", summary.overtaken());
        members.put("otherLoadReads", summary.otherLoadReads());
        return members;
    }
}
