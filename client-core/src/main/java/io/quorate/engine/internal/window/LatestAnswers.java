package io.quorate.engine.internal.window;

/**
 * What the latest answers tell of the nodes. An answer is <i>slow</i> if its round trips have waited in queues for over a quarter of the
 * timeout, and otherwise <i>timely</i>.
 *
 * <p><b>Threads.</b> Under the lock of its {@link AdaptiveLimit}. Any thread reads the volatile fields.
 */
final class LatestAnswers {
    /** The queues at the start of an overload take so many timeouts to drain. */
    static final int DRAINING_TIMEOUTS = 3;

    private final Scale scale;

    /** 0 before the first answer. */
    private volatile long rttNs;

    private volatile long durationNs;
    private volatile long lateNs;
    /** See {@link #lastingDurationNs}. */
    private volatile long lastingDurationNs;
    /** 0 before the first answer, and after {@link #forgetQuickest}. */
    private volatile long quickestRttNs;

    private double servedRate;
    private long answeredNs;
    private long timelyNs;
    /** The last answer that took at most a quarter of the timeout, distance included, or that ended a silence as long. */
    private long shortNs;

    private long promptSentNs;
    /** The first of the slow answers since the last timely one, or the slowest of its burst; 0 if there is none. */
    private long firstSlowRttNs;

    private long firstSlowNs;
    private long firstSlowSentNs;

    /** The round trip at the last step of the delay, and the number of upward steps since the last answer without a queue. */
    private long stepRttNs;

    private long stepCount;

    /** Whether the latest answer was a slow one to a phase that may not have been the last. */
    private boolean wasPhaseSlow;

    LatestAnswers(final Scale scale, final long nowNs) {
        this.scale = scale;
        this.lateNs = nowNs - DRAINING_TIMEOUTS * scale.timeoutNs();
        this.answeredNs = nowNs;
        this.timelyNs = nowNs;
        this.shortNs = nowNs;
        this.promptSentNs = nowNs;
    }

    void add(final Flight flight, final long distanceNs, final long nowNs) {
        wasPhaseSlow = false;
        rttNs = flight.rttNs(nowNs);
        durationNs = flight.durationNs(nowNs);
        if (durationNs <= scale.timeoutNs() / 4 || silenceNs(nowNs) > scale.timeoutNs() / 4) {
            shortNs = nowNs;
        }
        lastingDurationNs = nowNs - shortNs > scale.timeoutNs() / 2 ? durationNs : 0;
        answeredNs = nowNs;
        if (quickestRttNs == 0 || rttNs < quickestRttNs) {
            quickestRttNs = rttNs;
        }
        servedRate = (double) flight.inFlight() / durationNs;
        if (rttNs > scale.promptNs()) {
            lateNs = nowNs;
        }
        if (rttNs - distanceNs <= scale.promptNs()) {
            promptSentNs = flight.sentNs();
        }
        if (!isSlow(flight, distanceNs, nowNs)) {
            timelyNs = nowNs;
            firstSlowRttNs = 0;
        } else if (firstSlowRttNs == 0) {
            firstSlowRttNs = rttNs;
            firstSlowNs = nowNs;
            firstSlowSentNs = flight.sentNs();
        } else if (isOfFirstSlowBurst(flight)) {
            // The answers of one burst come ever later too. Only what was sent after it can show a growing queue.
            firstSlowRttNs = Math.max(firstSlowRttNs, rttNs);
        }
        countSteps(distanceNs);
    }

    private boolean isOfFirstSlowBurst(final Flight flight) {
        return flight.sentNs() - firstSlowSentNs < scale.atOnceNs();
    }

    private void countSteps(final long distanceNs) {
        // A step must exceed the jitter of a long route. It is smaller for an operation with several round trips, since
        // their delays add up.
        final long stepNs = (long) (scale.promptNs() / roundTrips());
        if (rttNs - distanceNs <= stepNs) {
            stepCount = 0;
        } else if (rttNs > stepRttNs + stepNs) {
            stepCount++;
        } else if (rttNs > stepRttNs - stepRttNs / 3) {
            // If a small dip lowered the step, every upswing of the jitter would count as a further one.
            return;
        }
        stepRttNs = rttNs;
    }

    /** If the queues grow fast, only the first phases of operations are answered, and no operation ends with a slow answer. */
    void addPhase(final Flight flight, final long distanceNs, final long nowNs) {
        wasPhaseSlow = isSlow(flight, distanceNs, nowNs);
    }

    private boolean isSlow(final Flight flight, final long distanceNs, final long nowNs) {
        return (flight.rttNs(nowNs) - distanceNs) * flight.roundTrips(nowNs) > scale.timeoutNs() / 4.0;
    }

    /** The latest duration, as a multiple of its slowest round trip. */
    double roundTrips() {
        return rttNs == 0 ? 1 : (double) durationNs / rttNs;
    }

    long rttNs() {
        return rttNs;
    }

    /** The links may have become slower, so the answers so far say nothing about them. */
    void forgetQuickest() {
        quickestRttNs = 0;
    }

    long quickestRttNs() {
        return quickestRttNs;
    }

    long durationNs() {
        return durationNs;
    }

    /**
     * The latest duration, if for half a timeout all operations have taken over a quarter of it; otherwise 0. After a pause, only the first
     * answers take so long.
     */
    long lastingDurationNs() {
        return lastingDurationNs;
    }

    /** In operations per nanosecond, by Little's law. */
    double servedRate() {
        return servedRate;
    }

    long silenceNs(final long nowNs) {
        return nowNs - answeredNs;
    }

    boolean wasOneLateWithin(final int timeouts, final long nowNs) {
        return nowNs - lateNs < timeouts * scale.timeoutNs();
    }

    /** If so, only some of the nodes are slow. */
    boolean areSomeTimely(final long nowNs) {
        return nowNs - timelyNs < scale.timeoutNs() / 2;
    }

    /** Whether a later operation was answered promptly. So the two have not waited in the same queues. */
    boolean haveOvertaken(final Flight flight) {
        return promptSentNs - flight.sentNs() > 0;
    }

    /** Whether the answers have stopped without becoming slow first, as in an outage. */
    boolean haveStopped(final long nowNs) {
        return silenceNs(nowNs) > scale.timeoutNs() / 2 && firstSlowRttNs == 0 && !wasPhaseSlow;
    }

    /** A longer route takes two steps, since the operations in flight only return on it. A growing queue takes further ones. */
    private boolean hasRisenInSteps() {
        return firstSlowRttNs != 0 && stepCount > 2;
    }

    /** A growing queue makes slow answers slower. After a pause they get quicker, and distance keeps them level. */
    boolean keepSlowing() {
        return hasRisenInSteps() && rttNs > firstSlowRttNs + firstSlowRttNs / 2;
    }

    /**
     * Whether a growing queue has made an operation of several round trips take two thirds of the timeout. Such operations time out before a
     * single round trip has risen far.
     */
    boolean approachTimeout(final Flight flight) {
        return hasRisenInSteps()
                && roundTrips() > 1
                && durationNs > 2 * scale.timeoutNs() / 3
                && !isOfFirstSlowBurst(flight);
    }

    /** Whether they have been slow for half a timeout, and are now somewhat slower than at first. */
    boolean staySlow(final long nowNs) {
        return hasRisenInSteps()
                && rttNs > firstSlowRttNs + firstSlowRttNs / 5
                && nowNs - firstSlowNs > scale.timeoutNs() / 2;
    }
}
