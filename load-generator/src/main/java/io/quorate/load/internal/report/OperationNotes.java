package io.quorate.load.internal.report;

import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.record.Hits;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.record.Times;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** What the counts and times of a load do not show by themselves. */
public final class OperationNotes {
    private static final int MAX_EXAMPLE_CHARS = 400;
    private static final double PERCENT = 100;
    private static final long BLOCKED_AT_LEAST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The cap is mentioned if it blocked at least this fraction of the measured time. */
    private static final int BLOCKED_AT_LEAST_SHARE = 100;

    private OperationNotes() {}

    /** {@return the remarks on a load's operations} Only a target that {@code keepsValues} is expected to find any. */
    public static List<Remark> of(final RunSummary summary, final RunRecorder recorder, final boolean keepsValues) {
        final List<Remark> remarks = new ArrayList<>();
        for (final OperationSummary operation : summary.operations()) {
            final boolean isGet = keepsValues && operation.type() == OperationType.GET;
            remarks.addAll(kindOfAbsence(isGet && operation.absent() >= operation.succeeded())
                    .ofEach(absent(operation)));
            remarks.addAll(RemarkKind.FAILED_OPERATIONS.ofEach(failures(operation)));
        }
        final Hits keys = recorder.multiGetKeys();
        if (keepsValues && keys.hits() < keys.tries()) {
            remarks.add(kindOfAbsence(keys.hits() == 0)
                    .format("mget: %,d of %,d keys found nothing", keys.tries() - keys.hits(), keys.tries()));
        }
        final Hits locks = recorder.locks();
        if (locks.tries() > 0) {
            remarks.add((2 * locks.hits() < locks.tries() ? RemarkKind.LOCKS_REFUSED : RemarkKind.LOCKS_WON)
                    .format(
                            "lock: %,d won (%,.1f/s) of %,d tried (%,.1f/s); %.1f%% were refused, and count as successes",
                            locks.hits(),
                            summary.perSecond(locks.hits()),
                            locks.tries(),
                            summary.perSecond(locks.tries()),
                            PERCENT * (locks.tries() - locks.hits()) / locks.tries()));
        }
        remarks.addAll(RemarkKind.IN_FLIGHT_CAP.ofEach(cap(summary)));
        return remarks;
    }

    private static RemarkKind kindOfAbsence(final boolean isComplete) {
        return isComplete ? RemarkKind.NO_VALUES : RemarkKind.ABSENT_VALUES;
    }

    static List<String> absent(final OperationSummary operation) {
        return operation.absent() == 0
                ? List.of()
                : List.of(String.format(
                        Locale.ROOT, "%s: %,d found nothing", operation.type().label(), operation.absent()));
    }

    static List<String> cap(final RunSummary summary) {
        return isBlocked(summary.result())
                ? List.of(String.format(
                        Locale.ROOT,
                        "the in-flight cap (%,d) was full for %s. Operations that were due had to wait, which counts in their response"
                                + " times: the target is at its limit, or the cap is too low",
                        summary.plan().maxInFlight(),
                        Times.seconds(summary.result().blockedNs())))
                : List.of();
    }

    static List<String> failures(final OperationSummary operation) {
        final String name = operation.type().label();
        final List<String> lines = new ArrayList<>();
        for (final OperationSummary.Failure failure : operation.failures()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%s failed: %,d %s, response p50 %s max %s ms%s",
                    name,
                    failure.count(),
                    failure.outcome().label(),
                    Times.ms(failure.response().getValueAtPercentile(SummaryTable.PERCENTILES[0])),
                    Times.ms(failure.response().getMaxValue()),
                    example(failure)));
        }
        if (operation.unfinished() > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%s %s: %,d were sent but did not finish; the table includes their times so far",
                    name,
                    Outcome.UNFINISHED.label(),
                    operation.unfinished()));
        }
        if (operation.unsent() > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%s %s: %,d were due but never sent; the table includes their times so far",
                    name,
                    Outcome.UNSENT.label(),
                    operation.unsent()));
        }
        return lines;
    }

    private static String example(final OperationSummary.Failure failure) {
        final String example = failure.example();
        if (example == null) {
            return "";
        }
        final boolean isLong = example.length() > MAX_EXAMPLE_CHARS;
        return "; the first: " + (isLong ? example.substring(0, MAX_EXAMPLE_CHARS) + "..." : example);
    }

    /** Whether the cap held back so much that it shows: a moment at the start of a burst does not. */
    private static boolean isBlocked(final LoadResult result) {
        return result.blockedNs() > Math.max(BLOCKED_AT_LEAST_NS, result.measuredNs() / BLOCKED_AT_LEAST_SHARE);
    }
}
