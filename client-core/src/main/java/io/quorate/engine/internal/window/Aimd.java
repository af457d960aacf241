package io.quorate.engine.internal.window;

import org.jspecify.annotations.Nullable;

/**
 * The limit during one overload. It keeps the round trip below a goal, like TCP: it halves once per round while answers are late, and
 * rises slowly otherwise. Clients that share nodes see the same delay, so their limits converge. Cuts that prove {@linkplain FutileCuts
 * futile} are undone.
 *
 * <p><b>Threads.</b> Under the lock of its {@link AdaptiveLimit}.
 */
final class Aimd {
    /** A round adds this times the square root of the limit, so that small limits catch up, and large ones move. */
    private static final double STEP = 0.5;

    /** The means lean to slow answers, since in a large cluster only the keys of the busiest nodes have those. */
    private static final double RISE = 0.5;

    private static final double FASTEST_FALL = 0.25;

    /**
     * How an overload began.
     *
     * @param rate the operations per nanosecond that the nodes have served before it
     * @param rttNs the longest delay so far
     * @param isOfAnswer whether an answer has measured that delay, and not a timeout or a failure
     * @param answerRttNs the delay of the last answer
     * @param roundTrips how many round trips the operation of that answer took
     */
    record Onset(int inFlight, double rate, long rttNs, boolean isOfAnswer, long answerRttNs, double roundTrips) {
        /** Whether answers have become slow, and an operation needs only one round trip. */
        boolean isRiseOfPlainCalls() {
            return isOfAnswer && roundTrips == 1;
        }
    }

    /** The limit and the baseline RTT before cuts were undone, and the baseline RTT after that. */
    private record Undo(double limit, long baselineNs, long raisedNs) {}

    private final Scale scale;
    private final SizeClass size;
    private final BaselineRtt baseline;
    private final FutileCuts futileCuts;
    private final long beganNs;
    /** The delay of a queue that the waiters need not allow for, because the first cut drains it before they are sent; otherwise 0. */
    private final long firstQueueNs;

    private double limit;
    private double meanRttNs;
    private double meanDurationNs;
    private double meanRoundTrips = 1;
    private double formerRate;
    private long cutNs;
    /** By then the queue that caused the last cut is gone, and the other clients have cut too. */
    private long drainedNs;

    private long lateNs;
    /** A delay that cuts did not lower, although some answers are quicker. Each later cut halves it. */
    private long toleratedNs;

    /** A delay that the client's large values cause. */
    private long ofLargeValuesNs;

    private @Nullable Undo undo;

    Aimd(final Scale scale, final SizeClass size, final BaselineRtt baseline, final Onset onset, final long nowNs) {
        this.scale = scale;
        this.baseline = baseline;
        this.futileCuts = new FutileCuts(scale, onset.inFlight(), onset.answerRttNs(), nowNs);
        this.size = size;
        this.beganNs = nowNs;
        this.lateNs = nowNs;
        this.formerRate = 2 * onset.rate();
        // Only this cut follows the delay. If later ones did, a client that meets the rest of this queue would fall far
        // behind the others.
        this.limit = onset.inFlight() * Math.min(1, (double) goalNs() / onset.rttNs());
        this.meanRttNs = (double) baseline.usualNs();
        // With several round trips or with large values, too low a guess would leave many calls in doubt.
        this.firstQueueNs = size == SizeClass.SMALL && onset.isRiseOfPlainCalls() ? onset.rttNs() : 0;
        this.meanDurationNs = (double) (firstQueueNs > 0 ? Math.min(firstQueueNs, goalNs()) : onset.rttNs());
        cut(onset.rttNs(), nowNs);
    }

    int limit() {
        return (int) limit;
    }

    /** With less time left, an operation might end in doubt. One step of a small limit changes its wait in the queues much. */
    long neededNs() {
        final double distanceNs = Math.min(meanDurationNs, baseline.distanceNs() * meanRoundTrips);
        return (long)
                (distanceNs + 2 * Math.max(0.75 * scale.queueNs(), (meanDurationNs - distanceNs) * (1 + 2 / limit)));
    }

    /** Lets the delay that the client's large values cause count as part of the baseline RTT. */
    void tolerate(final long delayNs) {
        // All phases of an operation must still fit into its timeout.
        ofLargeValuesNs = Math.min(delayNs, (long) (scale.horizonNs() / meanRoundTrips) - scale.queueNs());
    }

    /** Whether the nodes' queues are nearly empty. */
    boolean isIdle() {
        return isIdle(meanRttNs);
    }

    /** Makes space beside operations that do not end. */
    void raiseTo(final int lowest) {
        limit = Math.max(limit, lowest);
    }

    /** Takes the end of a phase that may not be the last. */
    void onPhaseEnd(final Flight flight, final long nowNs) {
        if (flight.sentNs() - beganNs >= 0) {
            undoesCuts(true, flight.rttNs(nowNs) > goalNs(), flight, nowNs);
        }
    }

    void onEnd(final boolean isAnswered, final Flight flight, final long nowNs) {
        if (flight.sentNs() - beganNs < 0) {
            return;
        }
        final long rttNs = flight.rttNs(nowNs);
        final long durationNs = flight.durationNs(nowNs);
        final boolean isLate =
                rttNs > goalNs() || (!isAnswered && durationNs > scale.horizonNs() && !isIdle((double) rttNs));
        if (!isAnswered && !isLate) {
            // It began with too little time, so it shows only that operations need longer.
            meanDurationNs = Math.max(meanDurationNs, (double) durationNs);
            return;
        }
        meanRoundTrips += (flight.roundTrips(nowNs) - meanRoundTrips) * FASTEST_FALL;
        meanRttNs = nextMean(meanRttNs, (double) rttNs, flight.weight());
        meanDurationNs = nextMean(meanDurationNs, (double) durationNs, flight.weight());
        if (undoesCuts(isAnswered, isLate, flight, nowNs)) {
            return;
        }
        lateNs = isLate ? nowNs : lateNs;
        // What was sent before the last cut says nothing of its effect.
        if (flight.sentNs() - cutNs < 0) {
            return;
        }
        if (isLate && flight.sentNs() - drainedNs >= 0) {
            cut(Math.max((long) meanRttNs, goalNs()), nowNs);
        } else if (nowNs - lateNs > scale.queueNs() / 2 && isInUse(flight)) {
            raise(flight.weight(), Math.max(meanRttNs, (double) rttNs), nowNs);
        }
        // A distant client has few rounds in a timeout, too few to double its way back. The first try leaves space for
        // bursts, and each further one takes half as much. A single quick answer may only have found a gap in the
        // queue.
        final double onRoute = formerRate * baseline.distanceNs() * meanRoundTrips;
        if (isIdle(Math.max(meanRttNs, (double) rttNs)) && limit < onRoute) {
            limit = onRoute;
            formerRate /= 2;
            // If the nodes are still slow, this try brings that queue back.
            meanDurationNs = Math.max(meanDurationNs, (double) firstQueueNs);
        }
    }

    private double nextMean(final double meanNs, final double sampleNs, final int weight) {
        return meanNs + (sampleNs - meanNs) * (sampleNs > meanNs ? RISE : Math.min(FASTEST_FALL, 2 * weight / limit));
    }

    private long usualNs() {
        return Math.max(baseline.usualNs(), Math.max(toleratedNs, ofLargeValuesNs));
    }

    /**
     * A queue as long as the round trip keeps the nodes busy after a cut. Large values get more, since they queue even on a link that is
     * often idle. Both hold only as far as the timeout can spare that.
     */
    private long allowedQueueNs() {
        final long longestRttNs = (long) (scale.horizonNs() / meanRoundTrips);
        final long ofRouteNs =
                Math.max(baseline.lowestNs() / 2, Math.min(baseline.distanceNs(), longestRttNs - usualNs()));
        final long ofLargeNs =
                size == SizeClass.LARGE ? Math.min(2 * scale.queueNs(), longestRttNs / 2 - usualNs()) : 0;
        return Math.max(scale.queueNs(), Math.max(ofRouteNs, ofLargeNs));
    }

    /** A little jitter does not count. It differs among clients, and the one with the highest goal would starve the others. */
    private long goalNs() {
        final long ownNs = Math.max(baseline.lowestNs(), baseline.usualNs() - scale.promptNs() / 2);
        return Math.max(ownNs, Math.max(toleratedNs, ofLargeValuesNs)) + allowedQueueNs();
    }

    private boolean isIdle(final double rttNs) {
        return rttNs < usualNs() + allowedQueueNs() / 4.0;
    }

    /** A limit far above the load is untested. At a small one, each further operation adds much delay. */
    private boolean isInUse(final Flight flight) {
        return limit < Math.max(2, 2 * flight.inFlight() - 1);
    }

    private boolean undoesCuts(final boolean isAnswered, final boolean isLate, final Flight flight, final long nowNs) {
        final long rttNs = flight.rttNs(nowNs);
        if (undo != null && isAnswered && rttNs < undo.raisedNs() && !scale.areAlike(rttNs, undo.raisedNs())) {
            // The delay was a queue after all. With a higher baseline RTT than theirs, this client would starve the
            // others.
            baseline.lowerTo(undo.baselineNs());
            limit = Math.min(limit, undo.limit());
            toleratedNs = 0;
            undo = null;
        }
        if (!isLate) {
            futileCuts.onTimelyEnd(rttNs, isIdle((double) rttNs));
            return false;
        }
        if (!futileCuts.onLateEnd(isAnswered, flight, limit, nowNs)) {
            return false;
        }
        final Undo first = undo != null ? undo : new Undo(limit, baseline.lowestNs(), 0);
        baseline.raiseTo(futileCuts.lowestRttNs());
        undo = new Undo(first.limit(), first.baselineNs(), baseline.lowestNs());
        toleratedNs = rttNs > goalNs() ? rttNs : toleratedNs;
        limit = Math.max(limit, futileCuts.uncutLimit());
        lateNs = nowNs - scale.timeoutNs();
        formerRate = 0;
        return true;
    }

    private void cut(final long rttNs, final long nowNs) {
        limit = Math.max(1, limit / 2);
        toleratedNs /= 2;
        cutNs = nowNs;
        drainedNs = nowNs + rttNs;
    }

    /** The baseline RTT may be a queue too, so fast growth stops short of the goal. */
    private void raise(final int weight, final double rttNs, final long nowNs) {
        final double headroom = Math.min(1, Math.max(0, goalNs() / Math.max(1, rttNs) - 1));
        // After a whole timeout without a late answer, the capacity has probably grown.
        final boolean isCalm = nowNs - lateNs > scale.timeoutNs();
        final double whileIdle = isCalm ? 1 : headroom;
        final double whileBusy = isCalm ? headroom / 4 : 0;
        final double step = Math.max(STEP / Math.sqrt(limit), Math.min(STEP, 1.0 / limit()));
        limit += weight * Math.max(step, isIdle(rttNs) ? whileIdle : whileBusy);
    }
}
