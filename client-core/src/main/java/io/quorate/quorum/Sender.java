package io.quorate.quorum;

import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;

/**
 * Sends an operation's requests, and retries failed ones: decides how often, with which backoff, and until when.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class Sender {

    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    final Attempts attempts = new Attempts();
    final Quorums quorums = new Quorums();

    long nowNs;
    long deadlineNs;
    long attemptTimeoutNs;
    int maxSends;
    private long backoffBaseNs;
    private long backoffCapNs;
    private long randomState;
    private int stampsItselfMask;
    private int sickMask;
    private int noVoteMask;
    /** Whether the operation is decided, so that failures are no longer retried. */
    private boolean stopped;
    /** Whether a store has been applied or is in doubt. */
    private boolean applied;
    /** Whether a replica has refused for a stale epoch. */
    private boolean refusedForEpoch;

    void clear(final long randomSeed) {
        attempts.clear();
        randomState = randomSeed;
        stopped = false;
        applied = false;
        clearReplicas();
    }

    /** Clears the replicas before new ones are set. */
    void clearReplicas() {
        stampsItselfMask = 0;
        sickMask = 0;
        noVoteMask = 0;
        quorums.clear();
        refusedForEpoch = false;
    }

    void limits(final long newAttemptTimeoutNs, final int sendsPerReplica, final long baseNs, final long capNs) {
        attemptTimeoutNs = newAttemptTimeoutNs;
        maxSends = Math.min(sendsPerReplica, Round.MAX_SENDS);
        backoffBaseNs = baseNs;
        backoffCapNs = capNs;
    }

    void replica(final int replica, final boolean stampsItself, final boolean isSick) {
        final int bit = 1 << replica;
        stampsItselfMask = stampsItself ? stampsItselfMask | bit : stampsItselfMask & ~bit;
        sickMask = isSick ? sickMask | bit : sickMask & ~bit;
    }

    void noteNoVote(final int replica) {
        noVoteMask |= 1 << replica;
    }

    void stop() {
        stopped = true;
    }

    void noteApplied() {
        applied = true;
    }

    /** Whether any replica has applied a store, or may still do so. */
    boolean mayHaveApplied() {
        return applied || attempts.isAnyStoreOpen();
    }

    /** Whether nothing has been applied yet, but an outstanding store may be. */
    boolean mayOnlyBeApplied() {
        return !applied && attempts.isAnyStoreOpen();
    }

    boolean awaitsRing() {
        return refusedForEpoch && !stopped;
    }

    boolean isOverdue() {
        return nowNs - deadlineNs >= 0;
    }

    /** Sends one request of a round to a replica. */
    void ask(final Round round, final int replica, final byte kind, final Effects out) {
        if (!attempts.hasRoom(replica)) {
            round.set(replica, Round.EXHAUSTED);
            return;
        }
        final int attempt = attempts.begin(round, replica);
        round.set(replica, Round.ASKED);
        round.addSends(replica, 1);
        final long attemptEndNs = nowNs + attemptTimeoutNs;
        // No retry follows the last attempt, so it may use all the time that is left.
        final boolean isCut = round.sends(replica) < maxSends && attemptEndNs - deadlineNs < 0;
        final byte asked = round.asksVersion(replica) ? ReplicaRequest.READ_VERSION : kind;
        out.send(replica, attempt, asked, isCut ? attemptEndNs : deadlineNs);
    }

    /** Handles a failed send of a round, and plans a retry if that can help; {@link #resend} must follow. */
    void failed(final Round round, final int replica, final int attempt, final int fate) {
        final boolean isFormer = attempts.isFormer(replica, attempt);
        attempts.end(replica, attempt);
        if (round.stores && fate == ReplicaListener.MAYBE_APPLIED) {
            applied = true;
        }
        if (isFormer || !round.is(replica, Round.ASKED)) {
            return;
        }
        round.noteTrouble(replica);
        if (fate == ReplicaListener.REFUSED) {
            round.set(replica, Round.REFUSED);
            return;
        }
        if (fate == ReplicaListener.STALE_EPOCH) {
            round.set(replica, Round.STALE);
            refusedForEpoch = true;
            return;
        }
        if (fate == QuorumMachine.NOT_YET) {
            round.addSends(replica, -1);
            holdBack(round, replica);
            return;
        }
        final boolean secondStoreHarms = round.stores && stampsItself(replica) && fate != ReplicaListener.NOT_SENT;
        if (secondStoreHarms || round.sends(replica) >= maxSends) {
            round.set(replica, Round.EXHAUSTED);
            return;
        }
        round.heldBack[replica] = 0;
        waitFor(round, replica, round.sends(replica), backoffCapNs);
    }

    /** Postpones a send that backpressure or the retry budget does not allow now. */
    private void holdBack(final Round round, final int replica) {
        round.heldBack[replica]++;
        final long leftNs = deadlineNs - nowNs;
        // Cap the pause, so that the send can still go out before the deadline.
        final long capNs = leftNs > backoffBaseNs ? Math.min(backoffCapNs, leftNs / 2) : backoffCapNs;
        waitFor(round, replica, round.heldBack[replica], capNs);
    }

    private void waitFor(final Round round, final int replica, final int failures, final long capNs) {
        final long atNs = nowNs + Backoff.fullJitterNs(failures, backoffBaseNs, capNs, nextRandom());
        if (stopped || atNs - deadlineNs >= 0) {
            round.set(replica, Round.EXHAUSTED);
            return;
        }
        round.set(replica, Round.WAITING);
        round.retryAtNs[replica] = atNs;
    }

    long nextRandom() {
        randomState += GOLDEN_GAMMA;
        long z = randomState;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /**
     * Sends the retries that are due, and requests a tick for the others. Nodes that are sick or lack data get neither while the quorum can be met without them: otherwise
     * every operation would wake the timer thread for as long as a replica is out.
     *
     * @param counted bit mask of the replicas that count already, or will without a retry
     * @param size of the quorum
     */
    void resend(final Round round, final byte kind, final int counted, final int size, final Effects out) {
        if (round.mask(Round.WAITING) != 0) {
            resendWaiting(round, kind, counted, size, out);
        }
    }

    private void resendWaiting(
            final Round round, final byte kind, final int counted, final int size, final Effects out) {
        for (int rest = worthARetry(round, counted, size); rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            if (round.retryAtNs[replica] - nowNs <= 0) {
                if (round.sends(replica) == 0 || out.mayRepeat()) {
                    ask(round, replica, kind, out);
                } else {
                    holdBack(round, replica);
                }
            }
        }
        // Anew, because a replica may just have run out of time or attempts.
        for (int rest = worthARetry(round, counted, size); rest != 0; rest &= rest - 1) {
            out.wakeAt(round.retryAtNs[Integer.numberOfTrailingZeros(rest)]);
        }
    }

    /** Bit mask of the replicas that wait for a retry, without those that are out and that the quorum does not need. */
    private int worthARetry(final Round round, final int counted, final int size) {
        final int waiting = round.mask(Round.WAITING);
        if ((waiting & (sickMask | noVoteMask)) == 0) {
            return waiting;
        }
        // One that lacks data may have it any moment, so it is a better hope than one that has failed.
        if (quorums.areMet(counted | round.firstAttemptMask(), size)) {
            return waiting & ~(sickMask | noVoteMask);
        }
        final int healthy = waiting & ~sickMask;
        return quorums.areMet(counted | round.mask(Round.ASKED) | healthy, size) ? healthy : waiting;
    }

    boolean stampsItself(final int replica) {
        return (stampsItselfMask & (1 << replica)) != 0;
    }
}
