package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * The complete state of one operation, for its state machine.
 *
 * <p><b>Threads.</b> Not thread-safe: the driver delivers one event at a time.
 *
 * <p><b>Allocation.</b> None in steady state: it is reused for one operation after another. Value buffers grow, and what a
 * healthy get does not need is made at its first use. So the states of such gets fill fewer cache lines.
 *
 * <p><b>Units.</b> {@code Ns} instants are on the driver's monotonic clock.
 */
public final class OperationState {

    final Sender sender = new Sender();
    final Findings found = new Findings();
    final Write write = new Write();
    private final StoreVotes votes = new StoreVotes();

    final Round read = new Round(false);
    final Round store = new Round(true);

    final ReadPlan plan = new ReadPlan();
    /** Whether a get follows {@link #plan}; otherwise it asks every replica for its value. */
    boolean planned;

    /** What a phase of an atomic key has heard; plain operations ignore it. */
    @Nullable
    Pairs pairs;

    int n;
    int required;
    /** So many replicas must answer on any ring, or all if it has fewer. */
    private int leastRequired;

    int confirmCount;
    boolean eventual;
    long medianReplyNs;
    int repairMask;
    int decision = Decision.NONE;
    boolean candidateFixed;
    boolean confirmed;
    private boolean retired;
    long silentAtNs;

    /** Creates a state that must be {@link #reset} before its first use. */
    public OperationState() {}

    /**
     * Prepares for a new operation. The driver then calls the other setters.
     *
     * @param replicaCount n, 1 to {@link OperationLimits#MAX_REPLICAS}
     * @param requiredCount replies or acks that decide: R of a get, W of a put
     * @param confirmReplicaCount replicas that must hold a get's result; unused by puts
     * @param eventualReads whether a get may return an unconfirmed result
     * @param randomSeed seed of this operation's jitter
     */
    public void reset(
            final int replicaCount,
            final int requiredCount,
            final int confirmReplicaCount,
            final boolean eventualReads,
            final long randomSeed) {
        sender.clear(randomSeed);
        leastRequired = 0;
        eventual = eventualReads;
        write.clear();
        decision = Decision.NONE;
        confirmed = false;
        retired = false;
        beginPhases(replicaCount, requiredCount, confirmReplicaCount);
    }

    /**
     * Moves an undecided operation to another ring. All phases start again, with the same version. The driver then calls {@link #replica} for
     * each replica, and {@link QuorumMachine#onRing}.
     *
     * <p>Outstanding sends to the former replicas continue. They no longer vote but may still be applied, so the operation retires only after
     * they have ended.
     *
     * @param replicaCount n of the new ring, 1 to {@link OperationLimits#MAX_REPLICAS}
     * @param requiredCount replies or acks that decide the phase that starts
     * @param confirmReplicaCount as for {@link #reset}
     */
    public void restart(final int replicaCount, final int requiredCount, final int confirmReplicaCount) {
        sender.attempts.leaveRing();
        sender.clearReplicas();
        beginPhases(replicaCount, Math.max(requiredCount, Math.min(leastRequired, replicaCount)), confirmReplicaCount);
    }

    private void beginPhases(final int replicaCount, final int requiredCount, final int confirmReplicaCount) {
        n = replicaCount;
        required = requiredCount;
        confirmCount = confirmReplicaCount;
        read.clear();
        store.clear();
        found.clear();
        votes.clear();
        planned = false;
        candidateFixed = false;
        write.superseded = false;
        // The previous state is now unknown: replicas may report what this operation itself has written.
        write.previousKnown = !mayHaveApplied();
    }

    /**
     * Sets the time limits.
     *
     * @param operationDeadlineNs instant at which the operation fails
     * @param attemptNs time after which a replica counts as silent
     * @param sendsPerReplica how often the same request may be sent to one replica, 1 to 255
     * @param baseNs bound of the first retry's backoff
     * @param capNs largest bound of the backoff
     * @param medianNs median reply time; how long a get waits for silent replicas before it writes back to them
     */
    public void limits(
            final long operationDeadlineNs,
            final long attemptNs,
            final int sendsPerReplica,
            final long baseNs,
            final long capNs,
            final long medianNs) {
        sender.deadlineNs = operationDeadlineNs;
        sender.limits(attemptNs, sendsPerReplica, baseNs, capNs);
        medianReplyNs = medianNs;
    }

    /**
     * Sets the capabilities and health of a replica.
     *
     * @param replica index in the preference list
     * @param order rank of its node by name; the highest wins ties that nothing else decides
     * @param knowsWriterIds whether it keeps writer ids
     * @param stampsItself whether it ignores a put's timestamp and uses its own clock
     * @param isUnhealthy whether its node is unhealthy; such a replica gets requests, but retries only if the quorum
     *     needs it
     */
    public void replica(
            final int replica,
            final int order,
            final boolean knowsWriterIds,
            final boolean stampsItself,
            final boolean isUnhealthy) {
        found.replica(replica, order, knowsWriterIds, stampsItself);
        sender.replica(replica, stampsItself, isUnhealthy);
    }

    /**
     * Notes that a replica lacks data. That usually outlasts an operation, so it gets retries only once the first attempts at the others cannot suffice.
     *
     * @param replica its index
     */
    public void noteNoVote(final int replica) {
        sender.noteNoVote(replica);
    }

    /**
     * Makes the operation need its quorums in two placements, because members are changing. Call it after {@link #reset} or {@link #restart}.
     *
     * @param present bit mask of the replicas after the change
     * @param former bit mask of the replicas before the change
     */
    public void changing(final int present, final int former) {
        sender.quorums.changing(present, former);
    }

    /**
     * Makes a get ask for less than every replica's value, until it {@link #restart restarts}. Only if members do not
     * change, and all replicas keep writer ids and answer {@link ReplicaRequest#READ_VERSION}.
     *
     * @return the plan, which the driver must fill before the get begins
     */
    public ReadPlan planRead() {
        plan.expand();
        planned = true;
        return plan;
    }

    /** {@return whether this is a get that follows a {@link ReadPlan}} */
    public boolean isPlanned() {
        return planned;
    }

    /**
     * {@return whether a get with a plan expects a large value, and its latest read of a replica asks for it}
     *
     * @param replica index in the preference list
     */
    public boolean asksLargeValue(final int replica) {
        return planned && plan.asksOneValue() && !read.asksVersion(replica);
    }

    /** {@return bit mask of the replicas that have told a get of a newer version than any whose value it has} */
    public int replicasAhead() {
        return planned ? found.ahead() : 0;
    }

    /** {@return bit mask of the replicas that a planned get of only a quorum leaves out, by their costs} */
    public int sparedReplicas() {
        return plan.spared(this);
    }

    /** Marks this write as a retry of an in-doubt one: whatever its outcome, it may already have been applied. */
    public void sentBefore() {
        sender.noteApplied();
    }

    /**
     * Raises the quorum, even after a {@link #restart}.
     *
     * @param count replies or acks; {@link OperationLimits#MAX_REPLICAS} for those of all replicas
     */
    public void needAtLeast(final int count) {
        leastRequired = count;
        required = Math.max(required, Math.min(count, n));
    }

    /** Makes a get return only a confirmed result, overriding {@link #reset}. */
    public void confirmAlways() {
        eventual = false;
    }

    /**
     * Sets the replicas that a read repair writes to.
     *
     * @param replicas bit mask of indices in the preference list
     */
    public void repairTargets(final int replicas) {
        repairMask = replicas;
    }

    /**
     * Frees the memory of large values. Call {@link #reset} before the next use.
     *
     * @param largestKeptBytes largest size in bytes that each buffer may keep
     */
    public void release(final int largestKeptBytes) {
        found.release(largestKeptBytes);
    }

    /**
     * Sets the time of the next event.
     *
     * @param instantNs instant on the driver's clock
     */
    public void nowNs(final long instantNs) {
        sender.nowNs = instantNs;
    }

    /**
     * Records which store a replica's answer came from. Each store has one vote, however many names lead to it.
     *
     * @param replica index in the preference list
     * @param high first half of the store's UUID
     * @param low second half; both are 0 if the node does not report it
     * @return false if another replica has already answered from the same store
     */
    public boolean admitVote(final int replica, final long high, final long low) {
        return votes.admit(replica, high, low);
    }

    /**
     * Reserves memory for a reply's value before the machine handles the reply. Running out of memory half-way would pair a version with another
     * version's value.
     *
     * @param replica index in the preference list
     * @param valueLength length of the reply's value in bytes
     */
    public void reserve(final int replica, final int valueLength) {
        found.reserve(replica, valueLength, candidateFixed && decision == Decision.NONE);
    }

    /**
     * Marks an outstanding send as never applied, ahead of its failure event. A driver with several failures marks all of them first, so that a
     * decision at the first one takes the others into account.
     *
     * @param replica index in the preference list
     * @param attempt number that {@link Effects#send} was given
     */
    public void surelyNotApplied(final int replica, final int attempt) {
        sender.attempts.surelyNotApplied(replica, attempt);
    }

    /**
     * Ends an undecided operation from outside. No effect on a decided one.
     *
     * @param reason {@link Decision#CANCELLED}, {@link Decision#CLOSED}, or {@link Decision#REPLICAS} if a new ring has too few
     * @param out receives the effects
     */
    public void abandon(final int reason, final Effects out) {
        if (decision == Decision.NONE) {
            decide(reason, out);
        }
        retireIfDone(out);
    }

    /**
     * Moves the deadline of an operation that has not begun.
     *
     * @param instantNs the new one
     */
    public void deadlineNs(final long instantNs) {
        sender.deadlineNs = instantNs;
    }

    /**
     * Keeps a wait in the client from making a get's replicas look late.
     *
     * @param waitedNs time from the call until the machine begins
     */
    public void postponeHedge(final long waitedNs) {
        plan.postpone(waitedNs);
    }

    /**
     * Handles a tick of an operation that has not begun. It has sent nothing, so at its deadline it is not applied.
     *
     * @param out receives the effects
     */
    public void awaitBegin(final Effects out) {
        checkDeadline(Decision.DEADLINE, out);
        retireIfDone(out);
    }

    /** {@return one of {@link Decision}, {@link Decision#NONE} while it is undecided} */
    public int decision() {
        return decision;
    }

    /** {@return whether the last send has ended and nothing more will be sent} */
    public boolean isRetired() {
        return retired;
    }

    /** {@return whether an undecided operation was refused for a stale epoch, so that a newer ring would help} */
    public boolean awaitsRing() {
        return sender.awaitsRing();
    }

    /** {@return whether the latest send to each replica has failed, and the operation may be tried elsewhere} */
    public boolean hasFailedEverywhere() {
        return sender.hasFailedEverywhere(n);
    }

    /** {@return the state that a get found, or the one before a put} */
    public Held candidate() {
        return found.candidate;
    }

    /** {@return the value of the {@link #candidate()}, empty if there is none} */
    public ValueBuffer candidateValue() {
        return found.value;
    }

    /** {@return the state that a get writes back: the candidate at its R-th reply} */
    public Held writtenBack() {
        return found.fixed;
    }

    /**
     * {@return the state that a replica has reported; not {@link Held#isKnown known} until it has answered}
     *
     * @param replica index in the preference list
     */
    public Held held(final int replica) {
        return found.held(replica);
    }

    /** {@return bit mask of replicas that reported something older than the newest state seen; 0 if repair would be unsound} */
    public int staleReplicas() {
        return found.staleReplicas();
    }

    /** {@return the version that a put or delete stores, and what it learnt} */
    public Write write() {
        return write;
    }

    /** {@return whether enough replicas hold the get's result} */
    public boolean confirmed() {
        return confirmed;
    }

    /** {@return whether two replicas had different values with the same timestamp} */
    public boolean tied() {
        return found.tied;
    }

    /** {@return whether any replica may have applied a store of this operation, or may still do so} */
    public boolean mayHaveApplied() {
        return sender.mayHaveApplied();
    }

    /** {@return the time of the current event} */
    public long nowNs() {
        return sender.nowNs;
    }

    /** {@return the number of replies or acks needed; for a get with a fixed candidate, of replicas that hold it} */
    public int needed() {
        return candidateFixed ? confirmCount : required;
    }

    /** {@return the number of replies or acks so far; for a get with a fixed candidate, of replicas that hold it} */
    public int got() {
        final int answered = planned ? found.votes() : (write.storing ? store : read).mask(Round.ANSWERED);
        final int counted = candidateFixed ? found.holders() : answered;
        return needed() - sender.quorums.missing(counted, needed());
    }

    /** {@return whether a get had to write back} */
    public boolean wroteBack() {
        return store.hasSent();
    }

    /**
     * {@return the number of sends to a replica, in all phases}
     *
     * @param replica index in the preference list
     */
    public int sends(final int replica) {
        return read.sends(replica) + store.sends(replica);
    }

    /**
     * {@return whether the last request to a replica was a retry}
     *
     * @param replica index in the preference list
     * @param kind kind of the last request, one of the constants of {@link ReplicaRequest}
     */
    public boolean isRepeated(final int replica, final byte kind) {
        final boolean reads = kind == ReplicaRequest.READ
                || kind == ReplicaRequest.READ_VERSION
                || (kind == ReplicaRequest.READ_PAIR && !write.storing);
        return (reads ? read : store).mayHaveReceived(replica);
    }

    /**
     * {@return whether a send to a replica is outstanding}
     *
     * @param replica index in the preference list
     */
    public boolean isOutstanding(final int replica) {
        return sender.attempts.isAnyOutstanding(replica);
    }

    /**
     * {@return whether the machine still waits for the end of a send}
     *
     * @param replica index in the preference list
     * @param attempt number that {@link Effects#send} was given
     */
    public boolean isAwaited(final int replica, final int attempt) {
        return sender.attempts.isOutstanding(replica, attempt);
    }

    /** Whether so many replicas hold a get's result that no later get can miss it. */
    boolean isHeldByEnough(final int holders) {
        return sender.quorums.areMet(holders, confirmCount);
    }

    /** Whether a get's candidate is confirmed. No later get can find less than "absent". */
    boolean isConfirmed(final int result, final int holders) {
        return (result == ReplicaReply.ABSENT && !found.ownTimestamps) || isHeldByEnough(holders);
    }

    /** Whether a get with enough votes returns its candidate at once. */
    boolean needsNoWriteBack(final boolean isConfirmed) {
        return isConfirmed || eventual || found.ownTimestamps;
    }

    /** Sends the first request of a round to every replica. */
    void askAll(final Round round, final byte kind, final Effects out) {
        sender.askAll(round, n, kind, out);
    }

    /** Handles a send that ended without an answer. */
    void failed(final int replica, final int attempt, final int fate) {
        sender.failed(sender.attempts.isStore(replica, attempt) ? store : read, replica, attempt, fate);
    }

    /**
     * Whether a refused write, so far applied nowhere, is still outstanding at other replicas. If they refuse it too, the caller can be told
     * that it was surely not applied. The wait ends when one of them is silent.
     */
    boolean awaitsOtherRefusals() {
        return sender.mayOnlyBeApplied() && store.mask(Round.REFUSED) != 0;
    }

    /**
     * Retries missing replies of a read round, and decides the operation if too few can still arrive.
     *
     * @return true once there are enough replies
     */
    boolean awaitAnswers(final Round round, final byte kind, final Effects out) {
        final int answered = round.mask(Round.ANSWERED);
        if (sender.quorums.areMet(answered, required)) {
            return true;
        }
        sender.resend(round, kind, answered, required, out);
        if (!sender.quorums.areMet(answered | round.openMask(), required)) {
            decideImpossible(out);
        }
        return false;
    }

    /**
     * Ends an undecided operation at its deadline. Before that, requests the ticks that it still needs, because each tick clears all requests.
     */
    void checkDeadline(final int reason, final Effects out) {
        if (decision == Decision.NONE && sender.isOverdue()) {
            decide(reason, out);
        }
        sender.checkSilence(read, store, out);
        if (decision != Decision.NONE) {
            return;
        }
        out.wakeAt(sender.deadlineNs);
        if (candidateFixed && silentAtNs - sender.nowNs > 0) {
            out.wakeAt(silentAtNs);
        }
    }

    /** Decides that the quorum can no longer be met. Past the deadline, the reason is the deadline. */
    void decideImpossible(final Effects out) {
        decide(sender.isOverdue() ? Decision.DEADLINE : Decision.REPLICAS, out);
    }

    void decide(final int newDecision, final Effects out) {
        decision = newDecision;
        sender.stop();
        out.decide(newDecision);
    }

    /** Retires the operation once it is decided and no send is outstanding. */
    void retireIfDone(final Effects out) {
        if (decision != Decision.NONE && !sender.attempts.isAnyOutstanding() && !retired) {
            found.promoteNewest();
            retired = true;
            out.retire();
        }
    }
}
