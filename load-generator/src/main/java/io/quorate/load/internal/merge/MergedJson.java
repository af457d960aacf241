package io.quorate.load.internal.merge;

import static java.util.Comparator.naturalOrder;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.failover.Failover;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.report.CheckText;
import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.report.JsonText;
import io.quorate.load.internal.report.ObjectiveText;
import io.quorate.load.internal.report.OperationSummary;
import io.quorate.load.internal.report.RunJson;
import io.quorate.load.internal.report.RunSummary;
import io.quorate.load.internal.report.TargetText;
import io.quorate.load.internal.report.Verdict;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.SavedVerdict;
import io.quorate.load.internal.verdict.WarmUpSigns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Formats {@code run.json} of a merged run. Counters are summed, percentiles come from merged histograms, and everything else is in the
 * list of shards.
 */
final class MergedJson {

    static final String OBJECTIVES = "objectives";

    private static final String MEASURED = "measuredNs";
    private static final String ASKED = "askedPerSecond";
    private static final String OFFERED = "offered";
    private static final String CAP_FULL = "capFullNs";

    /** Members that tell of the load of all shards together, so that any shard's will do. */
    private static final List<String> OF_WHOLE_LOAD = List.of("keySkew", "trace");

    /** A number that belongs to each shard and is not summed. */
    private static final String RUN_NUMBER = "runNumber";

    private MergedJson() {}

    /**
     * The text of the file.
     *
     * @param model any of the runs, for what all have in common
     * @param shards all shards, in order
     * @param operations what came of the operations
     * @param totals merged times by tag
     * @param objectives whether the whole met them
     * @param files by what the other files are known again
     */
    static String of(
            final RecordedRun model,
            final Collection<Shard> shards,
            final List<OperationSummary> operations,
            final SortedMap<String, Histogram> totals,
            final MergedVerdict verdict,
            final List<ObjectiveResult> objectives,
            final Map<String, Object> files) {
        final Map<String, Object> run = head(model.json(), shards, verdict.state());
        run.put(
                "verdict",
                RunJson.verdict(
                        new Verdict(verdict.status(), verdict.reasons()),
                        verdict.result().exitCode()));
        if (verdict.isWhole()
                && verdict.status() == Verdict.Status.SUSPECT
                && verdict.result().timesHoldUpTo() > 0) {
            run.put("timesHoldUpTo", verdict.result().timesHoldUpTo());
        }
        run.put("load", load(shards));
        run.put("operations", RunJson.operations(operations, measuredNs(shards)));
        run.put("tags", RunJson.tags(totals));
        for (final String member : OF_WHOLE_LOAD) {
            shards.stream()
                    .map(shard -> Members.object(shard.json(), member))
                    .filter(told -> !told.isEmpty())
                    .findFirst()
                    .ifPresent(told -> run.put(member, told));
        }
        if (shards.stream().anyMatch(shard -> shard.json().has(WarmUpSigns.MEMBER))) {
            run.put(WarmUpSigns.MEMBER, Map.of(WarmUpSigns.SIGNS, signsOfWarmingUp(shards)));
        }
        if (!objectives.isEmpty()) {
            run.put(OBJECTIVES, ObjectiveText.members(objectives));
        }
        final JsonObject check = MergedCheck.of(shards);
        if (!check.isEmpty()) {
            run.put(CheckText.MEMBER, check);
        }
        run.put(Gap.MEMBER, Gap.membersOf(verdict.result().notChecked()));
        Stream.concat(Stream.of(CounterText.MEMBER), SavedVerdict.NAMED_CHECKS.stream())
                .filter(name -> !sumOf(shards, name).isEmpty())
                .forEach(name -> run.put(name, sumOf(shards, name)));
        run.putAll(Remark.membersOf(remarks(shards)));
        shards.stream()
                .filter(shard -> shard.json().has(SavedVerdict.NO_SPACE))
                .findFirst()
                .ifPresent(shard -> run.put(SavedVerdict.NO_SPACE, shard.json().get(SavedVerdict.NO_SPACE)));
        final JsonObject failover = MergedFailover.of(shards);
        if (!failover.isEmpty()) {
            run.put(Failover.MEMBER, failover);
        }
        run.put("client", sumOf(shards, "client"));
        MergedClients.of(shards).ifPresent(clients -> run.put(ClientShares.MEMBER, clients));
        run.put(Shard.LIST, shards.stream().map(MergedJson::shard).toList());
        run.put("files", files);
        run.put(
                Shard.PROBLEMS,
                shards.stream().flatMap(shard -> shard.problems().stream()).toList());
        return JsonText.of(run);
    }

    static List<Remark> remarks(final Collection<Shard> shards) {
        return shards.stream()
                .flatMap(shard ->
                        SavedVerdict.remarksOf(shard.json()).stream().map(remark -> remark.after(shard.name() + ": ")))
                .toList();
    }

    private static List<String> named(final Collection<Shard> shards, final Function<JsonObject, List<String>> lines) {
        return shards.stream()
                .flatMap(shard -> lines.apply(shard.json()).stream().map(line -> shard.name() + ": " + line))
                .toList();
    }

    /** The sums of the shards' numbers in one member; empty if none has it. */
    static JsonObject sumOf(final Collection<Shard> shards, final String member) {
        final JsonObject sums = new JsonObject();
        shards.forEach(shard -> Sums.addNumbers(sums, Members.object(shard.json(), member)));
        return sums;
    }

    /** What shows that shards were still warming up, each with its shard. */
    static List<String> signsOfWarmingUp(final Collection<Shard> shards) {
        return named(shards, WarmUpSigns::signsIn);
    }

    /** How long load was measured: that of the longest shard, or if they began apart, while any did. So rates add up only where they overlap. */
    static long measuredNs(final Collection<Shard> shards) {
        return Beginnings.apart(shards) == null ? greatest(shards, MEASURED).getAsLong() : Beginnings.coveredNs(shards);
    }

    private static Map<String, Object> head(
            final JsonObject model, final Collection<Shard> shards, final String state) {
        final Map<String, Object> head = new LinkedHashMap<>();
        head.put("schema", Members.text(model, "schema"));
        head.put("state", state);
        head.put("version", Members.text(model, "version"));
        instants(shards, "startedAt").min(naturalOrder()).ifPresent(first -> head.put("startedAt", first.toString()));
        final JsonObject config = Members.object(model, "config").deepCopy();
        config.remove(Shard.MEMBER);
        head.put("config", config);
        head.put("environment", Members.object(shards.iterator().next().json(), "environment"));
        final JsonObject target = Members.object(model, TargetText.MEMBER);
        if (!target.isEmpty()) {
            head.put(TargetText.MEMBER, target);
        }
        instants(shards, "endedAt").max(naturalOrder()).ifPresent(last -> head.put("endedAt", last.toString()));
        return head;
    }

    private static Stream<Instant> instants(final Collection<Shard> shards, final String member) {
        return shards.stream()
                .map(shard -> Members.text(shard.json(), member))
                .filter(text -> !text.isEmpty())
                .map(Instant::parse);
    }

    private static JsonObject load(final Collection<Shard> shards) {
        final JsonObject sums = new JsonObject();
        final List<JsonObject> latenesses = new ArrayList<>();
        for (final Shard shard : shards) {
            final JsonObject load = Members.object(shard.json(), "load");
            Sums.addNumbers(sums, load);
            Sums.addWords(sums, load);
            latenesses.add(Members.object(load, "lateness"));
        }
        sums.remove(RUN_NUMBER);
        for (final String member : List.of(ASKED, CAP_FULL)) {
            if (sums.has(member)) {
                sums.add(member, greatest(shards, member));
            }
        }
        if (sums.has(OFFERED)) {
            sums.addProperty(MEASURED, measuredNs(shards));
            final double perSecond = RunSummary.perSecond((long) Members.number(sums, OFFERED, 0), measuredNs(shards));
            sums.addProperty("offeredPerSecond", Double.isNaN(perSecond) ? null : perSecond);
        }
        sums.add("lateness", lateness(latenesses));
        return sums;
    }

    private static JsonElement greatest(final Collection<Shard> shards, final String member) {
        JsonElement greatest = null;
        for (final Shard shard : shards) {
            final JsonElement value = Members.object(shard.json(), "load").get(member);
            if (value instanceof JsonPrimitive && (greatest == null || value.getAsDouble() > greatest.getAsDouble())) {
                greatest = value;
            }
        }
        return greatest == null ? new JsonPrimitive(0) : greatest;
    }

    /** Its histograms are in no log, so that its percentiles are known per shard only. */
    private static JsonObject lateness(final List<JsonObject> latenesses) {
        long count = 0;
        double sumNs = 0;
        double minNs = Double.MAX_VALUE;
        double maxNs = 0;
        for (final JsonObject lateness : latenesses) {
            final double more = Members.number(lateness, "count", 0);
            count += (long) more;
            sumNs += more * Members.number(lateness, "meanNs", 0);
            minNs = Math.min(minNs, Members.number(lateness, "minNs", Double.MAX_VALUE));
            maxNs = Math.max(maxNs, Members.number(lateness, "maxNs", 0));
        }
        final JsonObject merged = new JsonObject();
        merged.addProperty("count", count);
        if (count > 0) {
            merged.addProperty("minNs", (long) minNs);
            merged.addProperty("meanNs", sumNs / count);
            merged.addProperty("maxNs", (long) maxNs);
        }
        return merged;
    }

    private static Map<String, Object> shard(final Shard shard) {
        final Map<String, Object> members = new LinkedHashMap<>();
        if (!shard.label().isEmpty()) {
            members.put(Shard.MEMBER, shard.label());
        }
        members.put("folder", shard.folder());
        members.putAll(shard.json().asMap());
        return members;
    }
}
