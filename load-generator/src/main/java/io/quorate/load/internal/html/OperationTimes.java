package io.quorate.load.internal.html;

import io.quorate.load.internal.record.Histograms;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.target.Outcome;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The times of one operation type, as in the printed summary. Unfinished operations count with their elapsed time, and
 * failures are kept apart.
 *
 * @param type the name of the operation type
 * @param response response times of successful, unfinished and unsent operations
 * @param service service times of successful and unfinished operations
 * @param shortestOpenNs the shortest response time of an unfinished or unsent operation, or {@link Long#MAX_VALUE} if
 *     there is none
 * @param shortestOpenServiceNs the shortest service time of an unfinished operation, or {@link Long#MAX_VALUE} if there
 *     is none
 * @param unfinished how many were sent and did not finish
 * @param unsent how many were due and never sent
 * @param failures response times of failed operations, by cause
 */
record OperationTimes(
        String type,
        Histogram response,
        Histogram service,
        long shortestOpenNs,
        long shortestOpenServiceNs,
        long succeeded,
        long unfinished,
        long unsent,
        Map<String, Histogram> failures) {

    static final String RESPONSE = "rt.";
    static final String SERVICE = "st.";

    static OperationTimes of(final RecordedRun run, final String type) {
        final Histogram ok = run.total(RESPONSE + type + "." + Outcome.OK.label());
        final Histogram unfinished = run.total(RESPONSE + type + "." + Outcome.UNFINISHED.label());
        final Histogram unsent = run.total(RESPONSE + type + "." + Outcome.UNSENT.label());
        final Histogram unfinishedService = run.total(SERVICE + type + "." + Outcome.UNFINISHED.label());
        final Map<String, Histogram> failures = new TreeMap<>();
        for (final String tag : run.tags()) {
            final TagName name = TagName.of(tag);
            if (name != null && name.isResponse() && name.type().equals(type) && name.isFailure()) {
                failures.put(name.outcome(), run.total(tag));
            }
        }
        return new OperationTimes(
                type,
                sum(ok, unfinished, unsent),
                sum(run.total(SERVICE + type + "." + Outcome.OK.label()), unfinishedService),
                Math.min(shortest(unfinished), shortest(unsent)),
                shortest(unfinishedService),
                ok.getTotalCount(),
                unfinished.getTotalCount(),
                unsent.getTotalCount(),
                failures);
    }

    private static Histogram sum(final Histogram... parts) {
        final Histogram sum = Histograms.empty();
        for (final Histogram part : parts) {
            sum.add(part);
        }
        return sum;
    }

    private static long shortest(final Histogram times) {
        return times.getTotalCount() == 0 ? Long.MAX_VALUE : times.getMinValue();
    }
}
