package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;

/**
 * The quorum write of a value or a tombstone: sends one version to all replicas, and succeeds at W acks.
 *
 * <p>Every send has the same version, so retries and late duplicates are idempotent. A replica that holds a newer version acknowledges too: for
 * it, the write is already in the past.
 *
 * <p>{@link #STAMPED} writes a version that was chosen before. {@link #READING} first reads the newest version from a quorum, then
 * chooses a higher one. If the operation ends before that, nothing was written, so it was surely not applied.
 *
 * <p><b>Threads, allocation.</b> As {@link QuorumMachine}.
 *
 * <p>Source: N. Lynch, A. Shvartsman, "Robust emulation of shared memory using dynamic quorum-acknowledged broadcasts", FTCS 1997.
 */
public final class PutMachine implements QuorumMachine {

    /** One phase: the driver has set the version. */
    public static final PutMachine STAMPED = new PutMachine(false);

    /** Two phases: the driver is asked for a version in between. */
    public static final PutMachine READING = new PutMachine(true);

    private final boolean readsFirst;

    private PutMachine(final boolean readsFirst) {
        this.readsFirst = readsFirst;
    }

    @Override
    public void begin(final OperationState op, final Effects out) {
        out.wakeAt(op.sender.deadlineNs);
        onRing(op, out);
    }

    @Override
    public void onRing(final OperationState op, final Effects out) {
        if (readsFirst && !op.write.storing) {
            op.askAll(op.read, op.write.readKind, out);
        } else {
            startStores(op, out);
        }
    }

    @Override
    public void onReply(
            final OperationState op,
            final int replica,
            final int attempt,
            final ReplicaReply reply,
            final Effects out) {
        final Attempts attempts = op.sender.attempts;
        final boolean isStore = attempts.isStore(replica, attempt);
        if (isStore) {
            // This holds even if it was sent before the operation moved to another ring, and is no vote.
            op.sender.noteApplied();
        }
        if (!attempts.isFormer(replica, attempt)) {
            if (isStore) {
                onStored(op, replica, reply);
            } else if (op.write.storing) {
                op.read.set(replica, Round.ANSWERED);
            } else {
                onVersion(op, replica, reply);
            }
        }
        attempts.answered(replica, attempt);
        proceed(op, out);
    }

    @Override
    public void onFailure(
            final OperationState op, final int replica, final int attempt, final int fate, final Effects out) {
        op.failed(replica, attempt, fate);
        proceed(op, out);
    }

    @Override
    public void onTick(final OperationState op, final Effects out) {
        op.checkDeadline(Decision.DEADLINE, out);
        proceed(op, out);
    }

    private static void startStores(final OperationState op, final Effects out) {
        op.write.storing = true;
        op.askAll(op.store, ReplicaRequest.STORE, out);
    }

    private static void onVersion(final OperationState op, final int replica, final ReplicaReply reply) {
        op.found.learn(replica, reply.result(), reply.timestamp(), reply.writerId());
        if (Long.compareUnsigned(reply.timestamp(), op.write.seenTimestamp) > 0) {
            op.write.seenTimestamp = reply.timestamp();
            op.write.seenWriterId = reply.writerId();
        }
        op.write.nodeWallMs = Math.max(op.write.nodeWallMs, reply.nodeWallMs());
        op.read.set(replica, Round.ANSWERED);
    }

    private static void onStored(final OperationState op, final int replica, final ReplicaReply reply) {
        if (!op.store.is(replica, Round.ANSWERED)) {
            if (op.decision == Decision.NONE) {
                count(op, replica, reply);
            }
            op.store.set(replica, Round.ANSWERED);
        }
    }

    private static void count(final OperationState op, final int replica, final ReplicaReply reply) {
        final boolean holdsNothing = (reply.timestamp() | reply.writerId()) == 0;
        op.found.learn(
                replica, holdsNothing ? ReplicaReply.ABSENT : ReplicaReply.VALUE, reply.timestamp(), reply.writerId());
        op.write.superseded |= isSuperseded(reply.result());
        if (!tellsPrevious(reply.result(), reply.previous())) {
            op.write.previousKnown = false;
            return;
        }
        final int previous = reply.previous();
        final long timestamp = reply.previousTimestamp();
        final long writerId = reply.previousWriterId();
        if (op.found.candidate.compareTo(previous, timestamp, writerId, op.found.ignoreWriters) < 0) {
            op.found.nominate(replica, previous, timestamp, writerId, reply);
        }
    }

    static boolean isSuperseded(final int result) {
        return result == ReplicaReply.KEPT_NEWER;
    }

    /** A replica that had this very version reports the write itself as the previous state. */
    static boolean tellsPrevious(final int result, final int previous) {
        return previous != ReplicaReply.PREVIOUS_UNKNOWN && result != ReplicaReply.EQUAL;
    }

    private static void proceed(final OperationState op, final Effects out) {
        if (op.decision == Decision.NONE) {
            if (op.write.storing) {
                awaitAcks(op, out);
            } else {
                awaitVersions(op, out);
            }
        }
        op.retireIfDone(out);
    }

    private static void awaitVersions(final OperationState op, final Effects out) {
        if (!op.awaitAnswers(op.read, op.write.readKind, out)) {
            return;
        }
        if (!out.hasTimeToStore()) {
            op.read.clear();
            op.found.forgetReports();
            op.decide(Decision.DEADLINE, out);
        } else if (out.stamp(op.write.seenTimestamp, op.write.nodeWallMs)) {
            op.required = op.confirmCount;
            // An error must tell what the replicas have said to the store.
            op.found.forgetReports();
            startStores(op, out);
        } else {
            op.decide(Decision.CLOCK, out);
        }
    }

    /** Decides the operation once enough replicas have acknowledged, or too few still can. */
    private static void awaitAcks(final OperationState op, final Effects out) {
        final Quorums quorums = op.sender.quorums;
        final int acks = op.store.mask(Round.ANSWERED);
        if (quorums.areMet(acks, op.required)) {
            op.decide(Decision.OK, out);
            return;
        }
        if (quorums.areMet(acks | op.store.openMask(), op.required)) {
            op.sender.resend(op.store, ReplicaRequest.STORE, acks, op.required, out);
        }
        if (!quorums.areMet(acks | op.store.openMask(), op.required) && !op.awaitsOtherRefusals()) {
            op.decideImpossible(out);
        }
    }
}
