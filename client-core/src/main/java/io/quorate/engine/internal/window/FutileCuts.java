package io.quorate.engine.internal.window;

/**
 * Finds cuts of the limit that do not lower the delay. That delay is distance, or a queue of other clients, and further cuts would only
 * fail this client's calls.
 *
 * <p><b>Threads.</b> Under the lock of its {@link AdaptiveLimit}.
 */
final class FutileCuts {
    /**
     * The proof is so many late rounds with the same delay, the last of them with so many times fewer operations in flight. It takes at
     * least the horizon, in which other clients cut too, and their queue drains.
     */
    private static final int ROUNDS = 3;

    private final Scale scale;
    private long uncutRttNs;
    private double uncutLimit;
    private int lateRounds = 1;
    private long roundNs;
    private long firstRoundNs;
    private long lowestRttNs = Long.MAX_VALUE;

    /** The last answer before the first cut is the first round. */
    FutileCuts(final Scale scale, final int inFlight, final long rttNs, final long nowNs) {
        this.scale = scale;
        this.uncutLimit = inFlight;
        this.uncutRttNs = rttNs;
        this.roundNs = nowNs;
        this.firstRoundNs = nowNs;
    }

    /** The limit when the present delay was first seen. */
    double uncutLimit() {
        return uncutLimit;
    }

    /** The quickest round trip since then. */
    long lowestRttNs() {
        return lowestRttNs;
    }

    /** A much shorter queue shows that cuts work. An answer that {@code isIdle} may have come from other nodes, and so shows nothing. */
    void onTimelyEnd(final long rttNs, final boolean isIdle) {
        if (!isIdle && !scale.areAlike(rttNs, uncutRttNs)) {
            uncutRttNs = 0;
        }
        lowestRttNs = Math.min(lowestRttNs, rttNs);
    }

    /** Returns whether the cuts since {@link #uncutLimit} have proved futile. A timeout proves nothing, since it hides the delay. */
    boolean onLateEnd(final boolean isAnswered, final Flight flight, final double limit, final long nowNs) {
        final long rttNs = flight.rttNs(nowNs);
        lowestRttNs = Math.min(lowestRttNs, rttNs);
        final boolean isInterrupted = lateRounds > 1 && nowNs - roundNs > ROUNDS * flight.durationNs(nowNs);
        if (!isAnswered || isInterrupted || !scale.areAlike(rttNs, uncutRttNs)) {
            uncutRttNs = rttNs;
            uncutLimit = limit;
            lateRounds = 0;
        }
        if (isAnswered && (lateRounds == 0 || isOfNewRound(flight, nowNs))) {
            firstRoundNs = lateRounds == 0 ? nowNs : firstRoundNs;
            lowestRttNs = lateRounds++ == 0 ? rttNs : lowestRttNs;
            roundNs = nowNs;
        }
        final boolean areFutile = lateRounds >= ROUNDS
                && nowNs - firstRoundNs >= scale.horizonNs()
                && flight.inFlight() <= Math.max(1, uncutLimit / ROUNDS);
        lateRounds = areFutile ? 0 : lateRounds;
        return areFutile;
    }

    /** Whether its latest phase was sent after the last round had ended, and was itself late. */
    private boolean isOfNewRound(final Flight flight, final long nowNs) {
        return nowNs - roundNs >= flight.phaseNs(nowNs) && scale.areAlike(flight.rttNs(nowNs), flight.phaseNs(nowNs));
    }
}
