package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaReply;

/**
 * The replicas that a put of a large value does not ask for the value that it replaces. A replica cannot be asked for that later, so every write
 * quorum must include one that sends it. Those that have answered the first phase do, if they agree, and the slower ones are spared.
 *
 * <p><b>Why the result is the same.</b> A spared replica still tells the version that it has replaced. Only an unfinished write can make that the
 * newest. The put then waits for the others, which are a write quorum by themselves, as if the spared replica had been slow. If one of them
 * fails just then, the put succeeds, and says that the previous value is unknown.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class SparedReplicas {
    /** The newest value that only a spared replica has reported. */
    private final Held unsent = new Held();

    private int mask;

    /** Spares those that have not answered the first phase, if the others are enough. */
    void choose(final OperationState op) {
        final Quorums quorums = op.sender.quorums;
        final int answered = op.read.mask(Round.ANSWERED);
        final int others = ((1 << op.n) - 1) & ~answered;
        final boolean mayBeSpared = !op.found.ignoreWriters
                && !op.found.ownTimestamps
                && agree(op, answered)
                && quorums.areMet(answered, op.required)
                && !quorums.areMet(others, op.required);
        mask = mayBeSpared ? others : 0;
        unsent.clear();
    }

    /** Otherwise the value could depend on one of them. */
    private static boolean agree(final OperationState op, final int replicas) {
        final Held first = op.found.held(Integer.numberOfTrailingZeros(replicas));
        for (int rest = replicas; rest != 0; rest &= rest - 1) {
            if (op.found.held(Integer.numberOfTrailingZeros(rest)).compareTo(first, false) != 0) {
                return false;
            }
        }
        return true;
    }

    void clear() {
        mask = 0;
    }

    boolean contains(final int replica) {
        return (mask & 1 << replica) != 0;
    }

    /** Takes the acknowledgement of a store, if its previous value was left out. */
    boolean takes(final int replica, final ReplicaReply reply) {
        if (!contains(replica) || reply.previous() != ReplicaReply.VALUE) {
            return false;
        }
        if (unsent.compareTo(ReplicaReply.VALUE, reply.previousTimestamp(), reply.previousWriterId(), false) < 0) {
            unsent.set(ReplicaReply.VALUE, reply.previousTimestamp(), reply.previousWriterId());
        }
        return true;
    }

    /** Whether a put with enough acknowledgements lacks the newest value that they have replaced. */
    boolean withholdValue(final OperationState op) {
        return mask != 0
                && op.write.previousKnown
                && op.found.candidate.compareTo(unsent, false) < 0
                && !op.sender.quorums.areMet(op.store.mask(Round.ANSWERED) & ~mask, op.required);
    }

    /** Whether a replica that was asked for the value is about to answer. A move to a newer ring would lose the acknowledgements. */
    boolean mayBeMadeUpFor(final OperationState op) {
        return !op.sender.isOverdue()
                && !op.awaitsRing()
                && op.sender.notSilentAmong(op.store.mask(Round.ASKED) & ~mask) != 0;
    }
}
