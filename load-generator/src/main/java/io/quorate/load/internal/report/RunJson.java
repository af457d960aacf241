package io.quorate.load.internal.report;

import io.quorate.load.internal.record.Recorded;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;

/**
 * Formats a run as JSON. {@code schema} names the format, which only gains members.
 *
 * <p><b>Threads.</b> Any.
 */
public final class RunJson {

    static final String SCHEMA = "quorate-run/1";

    /** Reserved members. */
    static final Set<String> OWN = Set.of(
            "schema",
            "state",
            "version",
            "startedAt",
            "config",
            "environment",
            TargetText.MEMBER,
            "endedAt",
            "verdict",
            "load",
            "operations",
            "tags",
            "client",
            "files",
            "problems");

    private RunJson() {}

    static String running(final RunFacts facts, final Instant startedAt) {
        return JsonText.of(facts.members(SCHEMA, "running", startedAt));
    }

    static String finished(
            final RunFacts facts,
            final Instant startedAt,
            final Instant endedAt,
            final RunSummary summary,
            final int exitCode,
            final List<Recorded> recorded,
            final Map<String, Object> client,
            final Map<String, Object> more) {
        final Map<String, Object> run = facts.ofEnded(SCHEMA, summary.result().interrupted(), startedAt, endedAt);
        run.put("verdict", verdict(summary.verdict(), exitCode));
        run.put("load", load(summary));
        run.put("operations", operations(summary.operations(), summary.result().measuredNs()));
        final Map<String, Histogram> tags = new LinkedHashMap<>();
        recorded.forEach(one -> one.forEachTotal(times -> {
            if (times.getTotalCount() > 0) {
                tags.put(times.getTag(), times);
            }
        }));
        run.put("tags", tags(tags));
        run.put("client", client);
        run.putAll(more);
        return JsonText.of(run);
    }

    /**
     * {@return the member {@code verdict}}
     *
     * @param verdict whether the generator did its part
     * @param exitCode what the program ends with
     */
    public static Map<String, Object> verdict(final Verdict verdict, final int exitCode) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("status", verdict.status().name());
        members.put("reasons", verdict.reasons());
        members.put("exitCode", exitCode);
        return members;
    }

    private static Map<String, Object> load(final RunSummary summary) {
        final var result = summary.result();
        final Map<String, Object> load = new LinkedHashMap<>();
        load.put("loop", summary.plan().closed() ? "closed" : "open");
        load.put("runNumber", summary.plan().workload().runNumber());
        load.put("aborted", result.aborted());
        load.put("measuredNs", result.measuredNs());
        load.put("askedPerSecond", summary.askedPerSecond());
        load.put("offered", result.offered());
        load.put("offeredPerSecond", summary.perSecond(result.offered()));
        load.put("sent", summary.sent());
        load.put("overdue", result.overdue());
        load.put("succeeded", summary.succeeded());
        load.put("failed", summary.failed());
        load.put("unfinished", summary.unfinished());
        load.put("unsent", summary.unsent());
        load.put("capFullNs", result.blockedNs());
        load.put("lateness", times(result.lateness()));
        return load;
    }

    /**
     * The member {@code operations}.
     *
     * @param operations what came of them, by type
     * @param measuredNs how long load was measured
     * @return an item for each type
     */
    public static List<Map<String, Object>> operations(final List<OperationSummary> operations, final long measuredNs) {
        final List<Map<String, Object>> all = new ArrayList<>();
        operations.forEach(operation -> all.add(operation(operation, measuredNs)));
        return all;
    }

    private static Map<String, Object> operation(final OperationSummary operation, final long measuredNs) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("type", operation.type().label());
        members.put("succeeded", operation.succeeded());
        members.put("absent", operation.absent());
        members.put("succeededInWindow", operation.succeededInWindow());
        members.put("ratePerSecond", RunSummary.perSecond(operation.succeededInWindow(), measuredNs));
        members.put("failed", operation.failed());
        members.put("unfinished", operation.unfinished());
        members.put("unsent", operation.unsent());
        members.put("response", times(operation.response()));
        members.put("service", times(operation.service()));
        members.put("wait", times(operation.waits()));
        members.put(
                "failures", operation.failures().stream().map(RunJson::failure).toList());
        return members;
    }

    private static Map<String, Object> failure(final OperationSummary.Failure failure) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("cause", failure.outcome().label());
        final String example = failure.example();
        if (example != null) {
            members.put("example", example);
        }
        members.put("response", times(failure.response()));
        return members;
    }

    /** {@return how many times there are, and their percentiles} */
    public static Map<String, Object> times(final Histogram times) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("count", times.getTotalCount());
        if (times.getTotalCount() > 0) {
            members.put("minNs", times.getMinValue());
            members.put("meanNs", times.getMean());
            for (final double percentile : SummaryTable.PERCENTILES) {
                members.put(memberName(percentile), times.getValueAtPercentile(percentile));
            }
            members.put("maxNs", times.getMaxValue());
        }
        return members;
    }

    /** For example {@code p999Ns}. */
    private static String memberName(final double percentile) {
        return SummaryTable.percentileName(percentile).replace(".", "").toLowerCase(Locale.ROOT) + "Ns";
    }

    /** {@return the member {@code tags}} */
    public static Map<String, Object> tags(final Map<String, Histogram> totals) {
        final Map<String, Object> members = new LinkedHashMap<>();
        totals.forEach((tag, total) -> members.put(tag, times(total)));
        return members;
    }
}
