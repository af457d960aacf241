package io.quorate.engine.internal.operation;

import io.quorate.engine.DecisionHandler;
import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.observe.GuardedTrace;
import io.quorate.engine.internal.observe.ReplyTrace;
import io.quorate.engine.internal.operation.Repairs.Repair;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.InFlight;
import io.quorate.engine.internal.slot.Lingering;
import io.quorate.engine.internal.slot.SendWindow;
import io.quorate.engine.internal.slot.SlotEvents;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.slot.Turns;
import io.quorate.metrics.ClientMetrics;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.Decision;
import io.quorate.quorum.Effects;
import io.quorate.quorum.GetMachine;
import io.quorate.quorum.OperationState;
import io.quorate.quorum.QuorumMachine;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A reusable slot that drives one operation at a time: delivers its events to the state machine one by one, and performs the machine's effects.
 *
 * <p><b>Threads.</b> Events and the ends of sends may arrive on any thread, and the timer thread reads the wake-up
 * request. Everything else runs on the drainer, see {@link SlotEvents}. No thread ever waits for another.
 *
 * <p><b>Allocation.</b> None in steady state.
 */
public final class OperationSlot extends SlotEvents implements Effects, OperationFacts {

    /*
     * Every send has a cell. A callback claims the end of a send by a compare-and-set on the correlation id that the cell expects. So
     * duplicates, strays, and callbacks that lose against disowning do nothing. The claimer then either becomes the drainer and delivers the
     * outcome to the machine at once, or parks it in the cell and posts the cell's event.
     *
     * A slot returns to the pool only when its operation has retired, that is, when no cell expects a callback. Correlation ids have a
     * generation, so late callbacks of an earlier operation cannot claim anything.
     *
     * A wake-up request is a volatile write. The timer thread first clears its next instant and then reads the requests; a slot first writes its
     * request and then reads the instant. So no request is missed.
     */
    private static final VarHandle EXPECTED = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle WAKE_WANTED = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "wakeWanted", VarHandle.class, OperationSlot.class, boolean.class);
    private static final VarHandle WAKE_NS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "wakeNs", VarHandle.class, OperationSlot.class, long.class);

    private static final VarHandle SENDING = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "sending", VarHandle.class, OperationSlot.class, boolean.class);

    /** The first slots, used at normal load, may keep larger buffers than the many that only a burst needs. */
    private static final int USUAL_SLOTS = 256;

    private static final int KEPT_BYTES_USUALLY = 64 * 1024;
    private static final int KEPT_BYTES_AFTER_BURST = 2 * 1024;

    private static final int NO_CELL = -1;
    private static final long NOTHING_EXPECTED = 0;
    private static final String NOT_TAKEN = "this client could not take its answer, for example for lack of memory";
    private static final String STALE_ROSTER = "the replicas' stores have changed since the operation began";
    private static final String SILENT = "no answer within the attempt timeout";
    private static final String EVENT = "an event of an operation";
    private static final String FOREIGN_STORE = "its answer came from a store that is not known to be this member's";
    private static final String SHARED_STORE = "its answer came from the store of another replica, which has one vote";
    /** Delay before an operation is checked again after an exception in the middle of its events. */
    private static final long LOOK_AGAIN_NS = 10_000_000;

    /** Decided operations share one tick every 17 ms, since a silent node keeps thousands of them waiting. */
    private static final long COARSE_TICK_MASK_NS = (1L << 24) - 1;

    /** The outcome of every send that memory ran out for. */
    private static final ReplyCell UNMADE = new ReplyCell();

    static {
        UNMADE.failure(
                ReplicaListener.NOT_SENT,
                ReplicaListener.CODE_UNKNOWN,
                "this client could not make the request, for example for lack of memory");
    }

    private final SlotPool<OperationSlot> slots;
    private final InFlight inFlight;
    private final SendWindow.Ticket ticket;
    private final Lingering lingering;
    private final CurrentTopology topology;
    private final OperationSetup setup;
    private final RetryBudget retryBudget;
    private final ReadPlanner reads;
    private final Burst burst;
    private final Repairs repairs;
    private final OperationAccounting accounting;
    private final Env env;
    private final ClientMetrics metrics;
    private final GuardedListener listener;

    private final OperationState state = new OperationState();
    private final OutgoingRequest request = new OutgoingRequest(state);
    private final LastFailures failures = new LastFailures();
    private final FormerNodes formerNodes = new FormerNodes();
    private final int[] attemptOf = new int[SendCells.COUNT];
    private final byte[] kindOf = new byte[SendCells.COUNT];
    private final long[] sentNs = new long[SendCells.COUNT];
    private final ReplyCell[] cells = new ReplyCell[SendCells.COUNT];
    private final long[] expected = new long[SendCells.COUNT];
    private final Replicas replicas = new Replicas();

    /** The last thread that sent. Written before {@link #sending}, so that no thread mistakes another's send for its own. */
    private @Nullable Thread sender;

    @SuppressWarnings("unused") // through SENDING
    private boolean sending;

    private volatile boolean wakeWanted;
    private volatile long wakeNs;

    private byte operation;
    /** Bit mask of replicas with sends since the last flush. */
    private int touched;

    /** Number of sends since the last flush. */
    private int sentCount;

    /** Bit mask of cells that this operation has used. */
    private long usedCells;
    /** Bit mask of cells that have held a parked outcome of this operation. */
    private long parkedCells;
    /** Bit mask of cells whose send failed before there was a request. There may be no memory to store that in the cells. */
    private long unmadeCells;

    private final DecisionView view = new DecisionView(this, request, state);
    private final @Nullable ReplyTrace trace;

    private boolean active;
    private boolean isLingering;

    /** Whether the machine has not begun, because the send window was full. */
    private boolean isQueued;

    private QuorumMachine machine = GetMachine.INSTANCE;
    private long beginNs;
    private long queuedNs;
    private long accountedBytes;
    /** The hash of a get's key. */
    private long keyHash;
    /** Number of replies since the last count. */
    private int replyCount;

    /** Outlasts its operation, as the next one mostly has the same. What belongs to one call is in the attachment. */
    private @Nullable DecisionHandler handler;

    private @Nullable Object attachment;

    public OperationSlot(
            final int index,
            final Turns turns,
            final SlotPool<OperationSlot> slots,
            final InFlight inFlight,
            final SendWindow window,
            final Lingering lingering,
            final CurrentTopology topology,
            final OperationSetup setup,
            final RetryBudget retryBudget,
            final ReadPlanner reads,
            final Burst burst,
            final Repairs repairs,
            final OperationAccounting accounting,
            final Env env,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        super(index, turns);
        this.slots = slots;
        this.inFlight = inFlight;
        this.ticket = window.newTicket(this::tick);
        this.lingering = lingering;
        this.topology = topology;
        this.setup = setup;
        this.retryBudget = retryBudget;
        this.reads = reads;
        this.burst = burst;
        this.repairs = repairs;
        this.accounting = accounting;
        this.env = env;
        this.metrics = metrics;
        this.listener = listener;
        this.trace = listener.hearsReplies() ? new ReplyTrace(listener) : null;
    }

    // ---- start

    /** Waits for a spurious drainer to leave, and returns the id of the new operation. */
    long occupy() {
        while (!becomeDrainer()) {
            Thread.onSpinWait();
        }
        active = true;
        return operationId();
    }

    /** Like {@link #occupy()}, and requests a wake-up. The atomic step of occupying is the fence that this needs. */
    long occupyUntil(final long firstTickNs) {
        WAKE_NS.setRelease(this, firstTickNs);
        WAKE_WANTED.setRelease(this, true);
        final long operationId = occupy();
        env.wakeAt(firstTickNs);
        return operationId;
    }

    /** The state; fill it between {@link #occupy()} and {@link #begin}. */
    OperationState state() {
        return state;
    }

    /** The request; fill it between {@link #occupy()} and {@link #begin}. */
    @Override
    public OutgoingRequest request() {
        return request;
    }

    /** Sets the operation's replicas. */
    void replicas(final Topology current, final int ringSlot) {
        final RingSnapshot ring = current.ring();
        replicas.place(current, ringSlot);
        final int former = ring.formerReplicas(ringSlot);
        if (former != 0) {
            state.changing((1 << ring.replicaCount()) - 1, former);
        }
        for (int i = 0; i < replicas.count(); i++) {
            final int nodeIndex = replicas.nodeIndex(i);
            final Node node = current.node(nodeIndex);
            final long capabilities = node.capabilities(current.quorate());
            state.replica(
                    i,
                    nodeIndex,
                    Capabilities.has(capabilities, Capabilities.WRITER_ID),
                    Capabilities.has(capabilities, Capabilities.OWN_TIMESTAMPS),
                    node.isSick());
        }
    }

    /** Lets a get ask for less than every replica's value, where that pays. */
    void planRead(final Topology current, final int ringSlot, final long newKeyHash, final long nowNs) {
        keyHash = newKeyHash;
        if (reads.isWorthAPlan(keyHash)) {
            reads.plan(state, keyHash, current, ringSlot, nowNs);
        }
    }

    void answerTo(
            final byte newOperation,
            final @Nullable DecisionHandler newHandler,
            final @Nullable Object newAttachment,
            final long newAccountedBytes) {
        operation = newOperation;
        // Stored only if it differs, like other references: with G1, a store into an old object costs a fence.
        if (handler != newHandler) {
            handler = newHandler;
        }
        attachment = newAttachment;
        accountedBytes = newAccountedBytes;
        isLingering = false;
        if (trace != null) {
            final GuardedTrace follower =
                    trace.begin(newOperation > OperationCodes.DELETE ? null : OperationKind.of(newOperation));
            if (follower != null) {
                request.requestId(follower.requestId());
            }
        }
    }

    void begin(final QuorumMachine newMachine, final long nowNs) {
        if (machine != newMachine) {
            machine = newMachine;
        }
        beginNs = nowNs;
        queuedNs = 0;
        state.nowNs(nowNs);
        try {
            // Repairs have their own rate, and a phase of an atomic key belongs to an operation that has begun.
            isQueued = operation <= OperationCodes.DELETE && !ticket.tryEnter() && !isBesideAnOutage();
            if (isQueued) {
                ticket.enqueue(nowNs, state.latestBeginNs());
            } else {
                machine.begin(state, this);
            }
            afterEvent();
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        drain();
    }

    private void tickInQueue() {
        if (ticket.isTooLate(state.nowNs())) {
            ticket.leave(state.nowNs());
        } else if (ticket.isAdmitted() || isBesideAnOutage()) {
            isQueued = false;
            queuedNs = elapsedNs();
            state.postponeHedge(queuedNs);
            machine.begin(state, this);
            return;
        } else {
            // Ever more rarely, since a burst may queue very many.
            wakeAt((state.nowNs() + elapsedNs()) | COARSE_TICK_MASK_NS);
        }
        state.awaitBegin(this);
    }

    /** Whether other operations may lack their quorum while this one has it. They then fill the send window. */
    private boolean isBesideAnOutage() {
        return Objects.requireNonNull(topology.get()).mayLackQuorum(setup.largestQuorum())
                && replicas.count() - replicas.countSick() >= state.needed();
    }

    /** Releases the slot without an operation, if preparing it between {@link #occupy()} and {@link #begin} failed. */
    void giveUp() {
        active = false;
        forgetOperation();
        drain();
        release();
    }

    // ---- the machine's sends and wake-ups

    @Override
    public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
        final long correlationId = Correlation.of(generation(), index, replica, attempt);
        final int cell = SendCells.cellOf(correlationId);
        usedCells |= 1L << cell;
        attemptOf[cell] = attempt;
        kindOf[cell] = kind;
        sentNs[cell] = state.nowNs();
        formerNodes.reuse(cell);
        unmadeCells &= ~(1L << cell);
        try {
            if (cells[cell] == null) {
                cells[cell] = new ReplyCell();
            }
            request.kind(kind);
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
            unmadeCells |= 1L << cell;
            postToSelf(1L << cell);
            return;
        }
        final Node node = node(replica);
        if (replicas.roster(replica) != node.roster()) {
            park(cell, ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_ROSTER, STALE_ROSTER);
            postToSelf(1L << cell);
            return;
        }
        request.roster(replicas.roster(replica));
        EXPECTED.setRelease(expected, cell, correlationId);
        final int result;
        final Thread current = Thread.currentThread();
        if (sender != current) {
            sender = current;
        }
        SENDING.setRelease(this, true);
        try {
            result = node.send(correlationId, request, request.deadlineOn(node, state.nowNs(), deadlineNs));
        } catch (final Throwable fault) {
            listener.onTransportFault("a send", fault);
            if (EXPECTED.compareAndSet(expected, cell, correlationId, NOTHING_EXPECTED)) {
                park(cell, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, Failures.textOf(fault));
                postToSelf(1L << cell);
            }
            return;
        } finally {
            SENDING.setRelease(this, false);
        }
        if (result == ReplicaConnection.ACCEPTED) {
            touched |= 1 << replica;
            sentCount++;
            noteSent(node, replica, kind);
            return;
        }
        EXPECTED.setRelease(expected, cell, NOTHING_EXPECTED);
        notSent(cell, node, result);
        postToSelf(1L << cell);
    }

    private void noteSent(final Node node, final int replica, final byte kind) {
        try {
            accounting.sent(node, kind, operation, state.isRepeated(replica, kind), request);
            if (state.isPlanned()
                    && kind == ReplicaRequest.READ
                    && state.held(replica).isKnown()) {
                metrics.increment(Counter.VALUE_FETCHES);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
    }

    private void notSent(final int cell, final Node node, final int result) {
        switch (result) {
            case ReplicaConnection.BACK_PRESSURED -> {
                metrics.increment(Counter.BACK_PRESSURED);
                park(cell, QuorumMachine.NOT_YET, ReplicaListener.CODE_OVERLOADED, "connection is full");
            }
            case ReplicaConnection.CLOSED ->
                park(cell, ReplicaListener.NOT_SENT, ReplicaListener.CODE_CLOSED, "connection is closed");
            default -> {
                metrics.increment(Counter.NOT_CONNECTED);
                final int fate = node.mayTakeSoon() ? QuorumMachine.NOT_YET : ReplicaListener.NOT_SENT;
                park(cell, fate, ReplicaListener.CODE_DISCONNECTED, node.lastProblem());
            }
        }
    }

    private void flushTouched() {
        int rest = touched;
        if (rest == 0) {
            return;
        }
        touched = 0;
        metrics.add(Counter.SENDS, sentCount);
        sentCount = 0;
        final boolean inBurst = burst.isMine();
        while (rest != 0) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            rest &= rest - 1;
            if (inBurst) {
                burst.hold(node(replica));
            } else {
                node(replica).flush();
            }
        }
    }

    @Override
    public boolean mayRepeat() {
        return retryBudget.allows(state.nowNs());
    }

    @Override
    public boolean hasRecovered(final int replica) {
        return node(replica).recovery().admitRetry(state.nowNs());
    }

    @Override
    public boolean mayLose(final int replica) {
        return !node(replica).isReliable();
    }

    @Override
    public boolean isSilent(final int replica) {
        // After a move to a ring with fewer replicas, only former sends are left at this index.
        return replica >= replicas.count() || node(replica).isSilent(state.nowNs());
    }

    @Override
    public void noteSilence(final int replica) {
        for (long rest = usedCells; rest != 0; rest &= rest - 1) {
            final int cell = Long.numberOfTrailingZeros(rest);
            if (SendCells.replicaOf(cell) == replica
                    && state.isAwaited(replica, attemptOf[cell])
                    && !formerNodes.isFormer(cell)) {
                node(replica).unanswered(sentNs[cell], state.nowNs());
                node(replica).recovery().failed(state.nowNs());
                return;
            }
        }
    }

    @Override
    public void endSends(final int replica) {
        for (long rest = usedCells; rest != 0; rest &= rest - 1) {
            final int cell = Long.numberOfTrailingZeros(rest);
            if (SendCells.replicaOf(cell) == replica && claimAnyEnd(cell)) {
                park(cell, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DEADLINE, SILENT);
                postToSelf(1L << cell);
            }
        }
    }

    @Override
    public boolean mayHedge(final boolean isLastChance) {
        for (int i = 0; i < replicas.count(); i++) {
            if (state.isOutstanding(i)) {
                reads.missed(state, i, node(i));
            }
        }
        return reads.mayHedge(isLastChance);
    }

    @Override
    public boolean stamp(final long aboveTimestamp, final long nodeWallMs) {
        return setup.stamp(state, aboveTimestamp, nodeWallMs);
    }

    @Override
    public void wakeAt(final long wantedNs) {
        final long atNs = state.decision() == Decision.NONE ? wantedNs : wantedNs | COARSE_TICK_MASK_NS;
        if (!wakeWanted || atNs - wakeNs < 0) {
            WAKE_NS.setRelease(this, atNs);
            wakeWanted = true;
            env.wakeAt(atNs);
        }
    }

    private void forgetWakeUp() {
        WAKE_WANTED.setRelease(this, false);
    }

    /** Whether there is a wake-up request, so that {@link #wakeNs()} is valid. */
    public boolean isWakeWanted() {
        return wakeWanted;
    }

    public long wakeNs() {
        return wakeNs;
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
        final int cell = claimEnd(correlationId);
        if (cell == NO_CELL) {
            return false;
        }
        if (isInsideSend()) {
            park(cell, reply);
            postToSelf(1L << cell);
        } else if (!isQuiet() || !deliverAtOnce(cell, reply)) {
            park(cell, reply);
            post(1L << cell);
        }
        return true;
    }

    /** Returns false for a stray callback. */
    boolean onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        final int cell = claimEnd(correlationId);
        if (cell == NO_CELL) {
            return false;
        }
        park(cell, fate, code, detail);
        post(1L << cell);
        return true;
    }

    /** Whether the value that a reply claims is there. */
    private boolean isWellFormed(final ReplicaReply reply) {
        try {
            final int offset = reply.valueOffset();
            final int length = reply.valueLength();
            return offset >= 0 && length >= 0 && length <= reply.bytes().limit() - offset;
        } catch (final Throwable fault) {
            listener.onTransportFault("a reply", fault);
            return false;
        }
    }

    /** Claims the end of a send. Returns its cell, or {@code NO_CELL} if the send has ended or never existed. */
    private int claimEnd(final long correlationId) {
        final int cell = SendCells.cellOf(correlationId);
        if (correlationId != NOTHING_EXPECTED
                && cell < SendCells.COUNT
                && EXPECTED.compareAndSet(expected, cell, correlationId, NOTHING_EXPECTED)) {
            return cell;
        }
        metrics.increment(Counter.STRAY_REPLIES);
        return NO_CELL;
    }

    /** Whether this thread is the drainer, and its transport answers inside a send. */
    private boolean isInsideSend() {
        return (boolean) SENDING.getAcquire(this) && sender == Thread.currentThread();
    }

    /** For the claimer of a cell: stores a copy of the reply for the drainer. */
    private void park(final int cell, final ReplicaReply reply) {
        try {
            cells[cell].reply(reply);
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
            cells[cell].failure(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, NOT_TAKEN);
        }
    }

    /** For the claimer of a cell: stores the failure for the drainer. */
    private void park(final int cell, final int fate, final int code, final @Nullable String detail) {
        cells[cell].failure(fate, code, detail);
    }

    /** Delivers a reply to the machine without copying it, unless the slot or this thread is busy. */
    private boolean deliverAtOnce(final int cell, final ReplicaReply reply) {
        final Turns.Turn turn = turns.begin(this);
        if (turn == null) {
            return false;
        }
        try {
            if (!becomeDrainer()) {
                return false;
            }
            try {
                state.nowNs(env.nowNs());
                deliverReply(cell, reply);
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
    protected boolean isActive() {
        return active;
    }

    @Override
    protected boolean isRetired() {
        return state.isRetired();
    }

    @Override
    protected void deliver(final long taken) {
        try {
            state.nowNs(env.nowNs());
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        if ((taken & ENDS) != 0) {
            deliverEnds(taken & ENDS);
        }
        try {
            if ((taken & ~ENDS) != 0 || state.awaitsRing()) {
                deliverOthers(taken);
            }
            afterEvent();
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
    }

    private void deliverEnds(final long events) {
        unpark(events);
        for (long rest = events; rest != 0; rest &= rest - 1) {
            final int cell = Long.numberOfTrailingZeros(rest);
            final ReplyCell end = parked(cell);
            if (end.isFailure()) {
                deliverFailure(cell, end);
            } else {
                deliverReply(cell, end);
            }
        }
    }

    /**
     * For the drainer: announces the harmless failures among these cells (a bit mask) before any outcome is delivered, so that a decision takes
     * them into account.
     */
    private void unpark(final long events) {
        parkedCells |= events & ~unmadeCells;
        for (long rest = events; rest != 0; rest &= rest - 1) {
            final int cell = Long.numberOfTrailingZeros(rest);
            final ReplyCell end = parked(cell);
            if (end.isFailure() && end.fate() != ReplicaListener.MAYBE_APPLIED) {
                state.surelyNotApplied(SendCells.replicaOf(cell), attemptOf[cell]);
            }
        }
    }

    /** For the drainer: the parked outcome of a send. */
    private ReplyCell parked(final int cell) {
        return (unmadeCells & 1L << cell) == 0 ? cells[cell] : UNMADE;
    }

    private void deliverReply(final int cell, final ReplicaReply reply) {
        try {
            takeReply(cell, reply);
        } catch (final Throwable fault) {
            endUntaken(cell, fault);
        }
    }

    private void deliverFailure(final int cell, final ReplyCell end) {
        try {
            takeFailure(cell, end.fate(), end.code(), end.detail());
        } catch (final Throwable fault) {
            endUntaken(cell, fault);
        }
    }

    private void takeReply(final int cell, final ReplicaReply reply) {
        final int replica = SendCells.replicaOf(cell);
        final Node node = formerNodes.of(cell, replicas);
        final long high = reply.incarnationHigh();
        final long low = reply.incarnationLow();
        final boolean isForeign = !node.isItsStore(high, low);
        if (isForeign || (!formerNodes.isFormer(cell) && !state.admitVote(replica, high, low))) {
            metrics.increment(Counter.FOREIGN_REPLIES);
            final String why = isForeign ? FOREIGN_STORE : SHARED_STORE;
            takeFailure(cell, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_PROTOCOL, why);
            return;
        }
        try {
            state.reserve(replica, reply.valueLength());
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
            takeFailure(cell, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, NOT_TAKEN);
            return;
        }
        final byte kind = kindOf[cell];
        replyCount++;
        if (state.isPlanned() && kind != ReplicaRequest.REPAIR) {
            reads.replied(state, replica, node, state.nowNs() - sentNs[cell]);
        }
        accounting.replied(node, kind, operation, state, sentNs[cell], reply, state.isRepeated(replica, kind));
        if (trace != null) {
            trace.replied(node.name(), kind, state.nowNs() - sentNs[cell], elapsedNs());
        }
        machine.onReply(state, replica, attemptOf[cell], reply, this);
    }

    private void takeFailure(final int cell, final int fate, final int code, final @Nullable String detail) {
        final int replica = SendCells.replicaOf(cell);
        final int end = QuorumMachine.fateOf(fate, code);
        if (!formerNodes.isFormer(cell)) {
            failures.note(replica, end == QuorumMachine.NOT_YET ? ReplicaListener.NOT_SENT : end, code, detail);
            node(replica).failedInEpoch(request.ringEpoch(), code);
            if (code == ReplicaListener.CODE_NO_VOTE) {
                state.noteNoVote(replica);
            }
        }
        final Node node = formerNodes.of(cell, replicas);
        if (state.isPlanned() && kindOf[cell] != ReplicaRequest.REPAIR) {
            reads.missed(state, replica, node);
        }
        accounting.failed(node, operation, sentNs[cell], state.nowNs(), end, code, detail);
        if (trace != null) {
            trace.failed(node.name(), kindOf[cell], state.nowNs() - sentNs[cell], code);
        }
        machine.onFailure(state, replica, attemptOf[cell], end, this);
    }

    /** Ends a send whose end the machine missed because of an exception. Otherwise the operation would never retire. */
    private void endUntaken(final int cell, final Throwable fault) {
        lookAgainAfter(fault);
        final int replica = SendCells.replicaOf(cell);
        if (state.isAwaited(replica, attemptOf[cell])) {
            try {
                machine.onFailure(state, replica, attemptOf[cell], ReplicaListener.MAYBE_APPLIED, this);
            } catch (final Throwable again) {
                lookAgainAfter(again);
            }
        }
    }

    private void deliverOthers(final long taken) {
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
            if (isQueued) {
                tickInQueue();
            } else {
                machine.onTick(state, this);
            }
        }
        if (state.awaitsRing()) {
            moveToNewerRing();
        }
    }

    /** Stops waiting for late replies. Sends whose callback has already started are left to it. */
    private void disownAll() {
        boolean any = false;
        for (int cell = 0; cell < SendCells.COUNT; cell++) {
            if (claimAnyEnd(cell) && !state.isRetired()) {
                any = true;
                machine.onFailure(
                        state, SendCells.replicaOf(cell), attemptOf[cell], ReplicaListener.MAYBE_APPLIED, this);
                final Node node = formerNodes.of(cell, replicas);
                // At high rates no operation lingers for an attempt timeout. The silence still counts.
                if (node.isSilent(state.nowNs())) {
                    node.unanswered(sentNs[cell], state.nowNs());
                }
            }
        }
        if (any) {
            metrics.increment(Counter.DISOWNED);
            if (trace != null) {
                trace.disowned();
            }
        }
    }

    /** Claims whatever send a cell expects to end; false if it expects none. */
    private boolean claimAnyEnd(final int cell) {
        final long awaited = (long) EXPECTED.getVolatile(expected, cell);
        return awaited != NOTHING_EXPECTED && EXPECTED.compareAndSet(expected, cell, awaited, NOTHING_EXPECTED);
    }

    /** Restarts the operation on the newest ring, unless nothing has changed since it was refused. */
    private void moveToNewerRing() {
        final Topology current = topology.get();
        if (current == null || (current.ring().epoch() == request.ringEpoch() && !replicas.hasStaleRoster())) {
            return;
        }
        final RingSnapshot ring = current.ring();
        final byte[] key = request.copyOfKey();
        final int ringSlot = ring.slotOf(ring.hash(key, 0, key.length));
        if (!setup.canMove(operation, request, key, current, ringSlot)) {
            state.abandon(Decision.REPLICAS, this);
            return;
        }
        metrics.increment(Counter.EPOCH_RESTARTS);
        leaveReplicas();
        state.restart(
                ring.replicaCount(ringSlot),
                setup.required(operation, state.write().isStoring()),
                setup.confirmCount(operation, ring));
        request.restart(ring.epoch());
        replicas(current, ringSlot);
        machine.onRing(state, this);
    }

    /** Leaves the current replicas for those of another ring. Outstanding sends are still awaited. */
    private void leaveReplicas() {
        flushTouched();
        formerNodes.keep(replicas, usedCells);
        failures.clear();
    }

    private void afterEvent() {
        flushTouched();
        if (replyCount != 0) {
            metrics.add(Counter.REPLIES, replyCount);
            replyCount = 0;
        }
        if (!isLingering && state.decision() != Decision.NONE && !state.isRetired()) {
            isLingering = true;
            lingering.linger(operationId());
        }
    }

    /** Schedules a tick after an exception, so that the operation is not lost and the slot is not orphaned. */
    private void lookAgainAfter(final Throwable fault) {
        listener.onFault(EVENT, fault);
        wakeAt(state.nowNs() + LOOK_AGAIN_NS);
    }

    // ---- decision and end

    @Override
    public void decide(final int decision) {
        WAKE_NS.setRelease(this, wakeNs | COARSE_TICK_MASK_NS);
        // Before it leaves the count of undecided operations, so that a drain never misses it in both counts.
        markDecided();
        final DecisionHandler answered = handler;
        if (answered != null && !OperationCodes.isPhase(operation)) {
            inFlight.leave(accountedBytes);
        }
        try {
            // Whoever cancels a burst in order must not thereby send the rest of it.
            if (decision != Decision.CANCELLED) {
                ticket.leave(state.nowNs());
            }
            if (trace != null) {
                trace.decided(decision, view);
            }
            if (answered != null) {
                accounting.decided(operation, state, view, elapsedNs());
            }
            if (state.isPlanned() && decision == Decision.OK) {
                reads.succeeded(keyHash, elapsedNs() - queuedNs);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        if (answered != null) {
            try {
                answered.onDecided(view, Objects.requireNonNull(attachment));
            } catch (final Throwable fault) {
                listener.onHandlerFault(fault);
            }
        }
    }

    @Override
    protected void finish() {
        try {
            ticket.leave(state.nowNs());
            if (trace != null) {
                // Before it leaves the lingering count, so that all events are out once a client has drained.
                trace.ended();
            }
            retired();
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        active = false;
        forgetOperation();
    }

    /** Handles a retired operation: the replies of a get, late ones included, may call for read repair. */
    private void retired() {
        if (operation == OperationCodes.REPAIR) {
            repairs.ended((Repair) Objects.requireNonNull(attachment));
        } else if (operation == OperationCodes.GET) {
            accounting.retired(request, state);
            reads.retired(keyHash, state);
            final int stale = state.staleReplicas();
            if (stale != 0) {
                repairs.submit(repairOf(stale));
            }
        }
    }

    private Repair repairOf(final int staleReplicas) {
        final byte[] key = request.copyOfKey();
        return new Repair(
                ByteBuffer.wrap(key),
                key,
                state.candidateValue().toByteArray(),
                state.candidate().result() == ReplicaReply.TOMBSTONE,
                state.candidate().timestamp(),
                state.candidate().writerId(),
                request.ringEpoch(),
                staleReplicas,
                nodes(staleReplicas));
    }

    /** The nodes of the replicas in a bit mask. */
    private List<Node> nodes(final int mask) {
        final List<Node> chosen = new ArrayList<>(replicaCount());
        for (int i = 0; i < replicas.count(); i++) {
            if ((mask & (1 << i)) != 0) {
                chosen.add(node(i));
            }
        }
        return chosen;
    }

    @Override
    protected void deliverToIdle() {
        replicas.keepOnly(topology.get());
    }

    @Override
    protected void release() {
        slots.release(this);
    }

    private void forgetOperation() {
        nextGeneration();
        attachment = null;
        view.clear();
        forgetSends();
    }

    /** Clears everything, but keeps buffers of normal size. */
    private void forgetSends() {
        final int keptBytes = index < USUAL_SLOTS ? KEPT_BYTES_USUALLY : KEPT_BYTES_AFTER_BURST;
        forgetWakeUp();
        replicas.keepOnly(topology.get());
        failures.clear();
        formerNodes.clear();
        state.release(keptBytes);
        request.release(keptBytes);
        for (long rest = parkedCells; rest != 0; rest &= rest - 1) {
            cells[Long.numberOfTrailingZeros(rest)].release(keptBytes);
        }
        parkedCells = 0;
        unmadeCells = 0;
        usedCells = 0;
        touched = 0;
    }

    // ---- facts for errors

    @Override
    public byte operation() {
        return operation;
    }

    @Override
    public boolean isQueued() {
        return isQueued;
    }

    @Override
    public int replicaCount() {
        return replicas.count();
    }

    @Override
    public Node node(final int replica) {
        return replicas.node(replica);
    }

    @Override
    public LastFailures failures() {
        return failures;
    }

    @Override
    public long elapsedNs() {
        return state.nowNs() - beginNs;
    }

    @Override
    public long wallMs() {
        return env.wallMs();
    }
}
