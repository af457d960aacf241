package io.quorate.engine.internal.window;

/**
 * How long a round trip takes without a queue. It falls at once, and rises only on evidence of distance.
 *
 * <p><b>Threads.</b> Changed under the lock of its {@link AdaptiveLimit}. Any thread reads it.
 */
final class BaselineRtt {
    private final Scale scale;
    private volatile long lowestNs;
    private volatile long usualNs;

    /** That of the client's small values, unless this is one. */
    private BaselineRtt ofSmallValues = this;

    private long periodBeganNs;
    private long periodLowestNs;
    private long periodSumNs;
    private int periodCount;
    private long lastPeriodMeanNs;

    BaselineRtt(final Scale scale) {
        this.scale = scale;
    }

    /** Comes before the client is shared. */
    void takeDistanceFrom(final BaselineRtt small) {
        ofSmallValues = small;
    }

    /** The part of {@link #lowestNs} that is surely not the time of a large value on a link. More operations do not lengthen it. */
    long distanceNs() {
        return Math.min(lowestNs, ofSmallValues.lowestNs);
    }

    /** The round trip without its jitter. */
    long lowestNs() {
        return lowestNs;
    }

    /** The round trip with its usual jitter. */
    long usualNs() {
        return usualNs;
    }

    boolean isPrompt(final long rttNs) {
        return rttNs <= usualNs + scale.promptNs();
    }

    void lowerTo(final long rttNs) {
        if (rttNs < lowestNs) {
            // Only the jitter stays. Otherwise a queue that drains slowly would remain in the usual round trip.
            usualNs = scale.areAlike(rttNs, lowestNs) ? usualNs - (lowestNs - rttNs) : rttNs;
            lowestNs = rttNs;
        }
    }

    /** Takes a round trip that is known to contain no queue of this client. */
    void raiseTo(final long rttNs) {
        lowestNs = Math.max(lowestNs, Math.min(rttNs, scale.horizonNs()));
        usualNs = Math.max(usualNs, lowestNs);
    }

    /** Takes a round trip while no limit holds calls back. A queue would then grow or drain, so two level periods show distance. */
    void observe(final long rttNs, final long nowNs) {
        if (periodCount > 0 && nowNs - periodBeganNs >= scale.horizonNs()) {
            endPeriod(periodSumNs / periodCount);
        }
        if (periodCount++ == 0) {
            periodBeganNs = nowNs;
            periodLowestNs = rttNs;
            periodSumNs = 0;
        }
        periodLowestNs = Math.min(periodLowestNs, rttNs);
        periodSumNs += rttNs;
    }

    /** The answers of a period with a timeout look level only because the slower ones are missing. */
    void onTimeout() {
        periodCount = 0;
        lastPeriodMeanNs = 0;
    }

    private void endPeriod(final long meanNs) {
        if (meanNs <= lastPeriodMeanNs + scale.promptNs() / 2 && scale.areAlike(meanNs, lastPeriodMeanNs)) {
            usualNs = meanNs;
            raiseTo(periodLowestNs);
        }
        lastPeriodMeanNs = meanNs;
        periodCount = 0;
    }
}
