package io.quorate.quorum.internal.atomic;

/**
 * How long a client pauses after it has lost a round.
 *
 * <p>The pause is random, below a bound that grows with the number of clients that write the key. All of them read that
 * number from the same lineage. So one that has waited long has the same chance as one that has just lost, and none
 * starves. A bound that doubled with each loss would favour the last winner.
 */
final class Contention {

    /** A winner then has the key for about four round trips, of which one is its prepare. */
    private static final int ROUND_TRIPS_PER_WRITER = 8;

    private static final long RECENT_MS = 1_000;

    private int writerCount;
    private int lossCount;

    void onPrepared(final Base base) {
        writerCount = base.state().lineage().writersSince(Ballots.wallMsOf(base.step()) - RECENT_MS);
    }

    void onWin() {
        lossCount = 0;
    }

    /** Counts a loss, and returns the pause. At most half of the time that is left, so that more tries fit in. */
    long pauseNs(final long leftNs, final KeyEffects out) {
        lossCount = Math.min(lossCount + 1, Lineage.MAX_ATTEMPTS);
        // Clients that never win are in no lineage.
        final int rivals = Math.max(writerCount, lossCount + 1);
        final long boundNs = Math.min(out.roundTripNs() * ROUND_TRIPS_PER_WRITER * rivals, leftNs / 2);
        return Math.floorMod(out.random(), Math.max(boundNs, out.roundTripNs()));
    }
}
