package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.SendWindows;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Progress;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.Agreement;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.QuorumMachine;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.util.Arrays;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs up to {@link Chunk#MAX_KEYS} keys of a batch as one operation, with one admission, deadline, ring and answer.
 *
 * <p>It sends each key once to every replica, and decides only {@link Agreement}. Anything else makes it
 * {@linkplain HandOver hand the key over} to an ordinary slot, its <i>successor</i>:
 *
 * <ul>
 *   <li>a reply that differs, has a large value, or is from a doubtful store; for read repair also after the decision;
 *   <li>a failure, unless the others suffice, and the replica is known to be out or its connection is full;
 *   <li>silence for far longer than other keys took, or until a hedge, an attempt timeout or the deadline is due;
 *   <li>a cancellation, or the client's close;
 *   <li>before any send: a key that moves to other members, or has too few healthy replicas.
 * </ul>
 *
 * <p>Writes first read their {@link ChunkVersions}, and are then stored together. A key that gets too few versions in time is handed over with
 * its reads.
 *
 * <p>The ends of the chunk's sends still arrive here, and are passed on. A send's id has the key's position in place
 * of an attempt number. The chunk is decided when it has no undecided key, and retires when its last send has ended.
 *
 * <p><b>Threads.</b> As {@link OperationSlot}. <b>Allocation.</b> None in steady state.
 */
public final class ChunkSlot extends SendingSlot {

    private static final long NO_SUCCESSOR = 0;

    /** The first slots, used at normal load, may keep larger buffers than the many that only a burst needs. */
    private static final int USUAL_SLOTS = 64;

    /** Keys that have agreed hold their capacity until the chunk ends. So slower ones get only a few of their reply times. */
    private static final int STRAGGLER_FACTOR = 3;

    private static final long MIN_STRAGGLER_NS = 5_000_000;

    private final int keptBytes;
    private final Permit permit;
    private final OperationSetup setup;
    private final HandOver handOver;
    private final ReadPlanner reads;
    private final OperationAccounting accounting;
    private final Env env;

    private final OperationState rules = new OperationState();
    private final OutgoingRequest request = new OutgoingRequest(rules);
    private final ChunkKeys keys = new ChunkKeys();
    private final ChunkSends sends = new ChunkSends();
    private final ChunkVersions versions = new ChunkVersions();
    private final Agreement agreement = new Agreement(rules);
    private final ChunkAnswer answer;
    private final ChunkReports reports;
    private final ChunkPhase versionPhase;
    private final ChunkPhase valuePhase;

    /** For each key, the id of its successor. */
    private long[] successors = {};

    private boolean isDecided;
    private boolean hasStragglerLimit;
    private boolean hasDropped;
    private boolean isDisowned;
    private @Nullable Progress progress;

    /** When keys without agreement are handed over. */
    private long handOverAtNs;

    /** The index of the node whose answer has last completed the version of a key, or -1. */
    private int versionNode;

    /** {@code number} counts the slots of chunks, from 0. */
    public ChunkSlot(
            final int index,
            final int number,
            final SendWindows windows,
            final AdmissionGate gate,
            final Shards shards,
            final OperationSetup setup,
            final HandOver handOver,
            final ReadPlanner reads,
            final OperationAccounting accounting,
            final Env env,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        super(index, shards, metrics, listener);
        this.keptBytes = (number < USUAL_SLOTS ? Chunk.MAX_KEYS : 1) * Chunk.MAX_ENTRY_BYTES;
        this.permit = newPermit(windows);
        this.setup = setup;
        this.handOver = handOver;
        this.reads = reads;
        this.accounting = accounting;
        this.env = env;
        this.answer = new ChunkAnswer(keys, agreement, gate, accounting, listener);
        this.reports = new ChunkReports(keys, answer, accounting.slowCalls(), listener);
        this.versionPhase = new ChunkPhase.OfVersions(versions, sends, answer);
        this.valuePhase = new ChunkPhase.OfValues(keys, versions, sends, agreement, answer, this::hasSuccessor);
    }

    // ---- start

    /** Fill them before {@link #start}. */
    ChunkKeys keys() {
        return keys;
    }

    /** Hands the chunk to its shard, and returns its id. If this throws, it has not started. */
    long start(final Chunk chunk) {
        weight = keys.count();
        if (successors.length < weight) {
            successors = new long[weight];
        }
        Arrays.fill(successors, NO_SUCCESSOR);
        sends.reset(
                weight + (keys.lacksVersion(0) ? ChunkVersions.FIRST_PLACE : 0),
                keys.ring().nodeCount());
        versions.clear();
        agreement.reset(weight, keys.areGets());
        permit.clear();
        isDecided = false;
        hasStragglerLimit = false;
        hasDropped = false;
        isDisowned = false;
        handOverAtNs = keys.calledNs();
        progress = WaitingCaller.progressOf(chunk);
        versionNode = -1;
        reports.begin(chunk);
        answer.open(chunk);
        return shards.start(this, keys.hash(0), keys.calledNs());
    }

    @Override
    protected void onStart(final Shard owner, final int verdict) {
        shard = owner;
        try {
            final long timeoutNs = keys.deadlineNs() - keys.calledNs();
            if (isStartedByOwner()) {
                answer.extendTo(extended(keys.deadlineNs(), elapsedNs()));
            }
            final long nowNs = shard.nowNs();
            permit.beforeChunk(weight, nowNs);
            if (verdict != Decision.NONE
                    || Permit.isTooLate(nowNs, keys.deadlineNs(), timeoutNs)
                    || permit.exceedsWindow(weight)) {
                handOverAll(verdict);
            } else if (permit.tryTake(weight)) {
                sendAll();
            } else {
                reports.times.onQueued();
                permit.enqueue(weight, keys.deadlineNs(), timeoutNs, progress, nowNs);
                awaitWindow();
            }
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        afterEvent();
    }

    private void awaitWindow() {
        final long nowNs = shard.nowNs();
        final Permit.Turn turn = permit.turn(nowNs);
        if (turn == Permit.Turn.SHED) {
            handOverAll(Decision.DEADLINE);
        } else if (turn == Permit.Turn.TOO_LATE || permit.exceedsWindow(weight)) {
            handOverAll(Decision.NONE);
        } else if (turn == Permit.Turn.ADMITTED) {
            permit.endWait();
            permit.keepAdmitted(weight);
            sendAll();
        } else if (keys.topology().mayLackQuorum(setup.largestQuorum())) {
            // A single key may bypass a window that is full of keys without a quorum.
            handOverAll(Decision.NONE);
        } else {
            shard.wakeAt(this, nowNs + Math.min(setup.attemptTimeoutNs(), permit.latestBeginNs() + 1 - nowNs));
            permit.keepWaiting(nowNs);
        }
    }

    private void sendAll() {
        final boolean readsFirst = keys.lacksVersion(0);
        if (!(readsFirst ? answer.isOwed() : answer.tryAllowSends())) {
            handOverAll(Decision.CANCELLED);
            return;
        }
        final long nowNs = keys.calledNs() + elapsedNs();
        keys.prepare(setup, rules, request, keys.ring().replicaCount(), true);
        sends.begin(keys.topology(), nowNs);
        reports.times.onSent(nowNs);
        permit.onSent(weight, keys.deadlineNs() - keys.calledNs(), nowNs);
        if (readsFirst) {
            versions.begin(weight, setup.versionQuorum(keys.ring()), nowNs);
        }
        final boolean areAllHealthy = keys.topology().areAllHealthy();
        for (int key = 0; key < weight; key++) {
            if (keys.ring().formerReplicas(keys.ringSlot(key)) != 0 || !(areAllHealthy || hasHealthyQuorum(key))) {
                handOverUnsent(key);
            } else if (readsFirst) {
                versions.await();
                keys.copyKeyTo(key, request);
                send(versionPhase, key, nowNs);
            } else {
                keys.copyTo(key, request, rules);
                send(valuePhase, key, nowNs);
                if (keys.isPlanned(key)) {
                    keys.node(key, keys.valueReplica(key)).largeValueSpeed().asked(nowNs);
                }
            }
        }
        awaitReplies(nowNs);
    }

    /** Ends the first phase of writes. */
    private void storeAll() {
        final long wallUs = setup.versions().wallUs();
        for (int key = 0; key < weight; key++) {
            if (answer.isUndecided(key) && !versions.isKnown(key)) {
                handOver(key, Decision.NONE);
            } else if (answer.isUndecided(key) && !versions.tryStamp(key, setup.versions(), wallUs, keys)) {
                handOverUnsent(key);
            }
        }
        versions.end();
        hasStragglerLimit = false;
        if (!answer.tryAllowSends()) {
            handOverAll(Decision.CANCELLED);
            return;
        }
        final long nowNs = keys.calledNs() + elapsedNs();
        if (nowNs - keys.deadlineNs() >= 0) {
            handOverAll(Decision.DEADLINE);
            return;
        }
        sends.begin(keys.topology(), nowNs);
        if (!answer.isComplete()) {
            permit.onVersionsRead(nowNs);
            reports.times.endVersionsOfChunk(
                    versionNode < 0 ? null : keys.topology().node(versionNode).name(), nowNs);
        }
        for (int key = 0; key < weight; key++) {
            if (answer.isUndecided(key)) {
                keys.copyTo(key, request, rules);
                send(valuePhase, key, nowNs);
            }
        }
        awaitReplies(nowNs);
    }

    private void handOverUnsent(final int key) {
        permit.releaseOne(shard.nowNs());
        handOver(key, Decision.NONE);
    }

    private void awaitReplies(final long nowNs) {
        final long attemptNs = Math.min(setup.attemptTimeoutNs(), keys.deadlineNs() - nowNs);
        handOverAtNs = nowNs + (keys.hasPlans() ? Math.min(attemptNs / 2, reads.hedgeDueNs(nowNs) - nowNs) : attemptNs);
        shard.wakeAt(this, handOverAtNs);
    }

    private boolean hasHealthyQuorum(final int key) {
        int healthy = 0;
        for (int replica = 0; replica < keys.ring().replicaCount(); replica++) {
            healthy |= keys.node(key, replica).isUnhealthy() ? 0 : 1 << replica;
        }
        return agreement.isPossibleAmong(healthy);
    }

    /** Sends what {@link #request} holds to every replica. */
    private void send(final ChunkPhase phase, final int key, final long nowNs) {
        final int replicaCount = keys.ring().replicaCount();
        setup.identify(request, keys.ring().epoch());
        reports.of(key).identify(request);
        sends.beginKey(phase.placeOf(key), replicaCount, request.requestId());
        for (int replica = 0; replica < replicaCount; replica++) {
            final int nodeIndex = keys.nodeIndex(key, replica);
            request.kind(phase.requestKind(key, replica));
            transmit(
                    idOf(phase, key, replica),
                    keys.topology(),
                    nodeIndex,
                    sends.rosters()[nodeIndex],
                    request,
                    nowNs,
                    keys.deadlineNs());
        }
    }

    private long idOf(final ChunkPhase phase, final int key, final int replica) {
        return Correlation.of(generation(), index, replica, phase.placeOf(key));
    }

    private static int placeOf(final long correlationId) {
        return Correlation.attempt(correlationId);
    }

    private static int keyOf(final long correlationId) {
        return ChunkVersions.keyAt(placeOf(correlationId));
    }

    private ChunkPhase phaseOf(final long correlationId) {
        return placeOf(correlationId) >= ChunkVersions.FIRST_PLACE ? versionPhase : valuePhase;
    }

    /** The shard's cached time may be older than the call. */
    private long elapsedNs() {
        return Math.max(0, shard.nowNs() - keys.calledNs());
    }

    // ---- the ends of sends

    @Override
    protected boolean claim(final long correlationId) {
        return sends.claim(placeOf(correlationId), Correlation.replica(correlationId));
    }

    @Override
    protected void noteNotApplied(final long correlationId) {
        final int key = keyOf(correlationId);
        final int replica = Correlation.replica(correlationId);
        sends.noteNotApplied(placeOf(correlationId), replica);
        final OperationSlot successor = awaiting(phaseOf(correlationId), key, replica);
        if (successor != null) {
            successor.noteNotApplied(Correlation.firstSend(successors[key], replica));
        }
    }

    @Override
    protected void noteLost(final long correlationId) {
        sends.noteLost(placeOf(correlationId), Correlation.replica(correlationId));
        shard.wakeAt(this, shard.nowNs());
    }

    @Override
    protected boolean onCheckedReply(final long correlationId, final Node node, final ReplicaReply reply) {
        if (!claim(correlationId)) {
            return false;
        }
        takeReply(correlationId, true, reply);
        return true;
    }

    @Override
    protected void onReply(final long correlationId, final ReplicaReply reply) {
        takeReply(correlationId, false, reply);
    }

    private void takeReply(final long correlationId, final boolean isStoreChecked, final ReplicaReply reply) {
        final ChunkPhase phase = phaseOf(correlationId);
        final int key = keyOf(correlationId);
        final int replica = Correlation.replica(correlationId);
        final boolean isTaken = phase.isOwn(key)
                && (phase instanceof ChunkPhase.OfVersions
                        ? tryCountVersion(key, replica, isStoreChecked, reply)
                        : tryCount(key, replica, isStoreChecked, reply));
        final OperationSlot successor = isTaken ? null : claimAtSuccessor(key, replica);
        if (successor != null) {
            successor.onReply(Correlation.firstSend(successors[key], replica), reply);
        }
        sends.end(phase.placeOf(key), replica);
        afterEvent();
    }

    /** Returns false if the reply needs the key's machine. */
    private boolean tryCountVersion(
            final int key, final int replica, final boolean isStoreChecked, final ReplicaReply reply) {
        if (!admitsVote(key, replica, isStoreChecked, reply)) {
            return !versionPhase.awaits(key);
        }
        final boolean completes = versions.isReading() && answer.isUndecided(key) && versions.add(key, replica, reply);
        try {
            if (completes) {
                versionNode = keys.nodeIndex(key, replica);
                limitStragglers();
            }
            record(versionPhase, key, replica, false, reply);
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        return true;
    }

    private boolean admitsVote(
            final int key, final int replica, final boolean isStoreChecked, final ReplicaReply reply) {
        final int nodeIndex = keys.nodeIndex(key, replica);
        final long high = reply.incarnationHigh();
        final long low = reply.incarnationLow();
        return (isStoreChecked || keys.topology().node(nodeIndex).isItsStore(high, low))
                && sends.admitsStore(nodeIndex, high, low);
    }

    /** Returns false if the reply needs the key's machine. */
    private boolean tryCount(final int key, final int replica, final boolean isStoreChecked, final ReplicaReply reply) {
        final boolean isLate = !answer.isUndecided(key);
        boolean isCounted = false;
        try {
            isCounted = admitsVote(key, replica, isStoreChecked, reply)
                    && ((isLate && !keys.areGets())
                            || agreement.add(key, replica, keys.asksVersion(key, replica), reply));
            final boolean decides = isCounted && !isLate && agreement.tryDecide(key);
            if (decides) {
                answer.agreed(key, elapsedNs());
            }
            if (isCounted) {
                record(valuePhase, key, replica, isLate, reply);
            }
            if (decides) {
                reports.tryExplain(key, replica, sends.open(key) & ~(1 << replica), elapsedNs());
                recordDecision(key);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        return isCounted;
    }

    private void recordDecision(final int key) {
        limitStragglers();
        reports.decided(key, Decision.OK);
        if (keys.areGets()) {
            reads.found(keys.hash(key), agreement.exists(key), agreement.valueLength(key));
        }
        if (keys.isPlanned(key)) {
            reads.succeeded(keys.hash(key), shard.nowNs() - sends.sentNs());
        }
    }

    private void limitStragglers() {
        if (hasStragglerLimit) {
            return;
        }
        hasStragglerLimit = true;
        final long nowNs = shard.nowNs();
        final long waitNs = Math.max(MIN_STRAGGLER_NS, STRAGGLER_FACTOR * (nowNs - sends.sentNs()));
        handOverAtNs = nowNs + Math.min(waitNs, handOverAtNs - nowNs);
        // The rest of the frame usually decides all keys. Only otherwise does this tick set the timer.
        shards.tick(id());
    }

    private void record(
            final ChunkPhase phase, final int key, final int replica, final boolean isLate, final ReplicaReply reply) {
        final Node node = keys.node(key, replica);
        final long replyNs = Math.max(0, shard.nowNs() - phase.sentNs());
        if (!shard.traffic().isRepeat(node, replyNs)) {
            shard.traffic().replied(node, replyNs);
            accounting.heard(node, shard.nowNs(), replyNs, reply);
            if (keys.isPlanned(key)) {
                reads.replied(node, !keys.asksVersion(key, replica), sends.sentNs(), replyNs);
            }
        }
        final ReadObserver observer = reports.observerOf(key);
        if (observer != null) {
            observer.onReply(node, keys.requestKind(key, replica), reply);
        }
        accounting.observe(node, reply);
        if (isLate) {
            noteLateReply(node, replyNs);
        }
        if (reports.isTraced() && !hasSuccessor(key)) {
            reports.of(key).replied(node, phase.requestKind(key, replica), replyNs, elapsedNs());
        }
    }

    @Override
    protected void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        takeFailure(
                phaseOf(correlationId), keyOf(correlationId), Correlation.replica(correlationId), fate, code, detail);
        afterEvent();
    }

    private void takeFailure(
            final ChunkPhase phase,
            final int key,
            final int replica,
            final int fate,
            final int code,
            final @Nullable String detail) {
        final int end = QuorumMachine.fateOf(fate, code);
        if (phase.isOwn(key) && (!phase.awaits(key) || canDoWithout(phase, key, replica, end, code, detail))) {
            recordFailure(phase, key, replica, end, code, detail);
        } else {
            final OperationSlot successor = claimAtSuccessor(key, replica);
            if (successor != null) {
                successor.onFailure(Correlation.firstSend(successors[key], replica), fate, code, detail);
            }
        }
        sends.end(phase.placeOf(key), replica);
    }

    private void recordFailure(
            final ChunkPhase phase,
            final int key,
            final int replica,
            final int end,
            final int code,
            final @Nullable String detail) {
        try {
            final Node node = keys.node(key, replica);
            node.failedInEpoch(keys.ring().epoch(), code);
            if (!isDecided && !isOut(node, code) && phase.isUnderWay()) {
                limitStragglers();
            }
            accounting.failed(node, keys.operation(), phase.sentNs(), shard.nowNs(), end, code, detail);
            if (!hasSuccessor(key)) {
                reports.of(key).failed(node, phase.requestKind(key, replica), shard.nowNs() - phase.sentNs(), code);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
    }

    /** A machine does not retry such a replica while the others suffice. */
    private static boolean isOut(final Node node, final int code) {
        return code == ReplicaListener.CODE_NO_VOTE || node.isUnhealthy();
    }

    /** Whether the key's machine would only wait after this failure: for the others, or for a connection to drain. */
    private boolean canDoWithout(
            final ChunkPhase phase,
            final int key,
            final int replica,
            final int fate,
            final int code,
            final @Nullable String detail) {
        final boolean waits = fate == QuorumMachine.NOT_YET || isOut(keys.node(key, replica), code);
        final int others = (agreement.voters(key) | sends.open(phase.placeOf(key))) & ~(1 << replica);
        return waits
                && fate != ReplicaListener.STALE_EPOCH
                && keys.valueReplica(key) != replica
                && phase.isPossibleWith(key, others)
                && sends.admitsFailure(keys.nodeIndex(key, replica), fate, code, detail);
    }

    // ---- hand-over

    /** Hands the key over if it is not yet. Returns its successor, unless that has stopped waiting for this send. */
    private @Nullable OperationSlot claimAtSuccessor(final int key, final int replica) {
        if (!hasSuccessor(key)) {
            handOver(key, Decision.NONE);
        }
        final OperationSlot successor = successorOf(key);
        if (successor != null && successor.claim(Correlation.firstSend(successors[key], replica))) {
            return successor;
        }
        metrics.increment(Counter.STRAY_REPLIES);
        return null;
    }

    private boolean hasSuccessor(final int key) {
        return successors[key] != NO_SUCCESSOR;
    }

    private @Nullable OperationSlot successorOf(final int key) {
        return hasSuccessor(key) ? (OperationSlot) shard.find(successors[key]) : null;
    }

    /** The key's successor, if that waits for the chunk's send to a replica. */
    private @Nullable OperationSlot awaiting(final ChunkPhase phase, final int key, final int replica) {
        final OperationSlot successor = phase.isThatOfSuccessor(key) ? successorOf(key) : null;
        return successor != null && successor.expects(Correlation.firstSend(successors[key], replica))
                ? successor
                : null;
    }

    private void handOverAll(final int verdict) {
        versions.end();
        if (permit.isQueued()) {
            permit.endWait();
            leaveWindow();
        }
        for (int key = 0; key < weight; key++) {
            if (answer.isUndecided(key)) {
                handOver(key, verdict);
            }
        }
    }

    /** Never throws. A {@code verdict} ends the successor at once. */
    private void handOver(final int key, final int verdict) {
        final boolean isReading = versionPhase.awaits(key);
        if (isReading) {
            versions.giveUp();
        }
        try {
            if (answer.isAgreed(key)) {
                final OperationSlot slot = handOver.prepare(keys, sends, key, null);
                adopt(key, slot);
                HandOver.replay(slot, shard, keys, sends, agreement, permit, key);
            } else if (answer.isUndecided(key)) {
                handOverUndecided(key, isReading, verdict);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        if (answer.isUndecided(key)) {
            hasDropped = true;
            answer.drop(key);
        }
    }

    private void handOverUndecided(final int key, final boolean isReading, final int verdict) {
        final Chunk.Successor caller = answer.newSuccessor(key);
        if (caller == null) {
            return;
        }
        final OperationSlot slot =
                handOver.prepare(keys, sends, (isReading ? versionPhase : valuePhase).placeOf(key), caller);
        if (!answer.tryHandOver(key)) {
            slot.giveUp();
            return;
        }
        adopt(key, slot);
        try {
            caller.onStarted(successors[key]);
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        if (isReading) {
            versions.passOn(key);
            HandOver.replayReads(slot, shard, keys, sends, versions, permit, key);
        } else if (HandOver.isSent(sends, key)) {
            HandOver.replay(slot, shard, keys, sends, agreement, permit, key);
            if (verdict != Decision.NONE) {
                slot.onAbandon(verdict);
            }
        } else {
            slot.onStart(shard, verdict);
        }
    }

    private void adopt(final int key, final OperationSlot slot) {
        slot.observeBy(reports.observerOf(key));
        slot.continueFrom(reports.times, reports.of(key));
        successors[key] = shard.adopt(slot);
    }

    // ---- other events

    @Override
    protected void onTick() {
        try {
            if (permit.isQueued()) {
                awaitWindow();
            } else {
                checkSends();
            }
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        afterEvent();
    }

    private void checkSends() {
        final long nowNs = shard.nowNs();
        if (versions.isReading() && nowNs - handOverAtNs >= 0) {
            storeAll();
        }
        final long sinceSentNs = nowNs - sends.sentNs();
        final boolean isDue = isDecided || nowNs - handOverAtNs >= 0;
        for (int key = 0; key < weight; key++) {
            checkSends(valuePhase, key);
            checkSends(versionPhase, key);
            if (isDisowned) {
                disown(key);
            } else if (isDue && answer.isUndecided(key)) {
                handOver(key, Decision.NONE);
                final OperationSlot successor = successorOf(key);
                if (successor != null) {
                    successor.onTick();
                }
            }
        }
        if (answer.isComplete() && !sends.isAnyOpen()) {
            return;
        }
        final long nextAttemptNs =
                nowNs + setup.attemptTimeoutNs() - Math.floorMod(sinceSentNs, setup.attemptTimeoutNs());
        shard.wakeAt(this, isDue ? (isDisowned ? nowNs + 1 : nextAttemptNs) | Shard.COARSE_TICK_MASK_NS : handOverAtNs);
    }

    private void checkSends(final ChunkPhase phase, final int key) {
        for (int rest = sends.open(phase.placeOf(key)); rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            if (sends.takeLost(phase.placeOf(key), replica)) {
                takeFailure(
                        phase,
                        key,
                        replica,
                        ReplicaListener.MAYBE_APPLIED,
                        ReplicaListener.CODE_UNKNOWN,
                        Shards.NOT_TAKEN);
            } else if (shard.nowNs() - phase.sentNs() >= setup.attemptTimeoutNs()
                    && !isNeeded(phase, key, replica)
                    && keys.node(key, replica).isSilent(shard.nowNs())) {
                // A client's close waits for the last send to end.
                fail(idOf(phase, key, replica), ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DEADLINE, SILENT);
            }
        }
    }

    /** Whether the end of a send can still decide its key. */
    private boolean isNeeded(final ChunkPhase phase, final int key, final int replica) {
        final OperationSlot successor = awaiting(phase, key, replica);
        return successor != null ? successor.state().decision() == Decision.NONE : phase.awaits(key);
    }

    /** A key learns of a new ring by a refusal, like a single operation. */
    @Override
    protected void onRingChanged() {}

    @Override
    protected void onAbandon(final int decision) {
        try {
            for (int key = 0; key < weight; key++) {
                final OperationSlot successor = successorOf(key);
                if (successor != null) {
                    successor.onAbandon(decision);
                }
            }
            handOverAll(decision);
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        afterEvent();
    }

    @Override
    protected void onDisown() {
        isDisowned = true;
        onTick();
    }

    private void disown(final int key) {
        disown(versionPhase, key);
        if (disown(valuePhase, key) && !hasSuccessor(key)) {
            metrics.increment(Counter.DISOWNED);
            reports.of(key).disowned();
        }
    }

    /** Returns whether it has ended a send. A successor has a lingering place of its own, and keeps its sends. Further ticks see when it lets them go. */
    private boolean disown(final ChunkPhase phase, final int key) {
        final int place = phase.placeOf(key);
        final int open = sends.open(place);
        for (int rest = open; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            if (awaiting(phase, key, replica) == null && sends.claim(place, replica)) {
                sends.end(place, replica);
                noteDisowned(keys.node(key, replica), phase.sentNs(), shard.nowNs());
            }
        }
        return sends.open(place) != open;
    }

    @Override
    protected void answerFromOutside(
            final long operationId,
            final int decision,
            final String cause,
            final Executor executor,
            final Executor standIn) {
        answer.giveFromOutside(() -> id() == operationId, decision, cause, env.nowNs(), executor, standIn);
    }

    // ---- decision and end

    private void lookAgainAfter(final Throwable fault) {
        listener.onFault(EVENT, fault);
        shard.wakeAt(this, shard.nowNs() + LOOK_AGAIN_NS);
    }

    /** The last step of every event. After it, the slot may belong to another thread. */
    private void afterEvent() {
        if (versions.isComplete()) {
            try {
                storeAll();
            } catch (final Throwable fault) {
                lookAgainAfter(fault);
            }
        }
        if (!isDecided && answer.isComplete()) {
            decide();
        }
        if (isDecided && !sends.isAnyOpen()) {
            retire();
        }
    }

    private void leaveWindow() {
        permit.release(null, shard.nowNs());
    }

    private void reportToWindow() {
        if (permit.count() > 0 && hasStragglerLimit && permit.wantsReport(shard.nowNs())) {
            permit.report(AdaptiveLimit.End.ANSWERED, permit.count(), shard.nowNs());
        }
    }

    private void retire() {
        try {
            leaveWindow();
            for (int key = 0; reports.isTraced() && key < weight; key++) {
                if (!hasSuccessor(key)) {
                    // A dropped key has had no decision yet.
                    reports.decided(key, Decision.CANCELLED);
                    reports.of(key).ended();
                }
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        clear();
        shard.onEnded(this);
    }

    private void decide() {
        isDecided = true;
        shard.onDecided(this);
        try {
            // Otherwise cancelling a burst in order would admit and send the rest of it.
            if (!hasDropped) {
                reportToWindow();
                permit.onChunkDecided(shard.nowNs());
            }
            if (sends.isAnyOpen()) {
                takeLingeringPlace();
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        answer.give(shard.nowNs());
    }

    /** Clears everything, but keeps buffers of normal size. */
    void clear() {
        answer.take();
        reports.clear();
        keys.release(keptBytes);
        agreement.release(keptBytes);
    }
}
