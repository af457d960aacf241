package io.quorate.engine.internal.window;

/**
 * Tells a growing queue from other delays, by a series of answers. A queue raises the delay step by step. A pause raises it once, and then
 * it falls. Distance keeps it level, however much is sent. Not thread-safe.
 */
final class DelayTrend {
    private static final int RISING_STEPS = 3;
    private static final int LEVEL_LOAD_FACTOR = 3;

    /** Operations within this share of a step were sent together. */
    private static final int TOGETHER_SHARE = 64;

    enum Finding {
        NOTHING,
        RISING,
        /** The delay is far below the highest of late. */
        DIP,
        LEVEL
    }

    private final long stepNs;
    private long stepDelayNs;
    private long highNs;
    private int steps;

    // The first of the answers that have all had about the same delay.
    private long levelDelayNs;
    private long levelSentNs;
    private int levelInFlight = Integer.MAX_VALUE;

    DelayTrend(final long stepNs) {
        this.stepNs = stepNs;
    }

    Finding add(final Flight flight, final long delayNs) {
        final boolean isLevel = addToLevel(flight, delayNs);
        if (addToSteps(delayNs, flight.sentNs() + delayNs)) {
            return Finding.RISING;
        }
        if (isLevel) {
            return Finding.LEVEL;
        }
        return isHigh(delayNs) ? Finding.NOTHING : Finding.DIP;
    }

    private boolean isHigh(final long delayNs) {
        return delayNs >= stepDelayNs - stepDelayNs / 3;
    }

    /** It follows the slowest answers, since a busy node serves its connections in turn, and so some requests at once. */
    private boolean addToSteps(final long delayNs, final long nowNs) {
        final boolean isHigh = isHigh(delayNs);
        if (!isHigh && nowNs - highNs > 2 * stepDelayNs) {
            stepDelayNs = delayNs;
            steps = 0;
        }
        highNs = isHigh ? nowNs : highNs;
        if (delayNs < stepDelayNs + stepNs) {
            return false;
        }
        stepDelayNs = delayNs;
        return ++steps >= RISING_STEPS;
    }

    private boolean addToLevel(final Flight flight, final long delayNs) {
        // An earlier phase goes unreported if it was much quicker.
        final boolean isUneven = flight.hasEarlierPhase() || Math.abs(delayNs - levelDelayNs) > stepNs / 2;
        if (isUneven || flight.inFlight() <= levelInFlight) {
            levelDelayNs = delayNs;
            levelSentNs = flight.sentNs();
            levelInFlight = flight.inFlight();
            return false;
        }
        if (flight.sentNs() - levelSentNs < stepNs / TOGETHER_SHARE) {
            // The keys of one batch are one load, not a rising one.
            levelInFlight = flight.inFlight();
        }
        return flight.inFlight() > LEVEL_LOAD_FACTOR * levelInFlight && flight.sentNs() - levelSentNs >= stepNs / 2;
    }
}
