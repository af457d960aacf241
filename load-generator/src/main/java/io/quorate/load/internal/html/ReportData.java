package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.internal.files.ShellWord;
import io.quorate.load.internal.record.Histograms;
import io.quorate.load.internal.recorded.Interval;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.recorded.RecordedTimeline;
import io.quorate.load.internal.report.StepTable;
import io.quorate.load.internal.verdict.SavedVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The data of the report, as JSON. All times come from the histograms in {@code hist.hlog}, at full resolution;
 * everything else comes from {@code run.json}.
 *
 * <p><b>Units.</b> Nanoseconds; seconds since the start of the run. <b>Errors.</b> Missing data is not an error.
 */
final class ReportData {

    private static final int MAX_VIOLATIONS = 50;
    /** Option values that mean an open loop. */
    private static final Set<String> OPEN_LOOP = Set.of("", "0", "false", "off");

    private ReportData() {}

    static JsonObject of(final RecordedRun run, final Path folder) throws IOException {
        final JsonObject json = run.json();
        final RunFiles files = new RunFiles(folder);
        final long originMs = originMs(run);
        final JsonObject data = new JsonObject();
        data.addProperty(
                "title", "Quorate run " + folder.toAbsolutePath().normalize().getFileName());
        data.addProperty("folder", folder.toString());
        for (final String name : new String[] {"schema", "state", "version", "startedAt", "endedAt"}) {
            final String text = MemberText.of(json, name);
            if (text != null) {
                data.addProperty(name, text);
            }
        }
        for (final String name :
                new String[] {"verdict", "load", "generator", "keySkew", "warmup", "failover", "trace", "clients"}) {
            if (json.get(name) instanceof JsonObject member) {
                data.add(name, member);
            }
        }
        data.add("loop", loop(json));
        data.add(StepTable.MEMBER, Members.array(json, StepTable.MEMBER));
        final JsonArray findings = new JsonArray();
        // The page has its own, more detailed words for these, which also work for a run that was killed.
        SavedVerdict.of(json)
                .without(
                        Trouble.LOST_WRITES,
                        Trouble.VIOLATIONS,
                        Trouble.OUTAGES,
                        Trouble.FAILURES,
                        Trouble.TOLERATED_FAILURES,
                        Trouble.MISSED_OBJECTIVES,
                        Trouble.INTERRUPTED,
                        Trouble.INVALID_TIMES)
                .findings()
                .forEach(findings::add);
        data.add("findings", findings);
        final JsonArray remarks = new JsonArray();
        SavedVerdict.remarksOf(json).forEach(remark -> remarks.add(remark.text()));
        data.add("remarks", remarks);
        data.addProperty("lostNodes", lostNodes(json));
        data.add("notChecked", Members.array(json, "notChecked"));
        data.addProperty("timesHoldUpTo", Members.number(json, "timesHoldUpTo"));
        data.addProperty("command", "quorate run --config " + ShellWord.of(folder.resolve("run.json")));
        data.add("objectives", Objectives.of(json));
        Consistency.add(json, data);
        data.add("violations", JsonLines.firstObjects(run.lines("violations.jsonl"), MAX_VIOLATIONS));
        data.add("problems", Members.array(json, "problems"));
        data.add("config", MemberText.pairs(Members.object(json, "config")));
        operations(run, data);
        final RecordedTimeline timeline = run.timeline();
        final List<Interval> measured = OverTime.measured(run.intervals(), timeline);
        data.add("course", OverTime.of(measured, timeline).json(originMs));
        data.add("timeline", TimelineChart.of(timeline));
        data.add("events", JsonLines.events(run.lines("events.jsonl")));
        data.add("nodes", NodeTimes.of(run, measured, originMs));
        data.add("target", MemberText.pairs(Members.object(json, "target")));
        data.add("environment", MemberText.pairs(environment(run)));
        data.add("client", MemberText.pairs(Members.object(json, "client")));
        data.add("files", files.json(Members.object(json, "files")));
        return data;
    }

    /** How many nodes were down at some time, for any shard; null if the target does not tell. */
    private static @Nullable Long lostNodes(final JsonObject run) {
        final List<JsonObject> nodes = Stream.concat(Stream.of(run), Members.objects(run, "shards").stream())
                .flatMap(part -> Members.objects(Members.object(part, "replicas"), "nodes").stream())
                .toList();
        return nodes.isEmpty()
                ? null
                : nodes.stream()
                        .filter(node -> Members.number(node, "outageCount", 0) > 0)
                        .map(node -> Members.text(node, "name"))
                        .distinct()
                        .count();
    }

    /** Returns the environment from {@code env.json}, which has more details. */
    private static JsonObject environment(final RecordedRun run) throws IOException {
        final JsonObject file = JsonLines.object(String.join("\n", run.lines("env.json")));
        return file == null ? Members.object(run.json(), "environment") : file;
    }

    private static JsonObject loop(final JsonObject run) {
        final JsonObject config = Members.object(run, "config");
        final JsonObject loop = new JsonObject();
        final String closed = MemberText.of(config, "closed");
        loop.addProperty("closed", closed != null && !OPEN_LOOP.contains(closed));
        return loop;
    }

    private static void operations(final RecordedRun run, final JsonObject data) {
        final PercentileCurve curves = new PercentileCurve();
        final JsonArray operations = new JsonArray();
        final Histogram all = Histograms.empty();
        long shortestOpenNs = Long.MAX_VALUE;
        for (final String type : types(run)) {
            final OperationTimes times = OperationTimes.of(run, type);
            operations.add(operation(run, times));
            all.add(times.response());
            shortestOpenNs = Math.min(shortestOpenNs, times.shortestOpenNs());
            curves.add(type, "response", times.response());
            curves.add(type, "service", times.service());
        }
        data.add("operations", operations);
        data.add("response", TimesJson.of(all, shortestOpenNs));
        data.add("curves", curves.json());
    }

    /** Returns the operation types that were requested or have times. */
    private static Set<String> types(final RecordedRun run) {
        final Set<String> types = new LinkedHashSet<>();
        for (final JsonObject operation : Members.objects(run.json(), "operations")) {
            final String type = MemberText.of(operation, "type");
            if (type != null) {
                types.add(type);
            }
        }
        for (final String tag : run.tags()) {
            final TagName name = TagName.of(tag);
            if (name != null) {
                types.add(name.type());
            }
        }
        return types;
    }

    private static JsonObject operation(final RecordedRun run, final OperationTimes times) {
        final JsonObject operation = new JsonObject();
        operation.addProperty("type", times.type());
        operation.addProperty("succeeded", times.succeeded());
        operation.addProperty("unfinished", times.unfinished());
        operation.addProperty("unsent", times.unsent());
        operation.add("response", TimesJson.of(times.response(), times.shortestOpenNs()));
        operation.add("service", TimesJson.of(times.service(), times.shortestOpenServiceNs()));
        final JsonObject summary = run.summaryOf(times.type());
        for (final String name : new String[] {"ratePerSecond", "absent"}) {
            final Number number = Members.number(summary, name);
            if (number != null) {
                operation.addProperty(name, number);
            }
        }
        final JsonArray failures = new JsonArray();
        times.failures().forEach((cause, failed) -> {
            final JsonObject failure = new JsonObject();
            failure.addProperty("cause", cause);
            failure.add("response", TimesJson.of(failed, Long.MAX_VALUE));
            for (final JsonObject each : Members.objects(summary, "failures")) {
                final String example = MemberText.of(each, "example");
                if (cause.equals(MemberText.of(each, "cause")) && example != null) {
                    failure.addProperty("example", example);
                }
            }
            failures.add(failure);
        });
        operation.add("failures", failures);
        return operation;
    }

    /** Returns the start of the run, or of its first interval if the start cannot be parsed. */
    private static long originMs(final RecordedRun run) {
        final Instant startedAt = run.startedAt();
        return startedAt != null
                ? startedAt.toEpochMilli()
                : run.intervals().stream().mapToLong(Interval::startMs).min().orElse(0);
    }
}
