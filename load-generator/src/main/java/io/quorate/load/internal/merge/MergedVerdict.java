package io.quorate.load.internal.merge;

import com.google.gson.JsonObject;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.report.OperationSummary;
import io.quorate.load.internal.report.Verdict;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.SavedVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The worst of the shards' verdicts.
 *
 * @param reasons why, with the shard that says it
 * @param result what all of them have found
 * @param state {@code finished}, {@code interrupted} if a shard was, {@code partial} if one is missing or was cut off
 * @param isWhole whether everything that the run did is here and was done at one time, so that objectives can be judged of it
 */
record MergedVerdict(Verdict.Status status, List<String> reasons, LoadVerdict result, String state, boolean isWhole) {

    static MergedVerdict of(final Collection<Shard> shards, final List<String> missing, final boolean hasObjectives) {
        Verdict.Status worst = Verdict.Status.NONE;
        LoadVerdict result = LoadVerdict.CLEAN.withGaps(
                missing.isEmpty()
                        ? List.of()
                        : List.of(new Gap("keys of missing shards", "their runs were not merged")));
        String state = missing.isEmpty() ? "finished" : "partial";
        final List<String> reasons = new ArrayList<>();
        for (final String label : missing) {
            reasons.add("shard " + label + " is missing");
        }
        final String apart = Beginnings.apart(shards);
        if (apart != null) {
            reasons.add(apart);
            worst = Verdict.Status.SUSPECT;
        }
        final boolean isWhole = missing.isEmpty()
                && apart == null
                && shards.stream()
                        .allMatch(shard -> shard.number() > 0
                                && !shard.isCutOff()
                                && shard.problems().isEmpty());
        if (hasObjectives && !isWhole) {
            reasons.add("the objectives are not judged, because this is not one whole load: the shards' own results"
                    + " decide the exit code");
        }
        for (final Shard shard : shards) {
            final JsonObject verdict = Members.object(shard.json(), "verdict");
            worst = worse(worst, status(verdict));
            Members.array(verdict, "reasons")
                    .forEach(reason -> reasons.add(shard.name() + ": " + reason.getAsString()));
            if (shard.isCutOff()) {
                reasons.add(shard.name() + " was cut off: it counts up to the last second it wrote");
                state = "partial";
            } else if (Members.text(shard.json(), "state").equals("interrupted") && state.equals("finished")) {
                state = "interrupted";
            }
            for (final String problem : shard.problems()) {
                reasons.add(problem + ", so the counts here are incomplete");
                worst = worse(worst, Verdict.Status.SUSPECT);
            }
            result = result.plus(SavedVerdict.of(shard.json()));
        }
        return new MergedVerdict(
                state.equals("partial") ? worse(worst, Verdict.Status.SUSPECT) : worst,
                List.copyOf(reasons),
                result,
                state,
                isWhole);
    }
    /** With the operations of all shards judged together. The histograms also have those of a shard that was cut off. */
    MergedVerdict judged(final List<OperationSummary> operations, final List<ObjectiveResult> objectives) {
        final long unsuccessful = operations.stream()
                .mapToLong(each -> each.failed() + each.unfinished() + each.unsent())
                .sum();
        final LoadVerdict whole = result.without(
                        Trouble.MISSED_OBJECTIVES, Trouble.FAILURES, Trouble.TOLERATED_FAILURES)
                .withOperations(unsuccessful, ObjectiveResult.met(objectives));
        return new MergedVerdict(status, reasons, whole, state, isWhole);
    }

    /** A shard without a verdict, or with one of a later version, is not to be trusted blindly. */
    private static Verdict.Status status(final JsonObject verdict) {
        final String name = Members.text(verdict, "status");
        for (final Verdict.Status status : Verdict.Status.values()) {
            if (status.name().equals(name)) {
                return status;
            }
        }
        return Verdict.Status.SUSPECT;
    }

    /** The order of the values is from the best to the worst. */
    private static Verdict.Status worse(final Verdict.Status one, final Verdict.Status other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
