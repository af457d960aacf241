package io.quorate.engine.internal.window;

/**
 * The limit during one overload. It keeps the delay below a goal, like TCP: it halves once per round while answers are late, and
 * rises slowly otherwise. Clients that share nodes see the same delay, so their limits converge.
 *
 * <p><b>Threads.</b> Under the lock of its {@link AdaptiveLimit}.
 */
final class Aimd {
    /** The goal is this share of the timeout, beyond the baseline RTT. */
    private static final int QUEUE_SHARE = 8;
    /** Below this share of the allowed queue, the limit doubles in each round. */
    private static final int IDLE_SHARE = 4;
    /** So many late answers to single operations show a delay that this client does not cause. */
    private static final int LATE_ALONE = 3;

    /** The mean leans to slow answers, since in a large cluster only the keys of the busiest nodes have those. */
    private static final double RISE = 0.5;

    private static final double FASTEST_FALL = 0.25;

    /** A round adds this times the square root of the limit, so that small limits catch up, and large ones move. */
    private static final double STEP = 0.5;
    /** If so many of the last answers have met no queue, the late ones have another cause. */
    private static final double NEARLY_ALL = 0.85;

    /** The same, once some keys have proved slow even without load. Cuts for their sake would only harm the others. */
    private static final double MANY = 0.3;

    private static final int SHARE_ANSWERS = 32;

    private final long queueNs;
    private final BaselineRtt baseline;
    private final long beganNs;
    private double limit;
    private double meanNs;
    private double idleShare;
    private boolean hasSlowKeys;
    private long cutNs;
    /** By then the queue that caused the last cut is gone, and the other clients have cut too. */
    private long drainedNs;

    private long lateNs;

    // Since the limit has reached 1.
    private int lateAloneCount;
    private int idleAloneCount;
    private long lowestAloneNs = Long.MAX_VALUE;

    Aimd(final long timeoutNs, final BaselineRtt baseline, final int inFlight, final long delayNs, final long nowNs) {
        this.queueNs = Math.max(1, timeoutNs / QUEUE_SHARE);
        this.baseline = baseline;
        this.beganNs = nowNs;
        this.lateNs = nowNs;
        // Only this cut follows the delay. If later ones did, a client that meets the rest of this queue would fall far
        // behind the others.
        this.limit = inFlight * Math.min(1, (double) goalNs() / delayNs);
        this.meanNs = (double) baseline.ns();
        cut((double) delayNs, nowNs);
    }

    int limit() {
        return (int) limit;
    }

    /** With less time left, a phase might end in doubt. One step of a small limit changes the delay much. */
    long neededNs() {
        return (long) (2 * Math.max(0.75 * queueNs, meanNs * (1 + 2 / limit)));
    }

    private long goalNs() {
        return baseline.ns() + Math.max(queueNs, baseline.ns() / 2);
    }

    /** Returns whether the operation was late because of a queue. */
    boolean onEnd(final boolean isAnswered, final Flight flight, final long nowNs) {
        final long delayNs = flight.delayNs(nowNs);
        final boolean isLate = delayNs > goalNs();
        if (flight.sentNs() - beganNs < 0 || !(isAnswered || isLate)) {
            return isLate;
        }
        idleShare += ((isIdle((double) delayNs) ? 1 : 0) - idleShare) / SHARE_ANSWERS;
        if (isLate && idleShare > (hasSlowKeys ? MANY : NEARLY_ALL)) {
            return false;
        }
        final double fall = Math.min(FASTEST_FALL, 2 * flight.weight() / limit);
        meanNs += (delayNs - meanNs) * ((double) delayNs > meanNs ? RISE : fall);
        lateNs = isLate ? nowNs : lateNs;
        // What was sent before the last cut says nothing of its effect.
        if (flight.sentNs() - cutNs >= 0) {
            if (limit() == 1) {
                noteAlone(isAnswered, delayNs);
            }
            if (isLate && flight.sentNs() - drainedNs >= 0) {
                cut(Math.max(meanNs, (double) goalNs()), nowNs);
            } else if (nowNs - lateNs > queueNs / 2 && isInUse(flight)) {
                raise(flight.weight(), Math.max(meanNs, (double) delayNs), nowNs);
            }
        }
        return isLate;
    }

    /** Makes space beside operations that do not end. */
    void raiseTo(final int lowest) {
        limit = Math.max(limit, lowest);
    }

    /** A limit far above the load is untested. At a small one, each further operation adds much delay. */
    private boolean isInUse(final Flight flight) {
        return limit < Math.max(2, 2 * flight.inFlight() - 1);
    }

    private boolean isIdle(final double delayNs) {
        return (delayNs - baseline.ns()) * IDLE_SHARE < (double) queueNs;
    }

    private void cut(final double delayNs, final long nowNs) {
        limit = Math.max(1, limit / 2);
        cutNs = nowNs;
        drainedNs = nowNs + (long) delayNs;
    }

    /** The baseline RTT may be a queue too, so fast growth stops short of the goal. */
    private void raise(final int weight, final double delayNs, final long nowNs) {
        forgetAlone();
        final double headroom = Math.max(0, goalNs() / Math.max(1, delayNs) - 1);
        // After a whole timeout without a late answer, the capacity has probably grown.
        final double boldness = isIdle(delayNs) ? 1 : nowNs - lateNs > QUEUE_SHARE * queueNs ? 0.25 : 0;
        final double step = Math.max(STEP / Math.sqrt(limit), Math.min(STEP, 1.0 / limit()));
        limit += weight * Math.max(step, boldness * Math.min(1, headroom));
    }

    private void noteAlone(final boolean isAnswered, final long delayNs) {
        if (delayNs <= goalNs()) {
            idleAloneCount += isIdle((double) delayNs) ? 1 : 0;
            return;
        }
        lowestAloneNs = isAnswered ? Math.min(lowestAloneNs, delayNs) : lowestAloneNs;
        if (++lateAloneCount == LATE_ALONE) {
            if (idleAloneCount >= LATE_ALONE) {
                hasSlowKeys = true;
            } else if (isAnswered) {
                baseline.set(lowestAloneNs);
            }
            forgetAlone();
        }
    }

    private void forgetAlone() {
        lateAloneCount = 0;
        idleAloneCount = 0;
        lowestAloneNs = Long.MAX_VALUE;
    }
}
