package io.quorate.load.internal.compare;

import com.google.gson.JsonObject;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.health.Stalls;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.SavedVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the runs of a comparison can vouch for. An interval from the seconds of a run knows nothing of the generator's stalls, nor of how whole runs
 * differ from each other.
 */
public final class Evidence {
    /** With too few runs to tell, two equal ones are taken to differ by up to this share, on a quiet machine. */
    private static final double QUIET_SCATTER = 0.1;

    /** The same if the generator has stalled, or the machine's processors were mostly in use. */
    private static final double BUSY_SCATTER = 1;

    private static final double BUSY_SHARE = 0.5;

    private final List<RecordedRun> runs;
    private final LoadVerdict base;
    private final LoadVerdict candidate;
    private final LoadVerdict both;
    private final int runsPerSide;
    private final List<Stalls> baseStalls;
    private final List<Stalls> candidateStalls;

    /** Reads the results of both sides. */
    public Evidence(final List<RecordedRun> baseRuns, final List<RecordedRun> candidateRuns) {
        this.runs = Stream.concat(baseRuns.stream(), candidateRuns.stream()).toList();
        this.base = resultOf(baseRuns);
        this.candidate = resultOf(candidateRuns);
        this.baseStalls = stallsOf(baseRuns);
        this.candidateStalls = stallsOf(candidateRuns);
        this.both = base.plus(candidate);
        this.runsPerSide = Math.min(baseRuns.size(), candidateRuns.size());
    }

    /** Of each generator. */
    private static List<Stalls> stallsOf(final List<RecordedRun> side) {
        return side.stream()
                .map(RecordedRun::json)
                .flatMap(run -> run.has("shards") ? Members.objects(run, "shards").stream() : Stream.of(run))
                .map(run -> stallsIn(run, "load", "lateness").plus(stallsIn(run, "generator", "hiccups")))
                .toList();
    }

    private static Stalls stallsIn(final JsonObject run, final String section, final String name) {
        final JsonObject times = Members.object(Members.object(run, section), name);
        final double maxNs = Members.number(times, "maxNs", 0);
        return times.isEmpty()
                ? Stalls.UNKNOWN
                : new Stalls(Members.number(times, "p99Ns", maxNs), Members.number(times, "p999Ns", maxNs), maxNs);
    }

    /** Stalls only add time. So those of the candidate may feign a regression, and those of the base may hide one. */
    private boolean holdsWithoutStalls(final ComparedMetric compared, final double quantile) {
        final boolean isWorse = compared.judgement() == Judgement.REGRESSION;
        final double share = (isWorse ? candidateStalls : baseStalls)
                        .stream()
                                .mapToDouble(stalls -> stalls.explainNs(quantile))
                                .max()
                                .orElse(Double.POSITIVE_INFINITY)
                / compared.before();
        return isWorse
                ? compared.least() - share > compared.tolerance()
                : 1 + compared.most()
                        <= (1 - share) * (compared.judgement() == Judgement.IMPROVED ? 1 : 1 + compared.tolerance());
    }

    private static LoadVerdict resultOf(final List<RecordedRun> side) {
        return side.stream().map(run -> SavedVerdict.of(run.json())).reduce(LoadVerdict.CLEAN, LoadVerdict::plus);
    }

    /** {@return the comparison with each metric inconclusive that the runs cannot vouch for} */
    public Comparison limit(final Comparison comparison) {
        return new Comparison(
                comparison.confidence(),
                comparison.base(),
                comparison.candidate(),
                comparison.metrics().stream().map(this::limit).toList(),
                comparison.unmatchedLimits());
    }

    private ComparedMetric limit(final ComparedMetric compared) {
        final Metric metric = compared.metric();
        // In a closed loop, the throughput is as much a time as the median is.
        final boolean isSpeed =
                metric == Metric.THROUGHPUT && runs.get(0).config().has("closed");
        if ((!metric.isTime() && !isSpeed) || Double.isNaN(compared.least())) {
            return compared;
        }
        final double quantile = metric == Metric.MEAN ? 1 : metric.quantile();
        // Only --allow-mismatch lets invalid or killed runs come this far, and so asks for their times.
        if (!isSpeed
                && both.count(Trouble.INVALID_TIMES) == 0
                && runs.stream().allMatch(RecordedRun::isComplete)
                && quantile > (double) both.timesHoldUpTo() / LoadVerdict.ALL_TIMES
                && !holdsWithoutStalls(compared, quantile)) {
            return compared.inconclusive("may include stalls of the generator; needs runs on a quieter machine");
        }
        final double worse = isSpeed ? 1 / (1 + compared.most()) - 1 : compared.least();
        final boolean isWithinScatter = runsPerSide < Bootstrap.RUNS_TO_DRAW
                && worse < compared.tolerance() + (isBusy() ? BUSY_SCATTER : QUIET_SCATTER);
        return compared.judgement() == Judgement.REGRESSION && isWithinScatter
                ? compared.inconclusive(
                        "equal runs can differ by that; needs " + Bootstrap.RUNS_TO_DRAW + " runs per side")
                : compared;
    }

    private boolean isBusy() {
        return both.timesHoldUpTo() < LoadVerdict.ALL_TIMES
                || runs.stream()
                        .anyMatch(run ->
                                Members.number(Members.object(run.json(), "generator"), "busyShare", 0) > BUSY_SHARE);
    }

    /** {@return the remarks of all runs} */
    public List<Remark> remarks() {
        return runs.stream()
                .flatMap(run ->
                        SavedVerdict.remarksOf(run.json()).stream().map(remark -> remark.after(run.folder() + ": ")))
                .toList();
    }

    /** {@return a line for each side that had trouble, and for what the runs did not check} */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>();
        describe("base runs", base, lines);
        describe("candidate runs", candidate, lines);
        remarks().forEach(remark -> lines.add(remark.text()));
        lines.addAll(Gap.lines(both.notChecked()));
        return lines;
    }

    private static void describe(final String side, final LoadVerdict result, final List<String> lines) {
        if (!result.troubles().isEmpty() || result.doubtOfTimes().isPresent()) {
            lines.add(result.headline(side, result.doubtOfTimes()));
        }
    }

    /** {@return what fails the comparison whatever its metrics are} Errors and times are for {@code --fail-if} to judge. */
    public LoadVerdict verdict() {
        return LoadVerdict.CLEAN
                .with(Trouble.LOST_WRITES, candidate.count(Trouble.LOST_WRITES))
                .with(Trouble.VIOLATIONS, candidate.count(Trouble.VIOLATIONS))
                .with(
                        Trouble.INCONCLUSIVE,
                        both.count(Trouble.FAILED_COMMANDS)
                                + both.count(Trouble.OTHER_LOAD)
                                + both.count(Trouble.ABORTED));
    }
}
