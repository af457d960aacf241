package io.quorate.engine.internal.window;

/** How long an answer takes without a queue. It falls at once, and rises only to a delay that stays level. One thread at a time changes it. */
final class BaselineRtt {
    private final long toleranceNs;
    private final long highestObservedNs;
    private final long periodNs;
    private volatile long rttNs;

    private boolean hasPeriod;
    private long periodBeganNs;
    private long lowestInPeriodNs;
    private long highestInPeriodNs;

    /** A queue that grows slowly looks level too, so {@link #observe} believes no more than {@code highestObservedNs}. */
    BaselineRtt(final long toleranceNs, final long highestObservedNs, final long periodNs) {
        this.toleranceNs = toleranceNs;
        this.highestObservedNs = highestObservedNs;
        this.periodNs = periodNs;
    }

    long ns() {
        return rttNs;
    }

    boolean isPrompt(final long delayNs) {
        return delayNs <= rttNs + toleranceNs;
    }

    void lowerTo(final long delayNs) {
        if (delayNs < rttNs) {
            set(delayNs);
        }
    }

    void set(final long delayNs) {
        rttNs = delayNs;
    }

    void observe(final long delayNs, final long nowNs) {
        lowestInPeriodNs = Math.min(lowestInPeriodNs, delayNs);
        highestInPeriodNs = Math.max(highestInPeriodNs, delayNs);
        if (hasPeriod && nowNs - periodBeganNs < periodNs) {
            return;
        }
        if (hasPeriod && highestInPeriodNs <= lowestInPeriodNs + toleranceNs) {
            set(Math.max(rttNs, Math.min(lowestInPeriodNs, highestObservedNs)));
        }
        hasPeriod = true;
        periodBeganNs = nowNs;
        lowestInPeriodNs = delayNs;
        highestInPeriodNs = delayNs;
    }
}
