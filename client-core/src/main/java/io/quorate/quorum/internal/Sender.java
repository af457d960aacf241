package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;

/**
 * Sends an operation's requests, and retries failed ones: decides how often, with which backoff, and until when.
 *
 * <p><b>Slow is not dead.</b> Silence ends no send of an undecided operation, so a late answer still counts. A request is
 * repeated only after a failure, or beside the silent one if the connection can lose messages. Only a request that the
 * node may receive twice needs the retry budget.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class Sender {

    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    /** Further sends to a silent replica end at their attempt timeout, or they would leave no place for the next phase. */
    private static final int MAX_AWAITED_SENDS = 3;

    private static final long[] NO_INSTANTS = {};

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
    private int unhealthyMask;
    private int noVoteMask;

    /** Replicas that are checked for silence at their {@link #checkAtNs}. */
    private int watchedMask;

    /**
     * When to check the replicas outside {@link #apartMask} for silence. First sends leave together, so they share this
     * field and need no array.
     */
    private long commonCheckAtNs;

    private int apartMask;
    private long[] checkAtNs = NO_INSTANTS;

    /** Replicas that were found silent since their latest send. */
    private int silentMask;
    /** Whether the operation is decided, so that failures are no longer retried. */
    private boolean stopped;
    /** Whether a store has been applied or is in doubt. */
    private boolean applied;
    /** Whether a replica has refused for a stale epoch. */
    private boolean refusedForEpoch;
    /** Replicas whose latest send has failed without a refusal. */
    private int failedMask;

    /** Allocates what only sends at different times need. Returns false if there is no memory: they then share one check. */
    boolean tryExpand() {
        try {
            if (checkAtNs.length == 0) {
                checkAtNs = new long[OperationLimits.MAX_REPLICAS];
            }
            return true;
        } catch (final OutOfMemoryError e) {
            return false;
        }
    }

    void clear(final long randomSeed) {
        attempts.clear();
        randomState = randomSeed;
        stopped = false;
        applied = false;
        watchedMask = 0;
        clearReplicas();
    }

    /** Clears the replicas before new ones are set. */
    void clearReplicas() {
        stampsItselfMask = 0;
        unhealthyMask = 0;
        noVoteMask = 0;
        silentMask = 0;
        quorums.clear();
        refusedForEpoch = false;
        failedMask = 0;
    }

    void limits(final long newAttemptTimeoutNs, final int sendsPerReplica, final long baseNs, final long capNs) {
        attemptTimeoutNs = newAttemptTimeoutNs;
        maxSends = Math.min(sendsPerReplica, Round.MAX_SENDS);
        backoffBaseNs = baseNs;
        backoffCapNs = capNs;
    }

    void replica(final int replica, final boolean stampsItself, final boolean isUnhealthy) {
        final int bit = 1 << replica;
        stampsItselfMask = stampsItself ? stampsItselfMask | bit : stampsItselfMask & ~bit;
        unhealthyMask = isUnhealthy ? unhealthyMask | bit : unhealthyMask & ~bit;
    }

    int healthyAmong(final int replicas) {
        return replicas & ~unhealthyMask;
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

    /** Whether nothing has been applied yet, but a store may be, at a replica that is expected to tell soon. */
    boolean mayOnlyBeApplied() {
        return !applied && attempts.isAnyStoreOpen() && !attempts.isStoreOpenAt(silentMask);
    }

    boolean awaitsRing() {
        return refusedForEpoch && !stopped;
    }

    boolean hasFailedEverywhere(final int n) {
        // A replica that stamps a store itself must not get it twice.
        return failedMask == (1 << n) - 1 && !stopped && (stampsItselfMask == 0 || !mayHaveApplied());
    }

    boolean isOverdue() {
        return nowNs - deadlineNs >= 0;
    }

    /** Like {@link #ask} for each replica. The first sends of an operation are alike, so their bookkeeping is done once. */
    void askAll(final Round round, final int n, final byte kind, final Effects out) {
        if (attempts.hasBegunAny()) {
            for (int i = 0; i < n; i++) {
                ask(round, i, kind, out);
            }
            return;
        }
        attempts.beginFirst(round, n);
        round.askFirst(n);
        if (watch(0, out)) {
            watchedMask = (1 << n) - 1;
            apartMask = 0;
        }
        out.sendFirst(n, kind, round.versionMask, deadlineNs);
    }

    /** Sends one request of a round to a replica. */
    void ask(final Round round, final int replica, final byte kind, final Effects out) {
        if (!attempts.hasCapacity(replica)) {
            stopRetrying(round, replica);
            return;
        }
        final int attempt = attempts.begin(round, replica);
        round.set(replica, Round.ASKED);
        round.addSends(replica, 1);
        silentMask &= ~(1 << replica);
        failedMask &= ~(1 << replica);
        final boolean isCut = watch(replica, out)
                && attempts.countOutstanding(replica) > MAX_AWAITED_SENDS
                && round.sends(replica) < maxSends
                && out.mayLose(replica);
        final byte asked = round.asksVersion(replica) ? ReplicaRequest.READ_VERSION : kind;
        out.send(replica, attempt, asked, isCut ? checkAtNs(replica) : deadlineNs);
    }

    /** Plans the next check of a replica for silence. Returns false if the deadline comes first. */
    private boolean watch(final int replica, final Effects out) {
        final long atNs = nowNs + attemptTimeoutNs;
        if (atNs - deadlineNs >= 0) {
            watchedMask &= ~(1 << replica);
            return false;
        }
        if (watchedMask == 0 || (atNs != commonCheckAtNs && !tryExpand())) {
            commonCheckAtNs = atNs;
        }
        if (atNs == commonCheckAtNs) {
            apartMask &= ~(1 << replica);
        } else {
            apartMask |= 1 << replica;
            checkAtNs[replica] = atNs;
        }
        watchedMask |= 1 << replica;
        out.wakeAt(atNs);
        return true;
    }

    private long checkAtNs(final int replica) {
        return (apartMask & 1 << replica) == 0 ? commonCheckAtNs : checkAtNs[replica];
    }

    /** Handles the replicas that have been silent for an attempt timeout; {@link #resend} must follow. */
    void checkSilence(final Round read, final Round store, final Effects out) {
        for (int rest = watchedMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            if (!attempts.isAnyOutstanding(replica)) {
                continue;
            }
            if (checkAtNs(replica) - nowNs > 0) {
                out.wakeAt(checkAtNs(replica));
            } else if (!out.isSilent(replica)) {
                watch(replica, out);
            } else if (stopped) {
                // Read repair and a client's close wait for the last send to end.
                out.endSends(replica);
            } else {
                silentMask |= 1 << replica;
                out.noteSilence(replica);
                onSilence(read, replica, out);
                onSilence(store, replica, out);
                watch(replica, out);
            }
        }
    }

    private void onSilence(final Round round, final int replica, final Effects out) {
        if (round.is(replica, Round.ASKED)) {
            round.noteTrouble(replica);
            if (out.mayLose(replica)) {
                planRetry(round, replica, ReplicaListener.MAYBE_APPLIED);
            }
        }
    }

    /** Handles a failed send of a round, and plans a retry if that can help; {@link #resend} must follow. */
    void failed(final Round round, final int replica, final int attempt, final int fate) {
        final boolean isFormer = attempts.isFormer(replica, attempt);
        attempts.end(replica, attempt);
        if (round.stores && fate == ReplicaListener.MAYBE_APPLIED) {
            applied = true;
        }
        // A silent send may be refused while its retry is waiting.
        if (isFormer || !(round.is(replica, Round.ASKED) || round.is(replica, Round.WAITING))) {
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
        failedMask |= 1 << replica;
        if (fate == QuorumMachine.NOT_YET) {
            round.addSends(replica, -1);
            holdBack(round, replica);
            return;
        }
        planRetry(round, replica, fate);
    }

    private void planRetry(final Round round, final int replica, final int fate) {
        final boolean hasLeft = fate != ReplicaListener.NOT_SENT;
        final boolean secondStoreHarms = round.stores && stampsItself(replica) && hasLeft;
        if (secondStoreHarms || round.sends(replica) >= maxSends || !round.tryExpand()) {
            stopRetrying(round, replica);
            return;
        }
        if (hasLeft) {
            round.noteReceived(replica);
        }
        round.heldBack[replica] = 0;
        waitFor(round, replica, round.sends(replica), backoffCapNs);
    }

    /** The replica can still vote while one of its sends is outstanding. */
    private void stopRetrying(final Round round, final int replica) {
        round.set(replica, attempts.isAnyVoteOpen(round, replica) ? Round.ASKED : Round.EXHAUSTED);
    }

    /** Postpones a send that backpressure or the retry budget does not allow now. */
    private void holdBack(final Round round, final int replica) {
        if (!round.tryExpand()) {
            stopRetrying(round, replica);
            return;
        }
        round.heldBack[replica]++;
        final long leftNs = deadlineNs - nowNs;
        // Cap the pause, so that the send can still go out before the deadline.
        final long capNs = leftNs > backoffBaseNs ? Math.min(backoffCapNs, leftNs / 2) : backoffCapNs;
        waitFor(round, replica, round.heldBack[replica], capNs);
    }

    private void waitFor(final Round round, final int replica, final int failures, final long capNs) {
        final long atNs = nowNs + Backoff.fullJitterNs(failures, backoffBaseNs, capNs, nextRandom());
        if (stopped || atNs - deadlineNs >= 0) {
            stopRetrying(round, replica);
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
     * Sends the retries that are due, and requests a tick for the others. Nodes that are unhealthy or lack data get
     * neither while the quorum can be met without them: otherwise every operation would wake the timer thread for as
     * long as a replica is out.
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
                if (!round.mayHaveReceived(replica) || out.mayRepeat() || out.hasRecovered(replica)) {
                    ask(round, replica, kind, out);
                } else {
                    holdBack(round, replica);
                }
            }
        }
        // Compute it again, because a replica may just have run out of time or attempts.
        for (int rest = worthARetry(round, counted, size); rest != 0; rest &= rest - 1) {
            out.wakeAt(round.retryAtNs[Integer.numberOfTrailingZeros(rest)]);
        }
    }

    /** Bit mask of the replicas that wait for a retry, without those that are out and that the quorum does not need. */
    private int worthARetry(final Round round, final int counted, final int size) {
        final int waiting = round.mask(Round.WAITING);
        if ((waiting & (unhealthyMask | noVoteMask)) == 0) {
            return waiting;
        }
        // If retries are needed, prefer a replica that lacks data to an unhealthy one: it may have its data any moment.
        if (quorums.areMet(counted | round.firstAttemptMask(), size)) {
            return waiting & ~(unhealthyMask | noVoteMask);
        }
        final int healthy = waiting & ~unhealthyMask;
        return quorums.areMet(counted | (round.mask(Round.ASKED) & ~silentMask) | healthy, size) ? healthy : waiting;
    }

    boolean stampsItself(final int replica) {
        return (stampsItselfMask & (1 << replica)) != 0;
    }
}
