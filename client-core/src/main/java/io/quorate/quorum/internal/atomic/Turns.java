package io.quorate.quorum.internal.atomic;

import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Proposer}'s part in the queue that replicas keep for a key with rivals: its ballot, how long it waits, and when it withdraws.
 * None of this bears on safety, since a queued prepare is a prepare that arrives later.
 */
final class Turns {

    /** How long others wait for a client that has died in its turn. */
    private static final long SHORTEST_TURN_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private static final int TURN_ROUND_TRIPS = 8;
    private static final int TURN_MARGIN = 3;
    private static final long WITHDRAWAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    /** A client with an open attempt reads after this wait, while the lineage still lists that attempt. The wait doubles if reads tell nothing. */
    private static final int LOSERS_ROUND_TRIPS = 16;

    /** A client counts as alone after this many turns without a rival. One that has just lost needs that long to join. */
    private static final int LONE_TURNS = 3;

    /** A call with so much time joins a queue without reading how long that is. */
    private static final long AMPLE_TIMEOUT_NS = 2 * Ballots.LONGEST_SKIP_NS;

    private static final int LOSSES_BEFORE_LEAD = 2;
    private static final int LOSSES_BEFORE_PAUSE = 4;
    private static final int LEAD_ROUND_TRIPS = 2;

    /** The ballot for which replicas may keep a place or a turn. */
    private @Nullable Version place;

    /** From the last answer: the end of the queue, and when it was there. */
    private long lastTimestamp;

    private @Nullable Clocks lastClocks;
    private final QueueDelay delay = new QueueDelay();

    /** Whether it has met a queue, and does not know its delay. */
    private boolean needsRead;

    private boolean isLeaving;
    private long losersWaitNs;

    /** What its next turn needs, by the recent ones. */
    private long neededNs;

    private boolean isAcceptOfTurn;
    private int losses;
    private int turnsUntilAlone;
    private boolean isClosed;
    private long closedUntilNs;

    void clear() {
        place = null;
        lastClocks = null;
        delay.clear();
        needsRead = false;
        neededNs = 0;
        losersWaitNs = 0;
        losses = 0;
        turnsUntilAlone = 0;
        isClosed = false;
    }

    boolean isOpen(final KeyEffects out) {
        isClosed &= out.nowNs() - closedUntilNs < 0;
        return !isClosed && out.hasQueue();
    }

    /** Whether replicas are likely to promise another ballot right after this client's accept. A further step would lose then. */
    boolean isShared() {
        return turnsUntilAlone > 0;
    }

    /** When to leave the queue. {@code lateNs} is the last moment at which a round should begin. */
    long leaveNs(final long lateNs, final boolean hasOpenAttempt, final KeyEffects out) {
        final long leftNs = lateNs - out.nowNs();
        losersWaitNs = hasOpenAttempt
                ? Math.min(leftNs, Math.max(2 * losersWaitNs, LOSERS_ROUND_TRIPS * out.roundTripNs()))
                : 0;
        return out.nowNs() + (hasOpenAttempt ? losersWaitNs : leftNs);
    }

    /**
     * What the next ballot should be above. A clock that is behind would jump the queue, so it follows the queue's end, and lets that move on with
     * the time. The random part is less than the answer's way back, and keeps timestamps apart: of two equal ones, the second loses.
     */
    long endOfQueue(final KeyEffects out) {
        if (lastClocks == null || lastTimestamp == 0) {
            return 0;
        }
        final long leadNs = LEAD_ROUND_TRIPS * out.roundTripNs();
        final long sinceNs = Math.min(out.nowNs() - lastClocks.answeredNs(), leadNs);
        final long next = Ballots.laterBy(
                lastTimestamp,
                sinceNs
                        + Math.floorMod(out.random(), out.roundTripNs() / 4 + 1)
                        + (losses < LOSSES_BEFORE_LEAD ? 0 : leadNs));
        return lastClocks.allows(next, out.nowNs()) ? next : lastTimestamp;
    }

    boolean needsRead() {
        return needsRead;
    }

    void onRead(final PhaseResult.Answered read, final KeyEffects out) {
        needsRead = false;
        delay.observe(Ballots.max(read.version(), read.promise()), lastTimestamp, out);
    }

    long skipNs(final long lateNs, final long timeoutNs, final KeyEffects out) {
        return delay.skipNs(lateNs - out.nowNs(), timeoutNs, losses);
    }

    /** A turn is longer after one that was slow, as for a slow function. Gets overlook its round while it lasts, so it should not outlast its calls. */
    Phase join(final Version ballot, final long timeoutNs, final long deadlineNs, final KeyEffects out) {
        if (place != null && (place.writerId() != ballot.writerId() || place.compareTo(ballot) > 0)) {
            // Replicas drop only a lower place of the same writer by themselves.
            withdraw(out);
        }
        place = ballot;
        isLeaving = false;
        final long usualNs = Math.max(SHORTEST_TURN_NS, TURN_ROUND_TRIPS * out.roundTripNs());
        final long wantedNs = Math.max(usualNs, Math.min(neededNs, OpenRound.patienceNs(timeoutNs)));
        // The wire rounds a limit down to milliseconds.
        final long leastNs = TURN_MARGIN * out.roundTripNs() + TimeUnit.MILLISECONDS.toNanos(1);
        return Phase.queuedPrepare(
                ballot, Math.min(wantedNs, Math.max(leastNs, deadlineNs - out.nowNs() - out.roundTripNs())));
    }

    boolean hasPlace() {
        return place != null;
    }

    /** Gives up its place, but not a turn that crosses this on the network. In a queue that is too long for its calls, most turns do. */
    void leave(final KeyEffects out) {
        if (place != null && !isLeaving) {
            isLeaving = true;
            out.send(
                    Phase.withdraw(new Version(place.timestamp(), place.writerId() | TurnFields.ONLY_IF_WAITING)),
                    out.nowNs() + WITHDRAWAL_TIMEOUT_NS);
        }
    }

    void withdraw(final KeyEffects out) {
        if (place != null) {
            out.send(Phase.withdraw(place), out.nowNs() + WITHDRAWAL_TIMEOUT_NS);
            place = null;
        }
    }

    /** The accept ends the turn. */
    void onAccept() {
        isAcceptOfTurn = place != null;
        place = null;
    }

    void onAccepted(final Stage.Accepting ended, final boolean isWon, final KeyEffects out) {
        if (isAcceptOfTurn) {
            neededNs = isWon
                    ? Math.max(neededNs / 2, TURN_MARGIN * ended.from().ageNs(out))
                    : OpenRound.patienceNs(ended.proposals().get(0).timeoutNs);
        }
    }

    /** Takes the answer to a prepare that has not queued. */
    void onUnqueued(final PhaseResult.Answered answered, final long timeoutNs) {
        turnsUntilAlone = 0;
        if (answered.promise().writerId() == TurnFields.TURNED_AWAY) {
            isClosed = false;
            needsRead = timeoutNs < AMPLE_TIMEOUT_NS;
            noteEnd(answered);
        }
    }

    /** Takes the answer to a queued prepare. Returns whether it shows a rival. */
    boolean onAnswer(final PhaseResult.Answered answered, final Version ballot, final KeyEffects out) {
        noteEnd(answered);
        needsRead = isLeaving && !answered.isWon();
        // Only a prepare that was served tells the state.
        if (!answered.version().equals(Version.NONE)) {
            delay.observe(Ballots.max(answered.version(), ballot), lastTimestamp, out);
        }
        final boolean hasRival = !answered.isWon()
                || (answered.queueMarks() & TurnFields.SHARED) != 0
                || Ballots.writerOf(answered.version()) != Ballots.writerOf(ballot);
        turnsUntilAlone = hasRival ? LONE_TURNS : turnsUntilAlone - 1;
        if (!answered.isWon() && (answered.queueMarks() & TurnFields.CLOSED) != 0) {
            close(out);
        }
        losses = answered.isWon() || isClosed || isLeaving ? 0 : losses + 1;
        return hasRival;
    }

    private void noteEnd(final PhaseResult.Answered answered) {
        lastTimestamp = answered.outbidTimestamp();
        lastClocks = answered.clocks();
    }

    void close(final KeyEffects out) {
        isClosed = true;
        closedUntilNs = out.nowNs() + TurnFields.CLOSED_NS;
    }

    /** Whether to join at once would only add load. */
    boolean needsPause(final PhaseResult.Answered lost) {
        return (lost.queueMarks() & TurnFields.FULL) != 0 || losses >= LOSSES_BEFORE_PAUSE;
    }
}
