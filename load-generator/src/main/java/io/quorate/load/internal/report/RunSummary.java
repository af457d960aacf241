package io.quorate.load.internal.report;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.health.HealthJudge;
import io.quorate.load.internal.health.HealthSummary;
import io.quorate.load.internal.record.Histograms;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The results of a run.
 *
 * @param plan the load that was asked for
 * @param operations what came of the operations, by type, types of the mix only
 * @param health how the generator fared, null if nobody looked
 * @param verdict whether the numbers can be trusted
 */
public record RunSummary(
        LoadPlan plan,
        LoadResult result,
        List<OperationSummary> operations,
        @Nullable HealthSummary health,
        Verdict verdict) {

    private static final double NS_PER_S = 1e9;

    /**
     * Sums up a run whose last interval has ended.
     *
     * @param plan the load that was asked for
     * @param health how the generator fared, null if nobody looked
     */
    public static RunSummary of(
            final LoadPlan plan,
            final LoadResult result,
            final RunRecorder recorder,
            final @Nullable HealthSummary health) {
        final List<OperationSummary> operations = new ArrayList<>();
        final Histogram response = Histograms.empty();
        for (final OperationType type : plan.workload().mix().included()) {
            final OperationSummary summary = OperationSummary.of(recorder, type);
            operations.add(summary);
            response.add(summary.response());
        }
        return new RunSummary(plan, result, List.copyOf(operations), health, Verdict.of(result, response, health));
    }

    /** {@return the measured duration, in seconds} */
    public double seconds() {
        return result.measuredNs() / NS_PER_S;
    }

    /** {@return the number of successful operations} */
    public long succeeded() {
        return operations.stream().mapToLong(OperationSummary::succeeded).sum();
    }

    /** {@return the number of failed operations} */
    public long failed() {
        return operations.stream().mapToLong(OperationSummary::failed).sum();
    }

    /** {@return the number of operations that were sent, without those that the target's client has failed without sending them} */
    public long sent() {
        return result.sent()
                - operations.stream()
                        .flatMap(operation -> operation.failures().stream())
                        .filter(failure -> failure.outcome() == Outcome.NOT_SENT)
                        .mapToLong(OperationSummary.Failure::count)
                        .sum();
    }

    /** {@return the requested rate per second; with steps, that at the end of the load; NaN for a closed loop} */
    public double askedPerSecond() {
        return plan.closed() ? Double.NaN : plan.schedule().ratePerSecondBefore(plan.warmupNs() + result.measuredNs());
    }

    /** {@return the number of operations that were sent and did not end} */
    public long unfinished() {
        return operations.stream().mapToLong(OperationSummary::unfinished).sum();
    }

    /** {@return the number of operations that were due and never sent} */
    public long unsent() {
        return operations.stream().mapToLong(OperationSummary::unsent).sum();
    }

    /**
     * Rate of a number of operations over the measured load.
     *
     * @return per second, NaN if nothing was measured
     */
    public double perSecond(final long count) {
        return perSecond(count, result.measuredNs());
    }

    /**
     * Rate of a number of operations.
     *
     * @return per second, NaN if nothing was measured
     */
    public static double perSecond(final long count, final long measuredNs) {
        return measuredNs == 0 ? Double.NaN : count * NS_PER_S / measuredNs;
    }

    /** {@return for a suspect run whose stalls spoil only the tail, the percentile up to which its times hold} */
    public OptionalInt timesHoldUpTo() {
        return health == null || verdict.status() != Verdict.Status.SUSPECT
                ? OptionalInt.empty()
                : HealthJudge.timesHoldUpTo(
                        result.lateness(),
                        health,
                        operations.stream().map(OperationSummary::response).toList());
    }

    /** {@return what the counts and times of the load show, before any check} */
    public LoadVerdict judgedBy(final List<ObjectiveResult> objectives) {
        final boolean isSound = verdict.status() == Verdict.Status.VALID || verdict.status() == Verdict.Status.NONE;
        return LoadVerdict.CLEAN
                .withOperations(failed() + unfinished() + unsent(), ObjectiveResult.met(objectives))
                .with(Trouble.INVALID_TIMES, verdict.status() == Verdict.Status.INVALID)
                .with(Trouble.INTERRUPTED, result.interrupted())
                .with(Trouble.ABORTED, result.aborted())
                .holdingUpTo(isSound ? LoadVerdict.ALL_TIMES : timesHoldUpTo().orElse(0));
    }

    /** {@return the number of operations that were never sent, or did not end} */
    public long unanswered() {
        return result.offered() - result.sent() + unfinished();
    }
}
