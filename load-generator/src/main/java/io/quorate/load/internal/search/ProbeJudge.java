package io.quorate.load.internal.search;

import io.quorate.load.internal.compare.StudentT;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.slo.ResponseTimes;
import io.quorate.load.internal.verdict.LoadVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Judges one load, and stops it as soon as its verdict is clear: when the interval around the share of misses excludes what an objective
 * allows, or when more work has piled up than can be answered in time.
 *
 * <p>A load cannot pass before half of its time, nor while its backlog grows, because a slowly growing queue affects response times late.
 *
 * <p><b>Threads.</b> One. <b>Guarantee.</b> One look errs with a probability of 0.001, if the load is as it will be.
 */
final class ProbeJudge implements EarlyStop {

    /** High, because a probe is judged every second, and each time may err. */
    private static final double CONFIDENCE = 0.999;

    /** By degrees of freedom, less 1. */
    private static final double[] QUANTILES = IntStream.rangeClosed(1, StudentT.MANY)
            .mapToDouble(degrees -> StudentT.twoSided(CONFIDENCE, degrees))
            .toArray();

    private static final int MIN_BATCHES_TO_FAIL = 3;
    private static final int MIN_BATCHES_TO_PASS = 5;
    private static final double MAX_QUEUED_S = 2;
    private static final double MIN_QUEUED = 10;
    private static final double GROWTH = 2;
    private static final int UNREMARKABLE_BACKLOG = 5;
    private static final double NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<Objective> objectives;
    private final List<EffectiveSize> sizes = new ArrayList<>();
    private final long[] lastMisses;
    private final long[] lastTotals;
    private final List<Long> backlogs = new ArrayList<>();
    private final int minToPass;
    private final double maxBacklog;
    private Probe.Early early = Probe.Early.NO;
    private boolean passedEarly;

    /**
     * Before a load.
     *
     * @param rate operations per second
     * @param seconds how long it will be if it is not stopped
     * @param mayPassEarly whether to stop it when it is clear that it passes
     */
    ProbeJudge(final List<Objective> objectives, final double rate, final double seconds, final boolean mayPassEarly) {
        this.objectives = objectives;
        this.lastMisses = new long[objectives.size()];
        this.lastTotals = new long[objectives.size()];
        this.minToPass = mayPassEarly ? Math.max(MIN_BATCHES_TO_PASS, (int) Math.ceil(seconds / 2)) : Integer.MAX_VALUE;
        long longestNs = 0;
        for (final Objective objective : objectives) {
            sizes.add(new EffectiveSize());
            longestNs = Math.max(longestNs, objective.limitNs());
        }
        // Slow operations are in flight for long, which is not a queue.
        this.maxBacklog = Math.max(MIN_QUEUED, rate * (MAX_QUEUED_S + longestNs / NS_PER_SECOND));
    }

    @Override
    public boolean onSecond(final Observed soFar, final long backlog) {
        backlogs.add(backlog);
        boolean allPass = true;
        boolean anyFails = false;
        for (int i = 0; i < objectives.size(); i++) {
            final Objective objective = objectives.get(i);
            if (objective.isProportion()) {
                final long misses = objective.misses(soFar);
                final long total = objective.total(soFar);
                sizes.get(i).add(misses - lastMisses[i], total - lastTotals[i]);
                lastMisses[i] = misses;
                lastTotals[i] = total;
                anyFails |= isClearlyMissed(objective, sizes.get(i));
                allPass &= isClearlyMet(objective, sizes.get(i));
            } else {
                allPass &= objective.judge(soFar).passed();
            }
        }
        if (backlog > maxBacklog) {
            early = Probe.Early.QUEUE;
        } else if (anyFails) {
            early = Probe.Early.DECIDED;
        } else if (allPass && backlogs.size() >= minToPass && !backlogGrows()) {
            early = Probe.Early.DECIDED;
            passedEarly = true;
        }
        return early != Probe.Early.NO;
    }

    private static boolean isClearlyMissed(final Objective objective, final EffectiveSize size) {
        if (objective.allowedShare() == 0) {
            return size.misses() > 0;
        }
        return size.batches() >= MIN_BATCHES_TO_FAIL && interval(size).isAbove(objective.allowedShare());
    }

    private boolean isClearlyMet(final Objective objective, final EffectiveSize size) {
        return size.batches() >= minToPass && interval(size).isBelow(objective.allowedShare());
    }

    private static WilsonInterval interval(final EffectiveSize size) {
        return WilsonInterval.of(size.share(), size.size(), QUANTILES[Math.min(size.batches() - 1, StudentT.MANY) - 1]);
    }

    private boolean backlogGrows() {
        final int half = backlogs.size() / 2;
        long first = 0;
        long second = 0;
        for (int i = 0; i < half; i++) {
            first += backlogs.get(i);
            second += backlogs.get(backlogs.size() - 1 - i);
        }
        return second > GROWTH * first + (double) UNREMARKABLE_BACKLOG * half;
    }

    /** Returns the result of a finished load. */
    Probe conclude(final Probe.Kind kind, final double rate, final ProbeResult result) {
        return conclude(kind, rate, result, objectives);
    }

    /** Returns the result of a finished load, judged by other objectives than those that could stop it. */
    Probe conclude(
            final Probe.Kind kind, final double rate, final ProbeResult result, final List<Objective> heldAgainst) {
        final List<ObjectiveResult> results = heldAgainst.stream()
                .map(objective -> objective.judge(result.observed()))
                .toList();
        final LoadVerdict found = LoadVerdict.CLEAN.withOperations(
                ResponseTimes.unanswered(result.observed(), null), ObjectiveResult.met(results));
        final boolean passed = early == Probe.Early.NO ? found.passes() : passedEarly;
        // What passes in spite of the generator's lateness passes. Late starts may cause long times and queues, but no
        // errors.
        final boolean mayBeLate = early == Probe.Early.QUEUE
                ? result.stalls().maxNs() > MAX_QUEUED_S / 2 * NS_PER_SECOND
                : results.stream().anyMatch(one -> !one.passed())
                        && results.stream().allMatch(one -> one.passed() || explains(result, one.objective()));
        final String invalid = result.invalid() == null && !passed && mayBeLate ? result.doubt() : result.invalid();
        final Probe.Verdict verdict =
                invalid != null ? Probe.Verdict.INVALID : passed ? Probe.Verdict.PASS : Probe.Verdict.FAIL;
        return new Probe(
                kind,
                rate,
                0,
                result.observed(),
                results,
                verdict,
                early,
                invalid,
                result.timesHoldUpTo(),
                result.clients());
    }

    /** Whether the load might have met an objective without the generator's stalls. */
    private static boolean explains(final ProbeResult result, final Objective missed) {
        final Observed observed = result.observed();
        final double quantile = 1 - missed.allowedShare();
        return switch (missed.kind()) {
            case TIME ->
                ResponseTimes.percentile(observed, missed.type(), 100 * quantile)
                                - result.stalls().explainNs(quantile)
                        <= missed.limitNs();
            case THROUGHPUT ->
                ResponseTimes.throughput(observed, missed.type())
                        > missed.perSecond() * (1 - result.stalls().maxNs() / NS_PER_SECOND / observed.seconds());
            case ERRORS -> false;
        };
    }
}
