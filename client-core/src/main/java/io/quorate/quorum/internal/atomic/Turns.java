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

    /** A client with an open attempt waits only so long, and then reads. The lineage must still list that attempt. */
    private static final int LOSERS_ROUND_TRIPS = 16;

    /** A rival that has just lost needs about so many turns to join. */
    private static final int LONE_TURNS = 3;

    private static final int LOSSES_BEFORE_LEAD = 2;
    private static final int LOSSES_BEFORE_PAUSE = 4;
    private static final int LEAD_ROUND_TRIPS = 2;

    /** The ballot for which replicas may keep a place or a turn. */
    private @Nullable Version place;

    /** From the last answer: the end of the queue, and when it was there. */
    private long lastTimestamp;

    private @Nullable Clocks lastClocks;
    private long lastTurnNs;
    private int losses;
    private int turnsUntilAlone;
    private boolean isClosed;
    private long closedUntilNs;

    void clear() {
        place = null;
        lastClocks = null;
        lastTurnNs = 0;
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
    static long leaveNs(final long lateNs, final boolean hasOpenAttempt, final KeyEffects out) {
        final long leftNs = lateNs - out.nowNs();
        return out.nowNs() + (hasOpenAttempt ? Math.min(leftNs, LOSERS_ROUND_TRIPS * out.roundTripNs()) : leftNs);
    }

    /**
     * What the next ballot should be above. A clock that is behind would jump the queue, so it follows the queue's end, and lets that move on with
     * the time. The random part is less than the answer's age, and keeps timestamps apart: of two equal ones, the second loses.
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
        return lastClocks.allows(next, out.nowNs(), out.wallMs()) ? next : lastTimestamp;
    }

    /** Replicas drop this client's earlier place by themselves. A turn is longer after one that was slow, as for a slow function. */
    Phase join(final Version ballot, final long timeoutNs, final KeyEffects out) {
        place = ballot;
        final long usualNs = Math.max(SHORTEST_TURN_NS, TURN_ROUND_TRIPS * out.roundTripNs());
        return Phase.queuedPrepare(
                ballot, Math.max(usualNs, Math.min(2 * lastTurnNs, OpenRound.patienceNs(timeoutNs))));
    }

    boolean hasPlace() {
        return place != null;
    }

    void withdraw(final KeyEffects out) {
        if (place != null) {
            out.send(Phase.withdraw(place), out.nowNs() + TurnFields.CLOSED_NS);
            place = null;
        }
    }

    /** The accept ends the turn. */
    void onAccept(final Base from, final KeyEffects out) {
        if (place != null) {
            lastTurnNs = from.ageNs(out) + out.roundTripNs();
            place = null;
        }
    }

    /** Takes the answer to a prepare that has not queued. */
    void onUnqueued(final PhaseResult.Answered answered) {
        turnsUntilAlone = 0;
        if (answered.promise().writerId() == TurnFields.TURNED_AWAY) {
            isClosed = false;
            noteEnd(answered);
        }
    }

    /** Takes the answer to a queued prepare. Returns whether it shows a rival. */
    boolean onAnswer(final PhaseResult.Answered answered, final Version ballot, final KeyEffects out) {
        noteEnd(answered);
        final boolean hasRival = !answered.isWon()
                || (answered.queueMarks() & TurnFields.SHARED) != 0
                || Ballots.writerOf(answered.version()) != Ballots.writerOf(ballot);
        turnsUntilAlone = hasRival ? LONE_TURNS : turnsUntilAlone - 1;
        if (!answered.isWon() && (answered.queueMarks() & TurnFields.CLOSED) != 0) {
            close(out);
        }
        losses = answered.isWon() || isClosed || place == null ? 0 : losses + 1;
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
