package io.quorate.engine;

import io.quorate.metrics.Counter;
import io.quorate.quorum.Decision;
import io.quorate.quorum.GetMachine;
import io.quorate.quorum.OperationState;
import io.quorate.quorum.QuorumMachine;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A reusable slot that drives one operation at a time: delivers its events to the state machine one by one, and performs the machine's effects.
 *
 * <p><b>Threads.</b> Events may arrive on any thread; no thread ever waits for another.
 *
 * <p><b>Allocation.</b> None in steady state.
 */
final class OperationSlot extends SlotSends {

    private static final String FOREIGN_STORE = "its answer came from a store that is not known to be this member's";
    private static final String SHARED_STORE = "its answer came from the store of another replica, which has one vote";
    /** Delay before an operation is checked again after an exception in the middle of its events. */
    private static final long LOOK_AGAIN_NS = 10_000_000;

    /** Link of the pool's free list. Owned by the pool while the slot is free, and published by the pool's head. */
    int nextFree;

    private final DecisionView view = new DecisionView(this, state);
    private final @Nullable ReplyTrace trace;

    private boolean active;
    private boolean lingering;
    private QuorumMachine machine = GetMachine.INSTANCE;
    private long beginNs;
    private long accountedBytes;
    /** Number of replies since the last count. */
    private int replyCount;

    private @Nullable DecisionHandler handler;
    private @Nullable Object attachment;

    OperationSlot(final QuorumEngine engine, final int index) {
        super(engine, index);
        this.trace = engine.listener().hearsReplies() ? new ReplyTrace(engine.listener()) : null;
    }

    // ---- start

    /** Waits for a spurious drainer to leave, and returns the id of the new operation. */
    long claim() {
        while (!becomeDrainer()) {
            Thread.onSpinWait();
        }
        active = true;
        return operationName();
    }

    /** The state; fill it between {@link #claim()} and {@link #begin}. */
    OperationState state() {
        return state;
    }

    /** The request; fill it between {@link #claim()} and {@link #begin}. */
    OutgoingRequest request() {
        return request;
    }

    void answerTo(
            final byte newOperation,
            final @Nullable DecisionHandler newHandler,
            final @Nullable Object newAttachment,
            final long newAccountedBytes) {
        operation = newOperation;
        handler = newHandler;
        attachment = newAttachment;
        accountedBytes = newAccountedBytes;
        lingering = false;
        if (trace != null) {
            final GuardedTrace follower = trace.begin(newOperation);
            if (follower != null) {
                request.requestId(follower.requestId());
            }
        }
    }

    void begin(final QuorumMachine newMachine, final long nowNs) {
        machine = newMachine;
        beginNs = nowNs;
        state.nowNs(nowNs);
        try {
            machine.begin(state, this);
            afterEvent();
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        drain();
    }

    /** Releases the slot without an operation, if preparing it between {@link #claim()} and {@link #begin} failed. */
    void giveUp() {
        active = false;
        forgetOperation();
        drain();
        release();
    }

    // ---- ends of sends, from any thread

    /** Returns false for a stray callback. */
    boolean onReply(final long correlationId, final ReplicaReply reply) {
        if (!isWellFormed(reply)) {
            return onFailure(
                    correlationId,
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_PROTOCOL,
                    "its reply claims a value that is not there");
        }
        final int cell = claim(correlationId);
        if (cell == NO_CELL) {
            return false;
        }
        if (isInsideSend()) {
            park(cell, reply);
            postToSelf(1L << cell);
        } else if (!isQuiet() || !bringAtOnce(cell, reply)) {
            park(cell, reply);
            post(1L << cell);
        }
        return true;
    }

    /** Returns false for a stray callback. */
    boolean onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        final int cell = claim(correlationId);
        if (cell == NO_CELL) {
            return false;
        }
        park(cell, fate, code, detail);
        post(1L << cell);
        return true;
    }

    /** Delivers a reply to the machine without copying it, unless the slot or this thread is busy. */
    private boolean bringAtOnce(final int cell, final ReplicaReply reply) {
        final Turns turns = engine.turns();
        final Turns.Turn turn = turns.begin();
        if (turn == null) {
            return false;
        }
        try {
            if (!becomeDrainer()) {
                return false;
            }
            try {
                state.nowNs(engine.nowNs());
                bringReply(cell, reply);
                afterEvent();
            } catch (final Throwable fault) {
                lookAgainAfter(fault);
            }
            run();
            return true;
        } finally {
            turns.end(turn);
        }
    }

    // ---- the drainer, one thread at a time

    @Override
    boolean isActive() {
        return active;
    }

    @Override
    boolean isRetired() {
        return state.isRetired();
    }

    @Override
    void bring(final long taken) {
        try {
            state.nowNs(engine.nowNs());
        } catch (final Throwable fault) {
            engine.fault(EVENT, fault);
        }
        if ((taken & ENDS) != 0) {
            bringEnds(taken & ENDS);
        }
        try {
            if ((taken & ~ENDS) != 0 || state.awaitsRing()) {
                bringOthers(taken);
            }
            afterEvent();
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
    }

    /** Schedules a tick after an exception, so that the operation is not lost and the slot is not orphaned. */
    private void lookAgainAfter(final Throwable fault) {
        engine.fault(EVENT, fault);
        wakeAt(state.nowNs() + LOOK_AGAIN_NS);
    }

    private void bringOthers(final long taken) {
        if (isDisowned(taken)) {
            disownAll();
        }
        if (!state.isRetired() && isCancelled(taken)) {
            state.abandon(Decision.CANCELLED, this);
        }
        if (!state.isRetired() && (taken & CLOSE) != 0) {
            state.abandon(Decision.CLOSED, this);
        }
        if (!state.isRetired() && (taken & TICK) != 0) {
            forgetWakeUp();
            machine.onTick(state, this);
        }
        if (state.awaitsRing()) {
            moveToNewerRing();
        }
    }

    /** Restarts the operation on the newest ring, unless nothing has changed since it was refused. */
    private void moveToNewerRing() {
        final Topology current = engine.topology();
        if (current == null || (current.ring().epoch() == request.ringEpoch() && !hasStaleRoster())) {
            return;
        }
        final RingSnapshot ring = current.ring();
        final byte[] key = request.copyOfKey();
        final int ringSlot = ring.slotOf(ring.hash(key, 0, key.length));
        if (!engine.start().canMove(operation, request, key, current, ringSlot)) {
            state.abandon(Decision.REPLICAS, this);
            return;
        }
        engine.metrics().increment(Counter.EPOCH_RESTARTS);
        leaveReplicas();
        state.restart(
                ring.replicaCount(ringSlot),
                engine.start().required(operation, state.write().isStoring()),
                engine.start().confirmCount(operation, ring));
        request.restart(ring.epoch());
        replicas(current, ringSlot);
        machine.onRing(state, this);
    }

    private void bringEnds(final long events) {
        unpark(events);
        for (long rest = events; rest != 0; rest &= rest - 1) {
            final int cell = Long.numberOfTrailingZeros(rest);
            final ReplyCell end = parked(cell);
            if (end.isFailure()) {
                bringFailure(cell, end);
            } else {
                bringReply(cell, end);
            }
        }
    }

    private void bringReply(final int cell, final ReplicaReply reply) {
        try {
            takeReply(cell, reply);
        } catch (final Throwable fault) {
            endUntaken(cell, fault);
        }
    }

    private void bringFailure(final int cell, final ReplyCell end) {
        try {
            takeFailure(cell, end.fate(), end.code(), end.detail());
        } catch (final Throwable fault) {
            endUntaken(cell, fault);
        }
    }

    /** Ends a send whose end the machine missed because of an exception. Otherwise the operation would never retire. */
    private void endUntaken(final int cell, final Throwable fault) {
        lookAgainAfter(fault);
        final int replica = replicaOf(cell);
        if (state.isAwaited(replica, attemptOf[cell])) {
            try {
                machine.onFailure(state, replica, attemptOf[cell], ReplicaListener.MAYBE_APPLIED, this);
            } catch (final Throwable again) {
                lookAgainAfter(again);
            }
        }
    }

    private void takeReply(final int cell, final ReplicaReply reply) {
        final int replica = replicaOf(cell);
        final Node node = formerNodes.of(cell, node(replica));
        final long high = reply.incarnationHigh();
        final long low = reply.incarnationLow();
        final boolean isForeign = !node.isItsStore(high, low);
        if (isForeign || (!formerNodes.isFormer(cell) && !state.admitVote(replica, high, low))) {
            engine.metrics().increment(Counter.FOREIGN_REPLIES);
            final String why = isForeign ? FOREIGN_STORE : SHARED_STORE;
            takeFailure(cell, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_PROTOCOL, why);
            return;
        }
        try {
            state.reserve(replica, reply.valueLength());
        } catch (final Throwable fault) {
            engine.fault(EVENT, fault);
            takeFailure(cell, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, NOT_TAKEN);
            return;
        }
        final byte kind = kindOf[cell];
        replyCount++;
        engine.accounting().replied(node, kind, operation, state, sentNs[cell], reply, state.isRepeated(replica, kind));
        if (trace != null) {
            trace.replied(node, kind, state.nowNs() - sentNs[cell], elapsedNs());
        }
        machine.onReply(state, replica, attemptOf[cell], reply, this);
    }

    private void takeFailure(final int cell, final int fate, final int code, final @Nullable String detail) {
        final int replica = replicaOf(cell);
        // A node that lacks data may have it before the deadline. But a send that is in doubt stays so.
        final boolean isEarly = code == ReplicaListener.CODE_NO_VOTE && fate != ReplicaListener.MAYBE_APPLIED;
        final int end = isEarly ? QuorumMachine.NOT_YET : fate;
        if (!formerNodes.isFormer(cell)) {
            failures.note(replica, end == QuorumMachine.NOT_YET ? ReplicaListener.NOT_SENT : end, code, detail);
            node(replica).failedInEpoch(request.ringEpoch(), code);
            if (code == ReplicaListener.CODE_NO_VOTE) {
                state.noteNoVote(replica);
            }
        }
        final Node node = formerNodes.of(cell, node(replica));
        engine.accounting().failed(node, operation, sentNs[cell], state.nowNs(), end, code, detail);
        if (trace != null) {
            trace.failed(node, kindOf[cell], state.nowNs() - sentNs[cell], code);
        }
        machine.onFailure(state, replica, attemptOf[cell], end, this);
    }

    /** Stops waiting for late replies. Sends whose callback has already started are left to it. */
    private void disownAll() {
        boolean any = false;
        for (int cell = 0; cell < CELLS; cell++) {
            if (claimAny(cell) && !state.isRetired()) {
                any = true;
                machine.onFailure(state, replicaOf(cell), attemptOf[cell], ReplicaListener.MAYBE_APPLIED, this);
            }
        }
        if (any) {
            engine.metrics().increment(Counter.DISOWNED);
            if (trace != null) {
                trace.disowned();
            }
        }
    }

    private void afterEvent() {
        flushTouched();
        if (replyCount != 0) {
            engine.metrics().add(Counter.REPLIES, replyCount);
            replyCount = 0;
        }
        if (!lingering && state.decision() != Decision.NONE && !state.isRetired()) {
            lingering = true;
            engine.linger(operationName());
        }
    }

    // ---- decision and end

    @Override
    public void decide(final int decision) {
        forgetWakeUp();
        // Before it leaves the count of undecided operations, so that a drain never misses it in both counts.
        engine.decided();
        final DecisionHandler answered = handler;
        if (answered != null) {
            engine.inFlight().leave(accountedBytes);
        }
        try {
            if (trace != null) {
                trace.decided(decision, view);
            }
            if (answered != null) {
                engine.accounting().decided(operation, decision, state, view, elapsedNs());
            }
        } catch (final Throwable fault) {
            engine.fault(EVENT, fault);
        }
        if (answered != null) {
            try {
                answered.onDecided(view, Objects.requireNonNull(attachment));
            } catch (final Throwable fault) {
                engine.handlerFault(fault);
            }
        }
    }

    @Override
    public void retire() {
        // The drainer sees this in the state, after the machine has returned.
    }

    @Override
    void finish() {
        try {
            if (trace != null) {
                // Before it leaves the lingering count, so that all events are out once a client has drained.
                trace.ended();
            }
            engine.retired(this, operation, state);
        } catch (final Throwable fault) {
            engine.fault(EVENT, fault);
        }
        engine.ended();
        active = false;
        forgetOperation();
    }

    @Override
    void release() {
        engine.slots().release(this);
    }

    private void forgetOperation() {
        nextGeneration();
        handler = null;
        attachment = null;
        view.clear();
        forgetSends();
    }

    // ---- for errors and repairs

    LastFailures failures() {
        return failures;
    }

    byte operation() {
        return operation;
    }

    /** The attachment of a read repair. */
    ReadRepairer.Repair repair() {
        return (ReadRepairer.Repair) Objects.requireNonNull(attachment);
    }

    long elapsedNs() {
        return state.nowNs() - beginNs;
    }
}
