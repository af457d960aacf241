package io.quorate.quorum.internal;

import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.version.Version;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * One phase of an atomic key's protocol: a prepare, an accept or a read. It asks all replicas, and needs a majority
 * whatever R and W are. {@link Decision#OK} means that a majority has answered; the phase may have lost all the same.
 *
 * <p><b>Why it is safe.</b> An accept and a higher prepare share a replica. There, each stores its own record before it
 * reads the other. So either the prepare sees the state and builds on it, or the accept sees the promise and does not
 * count. A read takes the state first, so a state with no promise above it is as good as accepted. A conditional
 * prepare is won as a prepare or as a read, by a majority that has served it as such.
 *
 * <p><b>Threads.</b> As {@link QuorumMachine}. <b>Allocation.</b> The result.
 *
 * <p>The class is internal, and can change in any release.
 */
public final class PhaseMachine implements QuorumMachine {

    /** The only instance; it has no state. */
    public static final PhaseMachine INSTANCE = new PhaseMachine();

    private static final long LONGEST_WAIT_FOR_ALL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Without the third clock, a TTL may end hours late. */
    private static final long LONGEST_WAIT_FOR_CLOCK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private PhaseMachine() {}

    /**
     * Makes an operation a phase. Call it after {@link OperationState#reset}, whose confirm count is the majority.
     *
     * @param op the operation
     * @param kind kind of its requests
     * @param version the version in them
     * @param wallMs the client's wall clock
     * @param nowNs the present instant
     */
    public static void prepare(
            final OperationState op, final byte kind, final Version version, final long wallMs, final long nowNs) {
        // Allocate now: running out of memory later could count a promise without the state that came with it.
        op.found.expand();
        if (op.pairs == null) {
            op.pairs = new Pairs();
        }
        op.pairs.begin(kind, version, wallMs, nowNs);
        op.write.version(version.timestamp(), version.writerId());
        op.write.storing = op.pairs.mayWrite();
    }

    /**
     * Takes the flags of a phase. If they invite a refusal, one ends the phase soon, although a silent replica might yet save it.
     *
     * @param op the operation
     * @param flags those of its request
     */
    public static void noteFlags(final OperationState op, final int flags) {
        pairsOf(op).isShortSet = (flags & ReplicaRequest.FLAG_UNPREPARED) != 0;
        pairsOf(op).hasFallback = pairsOf(op).isShortSet || SpaceShare.of(flags) != null;
    }

    /**
     * Copies what a phase has found.
     *
     * @param op a phase that was decided as {@link Decision#OK}
     * @return the answer of its majority
     */
    public static PhaseResult.Answered resultOf(final OperationState op) {
        // While members change, the replicas are those of both rings, of which two may share a machine.
        return pairsOf(op).result(op.found, Math.max(op.confirmCount, op.n / 2 + 1), op.nowNs());
    }

    @Override
    public void begin(final OperationState op, final Effects out) {
        out.wakeAt(op.sender.deadlineNs);
        pairsOf(op).awaitProofOf(op.n);
        askAll(op, out);
    }

    @Override
    public void onRing(final OperationState op, final Effects out) {
        pairsOf(op).onMaybeStored();
        askAll(op, out);
    }

    private static void askAll(final OperationState op, final Effects out) {
        op.required = op.confirmCount;
        pairsOf(op).clear();
        op.askAll(roundOf(op), pairsOf(op).kind(), out);
    }

    @Override
    public void onReply(
            final OperationState op,
            final int replica,
            final int attempt,
            final ReplicaReply reply,
            final Effects out) {
        final Attempts attempts = op.sender.attempts;
        if (attempts.isStore(replica, attempt)) {
            op.sender.noteApplied();
        }
        if (pairsOf(op).isProof(reply) && roundOf(op).sends(replica) == 1 && !out.mayHaveDuplicated(replica)) {
            pairsOf(op).onNeverStored(replica);
        } else {
            pairsOf(op).onMaybeStored();
        }
        if (!attempts.isFormer(replica, attempt) && !roundOf(op).is(replica, Round.ANSWERED)) {
            if (op.decision == Decision.NONE) {
                count(op, replica, reply);
            }
            roundOf(op).set(replica, Round.ANSWERED);
        }
        attempts.answered(replica, attempt);
        proceed(op, out);
    }

    @Override
    public void onFailure(
            final OperationState op, final int replica, final int attempt, final int fate, final Effects out) {
        pairsOf(op).onMaybeStored();
        op.failed(replica, attempt, fate);
        proceed(op, out);
    }

    @Override
    public void onTick(final OperationState op, final Effects out) {
        if (op.decision == Decision.NONE && (pairsOf(op).isGranted || pairsOf(op).isFoundChosen)) {
            // It has won, so a late timer must not fail it.
            awaitMajority(op, out);
        }
        op.checkDeadline(Decision.DEADLINE, out);
        proceed(op, out);
    }

    private static void count(final OperationState op, final int replica, final ReplicaReply reply) {
        final Pairs pairs = pairsOf(op);
        pairs.add(replica, reply, op.nowNs());
        op.write.nodeWallMs = Math.max(op.write.nodeWallMs, reply.nodeWallMs());
        final int state = Math.max(reply.previous(), ReplicaReply.ABSENT);
        final long timestamp = reply.previousTimestamp();
        final long writerId = reply.previousWriterId();
        op.found.learn(replica, state, timestamp, writerId);
        final boolean hasGranted = pairs.hasGranted(replica);
        final int order = op.found.candidate.compareTo(state, timestamp, writerId, false);
        if (order < 0
                ? hasGranted || pairs.kind() == ReplicaRequest.READ_PAIR
                : order == 0 && hasGranted && !pairs.isHighestGranted) {
            pairs.isHighestGranted = hasGranted;
            op.found.nominate(replica, state, timestamp, writerId, reply);
        }
    }

    private static void proceed(final OperationState op, final Effects out) {
        if (op.decision == Decision.NONE) {
            awaitMajority(op, out);
        }
        op.retireIfDone(out);
    }

    private static void awaitMajority(final OperationState op, final Effects out) {
        final Pairs pairs = pairsOf(op);
        final Round round = roundOf(op);
        final Quorums quorums = op.sender.quorums;
        final int grants = pairs.grants();
        final int confirmations = pairs.confirmations(op.found.candidate);
        pairs.isGranted = quorums.areMet(grants, op.required);
        pairs.isFoundChosen = quorums.areMet(confirmations, op.required);
        if (pairs.isGranted && pairs.showsKeptBase() && awaitsAll(op, out)) {
            return;
        }
        if (pairs.isGranted || pairs.isFoundChosen) {
            if (!awaitsClock(op, out)) {
                op.decide(Decision.OK, out);
            }
            return;
        }
        final int blocked = pairs.blocked();
        final int answered = round.mask(Round.ANSWERED) & ~blocked;
        op.sender.resend(round, pairs.kind(), answered, op.required, out);
        final int open = round.openMask();
        if (quorums.areMet(answered, op.required)) {
            final boolean mayWin =
                    quorums.areMet(grants | open, op.required) || quorums.areMet(confirmations | open, op.required);
            if (!mayWin || !(awaitsClock(op, out) || isWorthWaiting(op, out))) {
                op.decide(Decision.OK, out);
            }
        } else if (pairs.hasFallback
                && open != 0
                && quorums.areMet(answered | round.mask(Round.REFUSED), op.required)
                && !isWorthWaiting(op, out)) {
            op.decideImpossible(out);
        } else if (!quorums.areMet(answered | blocked | open, op.required)) {
            // If the last of some full replicas refuses too, the change is not in doubt, and need not be tried until
            // its deadline.
            final boolean mayEndDoubt =
                    pairs.kind() == ReplicaRequest.ACCEPT && open != 0 && op.sender.mayOnlyBeApplied();
            if (!op.awaitsOtherRefusals() && !mayEndDoubt) {
                op.decideImpossible(out);
            }
        } else if (!quorums.areMet(answered | open, op.required)) {
            op.write.seenTimestamp = pairs.highestTimestamp(blocked);
            op.decide(Decision.CLOCK, out);
        }
    }

    /**
     * Whether to wait for the other replicas, which may still make a majority. One of them may be down, so they get
     * only as long again as the phase has taken, and at least a median reply time.
     */
    private static boolean isWorthWaiting(final OperationState op, final Effects out) {
        return waits(op, Math.max(op.medianReplyNs, pairsOf(op).elapsedNs(op.nowNs())), out);
    }

    /** A phase waits once, for as long as it has first asked. */
    private static boolean waits(final OperationState op, final long forNs, final Effects out) {
        final Pairs pairs = pairsOf(op);
        if (!pairs.isWaiting) {
            pairs.isWaiting = true;
            pairs.waitUntilNs = op.nowNs() + forNs;
        }
        if (op.nowNs() - pairs.waitUntilNs >= 0) {
            return false;
        }
        out.wakeAt(pairs.waitUntilNs);
        return true;
    }

    /**
     * A set that has replaced another client's base waits briefly for all healthy replicas. That client's next step then finds the set everywhere,
     * and so is not in doubt: see {@link io.quorate.quorum.internal.atomic.AcceptFate}.
     */
    private static boolean awaitsAll(final OperationState op, final Effects out) {
        return awaits(op, roundOf(op).firstAttemptMask(), LONGEST_WAIT_FOR_ALL_NS, out);
    }

    /** If the clocks that have answered disagree, the phase waits for the other healthy replicas. */
    private static boolean awaitsClock(final OperationState op, final Effects out) {
        return pairsOf(op).wantsFurtherClock(op.nowNs())
                && awaits(op, roundOf(op).firstAttemptMask(), LONGEST_WAIT_FOR_CLOCK_NS, out);
    }

    /** Whether a phase that could end still waits for the healthy ones of some replicas. */
    private static boolean awaits(final OperationState op, final int replicas, final long atMostNs, final Effects out) {
        if (op.sender.healthyAmong(replicas) == 0) {
            return false;
        }
        return waits(op, Math.min(atMostNs, (op.sender.deadlineNs - op.nowNs()) / 2), out) && !op.sender.isOverdue();
    }

    private static Round roundOf(final OperationState op) {
        return op.write.storing ? op.store : op.read;
    }

    private static Pairs pairsOf(final OperationState op) {
        return Objects.requireNonNull(op.pairs);
    }
}
