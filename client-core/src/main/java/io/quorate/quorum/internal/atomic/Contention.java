package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;

/**
 * What a client knows of its rivals for one key, and how long it backs off.
 *
 * <p>The pause is random, below a bound that grows with every other client that is in the way, and shrinks
 * with every read that finds the key free. A win does not reset it, which would favour the last winner.
 */
final class Contention {
    private static final int ROUND_TRIPS_PER_RIVAL = 8;
    private static final int URGENT_ROUND_TRIPS = 2;
    private static final int MAX_RIVALS = 128;
    private static final double KEPT_WHEN_FREE = 0.85;

    /** After so long without a rival, the key counts as uncontended. */
    private static final int MEMORY_ROUND_TRIPS = 256;

    /** Enough for a round, and for the reads that tell its fate if it loses. */
    private static final int RESERVE_ROUND_TRIPS = 40;

    private static final int RESERVE_SHARE = 4;

    private boolean alternates;
    private double rivals;
    private boolean hasMetRival;
    private long metNs;

    /** When this client last saw a rival's prepare, whether or not the two conflicted. */
    private long activeNs;

    private Version seenPromise = Version.NONE;

    void clear() {
        alternates = false;
        rivals = 0;
        hasMetRival = false;
        seenPromise = Version.NONE;
    }

    /** Records a conflict with another client. The count is 0 if it was the same client as before. */
    void onRivals(final int count, final KeyEffects out) {
        rivals = isContended(out) ? Math.min(rivals + count, MAX_RIVALS) : 1;
        hasMetRival = true;
        metNs = out.nowNs();
        activeNs = metNs;
    }

    /** Raises the backoff after a failure of replicas, as a rival would. */
    void onFailure() {
        rivals = Math.min(rivals + 1, MAX_RIVALS);
    }

    /** Whether another client has written between the last two rounds. A step without a prepare would likely lose then. */
    boolean alternates() {
        return alternates;
    }

    void onOthersWrite() {
        alternates = true;
    }

    void onOwnWriteAgain() {
        alternates = false;
    }

    void onFree() {
        rivals *= KEPT_WHEN_FREE;
    }

    boolean isContended(final KeyEffects out) {
        return hasMetRival && out.nowNs() - metNs < MEMORY_ROUND_TRIPS * out.roundTripNs();
    }

    /** Whether a promise is a further ballot of the client whose promise the last read has found. */
    boolean isSameRival(final Version promise) {
        return promise.compareTo(seenPromise) > 0 && Ballots.writerOf(promise) == Ballots.writerOf(seenPromise);
    }

    /** Notes another client's promise that a read has found. Returns whether rivals have prepared since the last read. */
    boolean isNew(final Version promise, final KeyEffects out) {
        final boolean isNew = isContended(out) && !promise.equals(seenPromise);
        seenPromise = promise;
        activeNs = isNew ? out.nowNs() : activeNs;
        return isNew;
    }

    /** Whether rivals are at work, and a round that loses to them would leave an operation in doubt. */
    boolean isTooLate(final Proposal proposal, final KeyEffects out) {
        final long reserveNs = reserveNs(proposal, out);
        return !proposal.isUrgent()
                && isContended(out)
                && out.nowNs() - activeNs < reserveNs
                && proposal.deadlineNs - out.nowNs() < reserveNs;
    }

    /** The time that a round among rivals should have left. */
    static long reserveNs(final Proposal proposal, final KeyEffects out) {
        return Math.min(RESERVE_ROUND_TRIPS * out.roundTripNs(), proposal.timeoutNs / RESERVE_SHARE);
    }

    /** The pause before the next read. It leaves an operation time for further reads, which disturb nobody. */
    long pauseNs(final Proposal proposal, final boolean isShort, final KeyEffects out) {
        final long boundNs = isShort
                ? URGENT_ROUND_TRIPS * out.roundTripNs()
                : (long) (ROUND_TRIPS_PER_RIVAL * out.roundTripNs() * Math.max(1, rivals));
        final long leftNs = proposal.deadlineNs - out.nowNs();
        return Math.floorMod(out.random(), Math.max(Math.min(boundNs, leftNs / 2), out.roundTripNs()));
    }
}
