package io.quorate.load.internal.search;

import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.report.JsonText;
import io.quorate.load.internal.report.ObjectiveText;
import io.quorate.load.internal.report.RunFacts;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.slo.ResponseTimes;
import io.quorate.load.internal.verdict.LoadVerdict;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Formats a search or sweep as JSON, with its configuration, so that it can be repeated. {@code schema} names the format, which only gains
 * members.
 *
 * <p><b>Threads.</b> Any. <b>Units.</b> Nanoseconds and operations per second, as the names of members say.
 */
public final class SearchJson {

    private static final String END = "end";
    private static final String INTERRUPTED = "interrupted";

    private SearchJson() {}

    /**
     * Returns the file's content at the start.
     *
     * @param command {@code search} or {@code sweep}
     * @param facts what is known of it
     */
    public static String running(final String command, final RunFacts facts, final Instant startedAt) {
        return JsonText.of(facts.members(schema(command), "running", startedAt));
    }

    /**
     * Returns the file's content at the end.
     *
     * @param command {@code search} or {@code sweep}
     * @param facts what is known of it
     * @param outcome what came of it: {@link #members(SearchResult)} or {@link #members(SweepResult)}
     * @param probes its loads, in order
     * @param verdict what they have found
     */
    public static String finished(
            final String command,
            final RunFacts facts,
            final Instant startedAt,
            final Instant endedAt,
            final Map<String, ? extends @Nullable Object> outcome,
            final List<Probe> probes,
            final LoadVerdict verdict) {
        final Map<String, @Nullable Object> members = new LinkedHashMap<>(
                facts.ofEnded(schema(command), INTERRUPTED.equals(outcome.get(END)), startedAt, endedAt));
        members.putAll(outcome);
        members.put("loads", probes.stream().map(SearchJson::members).toList());
        members.put("findings", verdict.findings());
        members.put(Gap.MEMBER, Gap.membersOf(verdict.notChecked()));
        members.put("exitCode", verdict.exitCode());
        return JsonText.of(members);
    }

    private static String schema(final String command) {
        return "quorate-" + command + "/1";
    }

    /**
     * Returns the results of a search.
     *
     * @return members; those that are not known are null
     */
    public static Map<String, @Nullable Object> members(final SearchResult result) {
        final Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put(END, ProbeCsv.lower(result.end()));
        members.put("maximumPerSecond", result.end().isFound() ? known(result.maximum()) : null);
        members.put("unconfirmedPerSecond", result.end().isFound() ? null : known(result.maximum()));
        members.put("firstFailingPerSecond", known(result.firstFailing()));
        members.put("reason", result.reason());
        members.put("objectives", ObjectiveText.members(result.together()));
        return members;
    }

    /**
     * Returns the results of a sweep.
     *
     * @return members; those that are not known are null
     */
    public static Map<String, @Nullable Object> members(final SweepResult result) {
        final Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put(END, result.interrupted() ? INTERRUPTED : result.reason() == null ? "complete" : "incomplete");
        members.put("reason", result.reason());
        return members;
    }

    private static Map<String, @Nullable Object> members(final Probe probe) {
        final Observed observed = probe.observed();
        final Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put("kind", ProbeCsv.lower(probe.kind()));
        members.put("ratePerSecond", probe.rate());
        if (probe.inFlight() > 0) {
            members.put("inFlight", probe.inFlight());
        }
        final ClientShares clients = probe.clients();
        if (clients != null) {
            members.put(ClientShares.MEMBER, clients.members());
        }
        members.put("seconds", observed.seconds());
        members.put("achievedPerSecond", ResponseTimes.throughput(observed, null));
        members.put("due", ResponseTimes.total(observed, null));
        members.put("unanswered", ResponseTimes.unanswered(observed, null));
        members.put("p50Ns", ProbeCsv.timeNs(observed, ProbeCsv.P50));
        members.put("p99Ns", ProbeCsv.timeNs(observed, ProbeCsv.P99));
        members.put("p999Ns", ProbeCsv.timeNs(observed, ProbeCsv.P999));
        members.put("verdict", ProbeCsv.lower(probe.verdict()));
        members.put("early", ProbeCsv.lower(probe.early()));
        members.put("reason", probe.invalid());
        members.put("timesHoldUpTo", probe.timesHoldUpTo());
        members.put("objectives", ObjectiveText.members(probe.results()));
        return members;
    }

    private static @Nullable Double known(final double perSecond) {
        return perSecond == 0 ? null : perSecond;
    }
}
