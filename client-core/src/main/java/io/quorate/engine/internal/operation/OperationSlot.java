package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.operation.Repairs.Repair;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.SendWindows;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.window.Progress;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.metrics.Counter;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.Effects;
import io.quorate.quorum.internal.GetMachine;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.QuorumMachine;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.TurnFields;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Drives one operation at a time: passes its events to the state machine, and performs the machine's effects. The
 * {@linkplain io.quorate.engine.internal.slot package of the shards} explains an operation's states and threads.
 *
 * <p><b>Threads.</b> The caller until {@link #start}, then its {@link Shard}. Only {@link #answerFromOutside} runs on others.
 * <b>Allocation.</b> None in steady state.
 */
public final class OperationSlot extends SendingSlot implements Effects, OperationFacts {
    /** The first slots, used at normal load, may keep larger buffers than the many that only a burst needs. */
    private static final int USUAL_SLOTS = 256;

    private static final int KEPT_BYTES_USUALLY = 64 * 1024;
    private static final int KEPT_BYTES_AFTER_BURST = 2 * 1024;

    private static final String UNMADE = "this client could not make the request, for example for lack of memory";

    private static final String FOREIGN_STORE = "its answer came from a store that is not known to be this member's";
    private static final String SHARED_STORE = "its answer came from the store of another replica, which has one vote";

    private final SlotPool<OperationSlot> slots;
    private final AdmissionGate gate;
    private final CurrentTopology topology;
    private final OperationSetup setup;
    private final RetryBudget retryBudget;
    private final Repairs repairs;
    private final OperationAccounting accounting;
    private final Env env;

    private final OperationState state = new OperationState();
    private final OutgoingRequest request = new OutgoingRequest(state);
    private final LastFailures failures = new LastFailures();
    private final Sends sends = new Sends();
    private final Replicas replicas = new Replicas();
    private final PendingWrite pending = new PendingWrite();
    private final SlotTimes times = new SlotTimes(this, sends);
    private final DecisionView view = new DecisionView(this, request, state);
    private final Permit permit;
    private final SlotWindow window;
    private final SlotReads reads;
    private final CallReport report;
    private final SlotAccounts accounts;
    private final OperationAnswer answer;

    private OperationType operation = OperationType.GET;
    private QuorumMachine machine = GetMachine.INSTANCE;
    private @Nullable ReadObserver observer;
    private long beginNs;
    private long queuedNs;
    private long accountedBytes;
    private boolean isLingering;

    /** Whether the machine begins with sends that its chunk has made. */
    private boolean isReplaying;

    /** Whether anything has failed. Only then are {@link #failures} and the error of {@link #view} in use. */
    private boolean needsFullReset;

    public OperationSlot(
            final int index,
            final SlotPool<OperationSlot> slots,
            final SendWindows windows,
            final AdmissionGate gate,
            final Shards shards,
            final CurrentTopology topology,
            final OperationSetup setup,
            final RetryBudget retryBudget,
            final ReadPlanner planner,
            final Repairs repairs,
            final OperationAccounting accounting,
            final Env env,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        super(index, shards, metrics, listener);
        this.slots = slots;
        this.gate = gate;
        this.topology = topology;
        this.setup = setup;
        this.retryBudget = retryBudget;
        this.repairs = repairs;
        this.accounting = accounting;
        this.env = env;
        this.permit = newPermit(windows);
        this.window = new SlotWindow(permit, this, state, replicas, topology, setup);
        this.reads = new SlotReads(state, replicas, permit, planner, repairs, gate);
        this.report = new CallReport(accounting.slowCalls(), listener);
        this.accounts = new SlotAccounts(this, times, report, accounting.slowCalls());
        this.answer = new OperationAnswer(this, state, gate, accounting, listener);
    }

    // ---- start

    /** The state; fill it before {@link #start}. */
    OperationState state() {
        return state;
    }

    /** The request; fill it before {@link #start}. */
    @Override
    public OutgoingRequest request() {
        return request;
    }

    /** Sets the operation's replicas. */
    void replicas(final Topology current, final int ringSlot) {
        replicas(current, ringSlot, current.areHealthy(ringSlot), null);
    }

    void replicas(
            final Topology current,
            final int ringSlot,
            final boolean areHealthy,
            final int @Nullable [] rostersByNode) {
        replicas.place(current, ringSlot, rostersByNode);
        replicas.describeTo(state, areHealthy);
    }

    /** Plan a get here before {@link #start}. */
    SlotReads reads() {
        return reads;
    }

    /** Chooses the send window of a put or delete, by the bytes of its key and value. */
    void planWrite(final long ofKeyHash, final long bytes) {
        permit.sizes().onWritten(ofKeyHash, SizeClass.of(bytes));
        permit.choose(ofKeyHash, bytes);
    }

    /** Makes a write that has no version yet get one above the earlier writes of its key. The last step before {@link #start}. */
    void enterCallOrder(final long ofKeyHash) {
        request.showKey(ofKeyHash, pending);
        setup.versions().enter(pending);
    }

    /**
     * Sets who gets the result. Call it before the other setters, so that the garbage collector's write barrier has no
     * pending stores to wait for.
     */
    void answerTo(final @Nullable DecisionHandler newHandler, final Object newAttachment) {
        answer.goesTo(newHandler, newAttachment);
    }

    void observeBy(final @Nullable ReadObserver newObserver) {
        if (observer != newObserver) {
            observer = newObserver;
        }
    }

    void describe(final OperationType newOperation, final long newAccountedBytes) {
        describeUntraced(newOperation, newAccountedBytes);
        report.begin(newOperation, answer.attachment());
        report.identify(request);
    }

    void describeUntraced(final OperationType newOperation, final long newAccountedBytes) {
        if (operation != newOperation) {
            operation = newOperation;
        }
        accountedBytes = newAccountedBytes;
        isLingering = false;
        window.reset();
        times.phases.clear();
    }

    /** Hands the operation to its shard, and returns its id. If this throws, {@link #giveUp} must follow. */
    long start(final QuorumMachine newMachine, final long routingHash, final long nowNs) {
        open(newMachine, nowNs, state.mayHaveApplied());
        return shards.start(this, routingHash, nowNs);
    }

    /** The last step of filling it. From here on, its caller can be answered. */
    void open(final QuorumMachine newMachine, final long calledNs, final boolean mayHaveApplied) {
        if (machine != newMachine) {
            machine = newMachine;
        }
        beginNs = calledNs;
        state.nowNs(calledNs);
        answer.open(request.finalDeadlineNs(), mayHaveApplied);
    }

    @Override
    protected void onStart(final Shard owner, final int verdict) {
        if (shard != owner) {
            shard = owner;
        }
        try {
            readClock();
            times.phases.onUnsent();
            final long timeoutNs = request.finalDeadlineNs() - beginNs;
            if (isStartedByOwner() && operation.isCall()) {
                final long deadlineNs = extended(request.finalDeadlineNs(), elapsedNs());
                state.deadlineNs(deadlineNs);
                request.limits(setup.attemptTimeoutNs(), deadlineNs);
                answer.extendTo(deadlineNs);
            }
            if (verdict != Decision.NONE) {
                permit.refuse();
                state.abandon(verdict, this);
            } else if (!operation.isCall() || window.tryEnter(shard, progress(), timeoutNs)) {
                begin();
            } else {
                times.phases.onQueued();
                permit.enqueue(1, request.finalDeadlineNs(), timeoutNs, progress(), state.nowNs());
                // Under overload, very many waiters share their ticks.
                wakeAt((beginNs + setup.attemptTimeoutNs())
                        | (permit.pressure().isControlled() ? Shard.COARSE_TICK_MASK_NS : 0));
                wakeAt(request.finalDeadlineNs());
                permit.keepWaiting(state.nowNs());
            }
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        afterEvent();
    }

    private @Nullable Progress progress() {
        return WaitingCaller.progressOf(answer.attachment());
    }

    /** False if the caller was answered from outside. A put that has no version yet asks once more in {@link #stamp}. */
    private boolean maySend() {
        final boolean writesAtOnce = operation.isPlainWrite() && state.write().timestamp() != 0;
        return writesAtOnce ? answer.tryAllowWrite() : !answer.wasGivenFromOutside();
    }

    private void begin() {
        if (!maySend()) {
            state.abandon(Decision.CANCELLED, this);
            return;
        }
        times.phases.onSent(state.nowNs());
        queuedNs = elapsedNs();
        window.onSent(shard);
        reads.beforeSends(queuedNs);
        machine.begin(state, this);
        reads.afterSends();
    }

    private void tickInQueue() {
        final Permit.Turn turn = permit.turn(state.nowNs());
        if (turn == Permit.Turn.SHED) {
            state.abandon(Decision.DEADLINE, this);
            return;
        }
        if (turn == Permit.Turn.TOO_LATE) {
            window.leave(shard);
        } else if (turn == Permit.Turn.ADMITTED || window.mayBypass()) {
            permit.endWait();
            begin();
            return;
        } else {
            permit.keepWaiting(state.nowNs());
            // The interval between checks doubles, since a burst may queue very many operations.
            wakeAt((state.nowNs() + elapsedNs()) | Shard.COARSE_TICK_MASK_NS);
        }
        state.awaitBegin(this);
    }

    /** Releases the slot without an operation, if preparing or starting it has failed. */
    void giveUp() {
        answer.tryTake();
        leaveCallOrder();
        clearOperation();
        slots.release(this);
    }

    // ---- a key that its chunk hands over; see HandOver

    void continueFrom(final PhaseTimes timesOfChunk, final CallReport ofChunk) {
        times.phases.continueFrom(timesOfChunk);
        ofChunk.identify(request);
        report.continueFrom(ofChunk);
    }

    /** In place of {@link #onStart}: begins the machine at the time of the chunk's sends, without sending. */
    void replayStart(final Shard owner, final long newKeyHash, final long sentNs, final Permit ofChunk) {
        shard = owner;
        reads.continueWith(newKeyHash);
        permit.continueFrom(ofChunk, answer.hasCaller(), request.finalDeadlineNs() - beginNs, sentNs);
        state.nowNs(sentNs);
        queuedNs = elapsedNs();
        isReplaying = true;
        try {
            machine.begin(state, this);
        } finally {
            isReplaying = false;
        }
        readClock();
    }

    /** The chunk has checked the reply's store, and has recorded it for health and metrics. */
    void replayReply(final int replica, final ReplicaReply reply) {
        sends.claim(correlationIdOf(replica));
        try {
            if (admitVote(replica, reply)) {
                times.onReply(replica, 0);
                state.reserve(replica, reply.valueLength());
                machine.onReply(state, replica, 0, reply, this);
            }
        } catch (final Throwable fault) {
            endUntaken(replica, fault);
        }
    }

    void replayFailure(final int replica, final int fate, final int code, final @Nullable String detail) {
        sends.claim(correlationIdOf(replica));
        try {
            needsFullReset = true;
            noteFailure(replica, fate, code, detail);
            machine.onFailure(state, replica, 0, fate, this);
        } catch (final Throwable fault) {
            endUntaken(replica, fault);
        }
    }

    boolean expects(final long correlationId) {
        return sends.isExpected(correlationId);
    }

    // ---- the machine's sends and wake-ups

    @Override
    public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
        final long correlationId = Correlation.of(generation(), index, replica, attempt);
        if (kind == ReplicaRequest.REPAIR && operation == OperationType.GET) {
            times.endFirst(ReplicaRequest.READ, state.nowNs());
        }
        sends.begin(correlationId, kind, state.nowNs());
        try {
            request.kind(kind);
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
            fail(correlationId, ReplicaListener.NOT_SENT, ReplicaListener.CODE_UNKNOWN, UNMADE);
            return;
        }
        if (transmit(correlationId, replica, deadlineNs)) {
            noteSent(node(replica), replica, kind);
        }
    }

    @Override
    public void sendFirst(final int n, final byte kind, final int versionMask, final long deadlineNs) {
        sends.beginFirst(n, kind, versionMask, state.nowNs());
        for (int replica = 0; replica < n && !isReplaying; replica++) {
            if (replica == 0 || versionMask != 0) {
                request.kind((versionMask & 1 << replica) == 0 ? kind : ReplicaRequest.READ_VERSION);
            }
            transmit(Correlation.of(generation(), index, replica, 0), replica, deadlineNs);
        }
    }

    private boolean transmit(final long correlationId, final int replica, final long deadlineNs) {
        final int nodeIndex = replicas.nodeIndex(replica);
        return transmit(
                correlationId,
                replicas.topology(),
                nodeIndex,
                replicas.roster(replica, nodeIndex),
                request,
                state.nowNs(),
                deadlineNs);
    }

    private long correlationIdOf(final int send) {
        return Correlation.of(generation(), index, Sends.replicaOf(send), sends.attempt(send));
    }

    private void noteSent(final Node node, final int replica, final byte kind) {
        try {
            accounting.sent(node, kind, operation, state.isRepeated(replica, kind), request);
            if (reads.isValueFetch(replica, kind)) {
                metrics.increment(Counter.VALUE_FETCHES);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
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
    public boolean mayHaveDuplicated(final int replica) {
        return node(replica).connection().mayHaveDuplicated();
    }

    @Override
    public boolean isSilent(final int replica) {
        // After a move to a ring with fewer replicas, only former sends are left at this index.
        return replica >= replicas.count() || node(replica).isSilent(state.nowNs());
    }

    @Override
    public void noteSilence(final int replica) {
        if (ReplicaRequest.mayBeHeld(request.kind())) {
            return;
        }
        for (long rest = sends.expected(); rest != 0; rest &= rest - 1) {
            final int send = Long.numberOfTrailingZeros(rest);
            if (Sends.replicaOf(send) == replica && !sends.isFormer(send)) {
                node(replica).unanswered(sends.sentNs(send), state.nowNs());
                node(replica).recovery().failed(state.nowNs());
                return;
            }
        }
    }

    @Override
    public void endSends(final int replica) {
        for (long rest = sends.expected(); rest != 0; rest &= rest - 1) {
            final int send = Long.numberOfTrailingZeros(rest);
            if (Sends.replicaOf(send) == replica) {
                fail(correlationIdOf(send), ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DEADLINE, SILENT);
            }
        }
    }

    @Override
    public boolean mayHedge(final boolean isLastChance) {
        return reads.mayHedge(
                elapsedNs() - queuedNs,
                request.finalDeadlineNs() - state.nowNs(),
                setup.attemptTimeoutNs(),
                isLastChance);
    }

    @Override
    public boolean hasTimeToStore() {
        return window.hasTimeToStore();
    }

    @Override
    public boolean stamp(final long aboveTimestamp, final long nodeWallMs) {
        // After a pause of this process, the nodes' clocks have gone on since they answered.
        if (!setup.versions().stamp(pending, aboveTimestamp, nodeWallMs)
                && (nodeWallMs == 0 || !setup.versions().stamp(pending, aboveTimestamp, nodeWallMs + elapsedMs()))) {
            return false;
        }
        state.write().version(pending.timestamp(), pending.writerId());
        // The keys of a batch come in bursts, whose level round trips would pass for distance amid an overload.
        if (progress() == null) {
            permit.reportVersionRead(state.nowNs());
        }
        permit.onVersionsRead(state.nowNs());
        times.endFirst(ReplicaRequest.READ_VERSION, state.nowNs());
        return answer.tryAllowWrite();
    }

    private long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(env.nowNs() - beginNs);
    }

    private void leaveCallOrder() {
        setup.versions().leave(pending);
        pending.clear();
        pending.releaseKey(keptBytes());
    }

    @Override
    public void wakeAt(final long wantedNs) {
        shard.wakeAt(this, state.decision() == Decision.NONE ? wantedNs : wantedNs | Shard.COARSE_TICK_MASK_NS);
    }

    // ---- events

    @Override
    protected boolean claim(final long correlationId) {
        return sends.claim(correlationId);
    }

    @Override
    protected void noteNotApplied(final long correlationId) {
        state.surelyNotApplied(Correlation.replica(correlationId), Correlation.attempt(correlationId));
    }

    @Override
    protected void noteLost(final long correlationId) {
        sends.noteLost(Sends.numberOf(correlationId));
        wakeAt(state.nowNs());
    }

    @Override
    protected void onReply(final long correlationId, final ReplicaReply reply) {
        final int send = Sends.numberOf(correlationId);
        try {
            readClock();
            takeReply(send, reply);
        } catch (final Throwable fault) {
            endUntaken(send, fault);
        }
        afterEvent();
    }

    @Override
    protected void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        tryFailure(Sends.numberOf(correlationId), fate, code, detail);
        afterEvent();
    }

    @Override
    protected boolean onCheckedReply(final long correlationId, final Node node, final ReplicaReply reply) {
        if (!sends.claimFirst(correlationId)) {
            return false;
        }
        final int send = Correlation.replica(correlationId);
        try {
            final long nowNs = shard.nowNs();
            state.nowNs(nowNs);
            if (admitVote(send, reply)) {
                count(send, 0, node, nowNs - sends.firstNs(), reply);
            }
        } catch (final Throwable fault) {
            endUntaken(send, fault);
        }
        afterEvent();
        return true;
    }

    private void tryFailure(final int send, final int fate, final int code, final @Nullable String detail) {
        try {
            readClock();
            takeFailure(send, fate, code, detail);
        } catch (final Throwable fault) {
            endUntaken(send, fault);
        }
    }

    @Override
    protected void onTick() {
        for (long rest = sends.takeLost(); rest != 0; rest &= rest - 1) {
            tryFailure(
                    Long.numberOfTrailingZeros(rest),
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_UNKNOWN,
                    Shards.NOT_TAKEN);
        }
        try {
            readClock();
            if (permit.isQueued()) {
                tickInQueue();
            } else if (!state.isRetired()) {
                machine.onTick(state, this);
            }
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        afterEvent();
    }

    @Override
    protected void onRingChanged() {
        afterEvent();
    }

    @Override
    protected void onAbandon(final int decision) {
        try {
            readClock();
            state.abandon(decision, this);
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        afterEvent();
    }

    @Override
    protected void onDisown() {
        try {
            readClock();
            disownAll();
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        afterEvent();
    }

    /**
     * Advances the operation's time, but never backwards: the shard's cached time may be older than the operation's
     * last event.
     */
    private void readClock() {
        final long nowNs = shard.nowNs();
        if (nowNs - state.nowNs() > 0) {
            state.nowNs(nowNs);
        }
    }

    private void takeReply(final int send, final ReplicaReply reply) {
        final int replica = Sends.replicaOf(send);
        final Node node = sends.node(send, replicas);
        if (!node.isItsStore(reply.incarnationHigh(), reply.incarnationLow())) {
            refuseStore(send, FOREIGN_STORE);
        } else if (sends.isFormer(send) || admitVote(send, reply)) {
            final long replyNs = state.nowNs() - sends.sentNs(send);
            final byte kind = sends.kind(send);
            accounting.replied(kind, operation, state.isRepeated(replica, kind), withoutHold(reply, replyNs));
            count(send, sends.attempt(send), node, replyNs, reply);
        }
    }

    private boolean admitVote(final int send, final ReplicaReply reply) {
        if (state.admitVote(Sends.replicaOf(send), reply.incarnationHigh(), reply.incarnationLow())) {
            return true;
        }
        refuseStore(send, SHARED_STORE);
        return false;
    }

    private long withoutHold(final ReplicaReply reply, final long tookNs) {
        return request.kind() == ReplicaRequest.QUEUED_PREPARE ? TurnFields.withoutHold(reply, tookNs) : tookNs;
    }

    private void refuseStore(final int send, final String why) {
        metrics.increment(Counter.FOREIGN_REPLIES);
        takeFailure(send, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_PROTOCOL, why);
    }

    private void count(
            final int send, final int attempt, final Node node, final long tookNs, final ReplicaReply reply) {
        final long replyNs = withoutHold(reply, tookNs);
        final int replica = Sends.replicaOf(send);
        try {
            if (!isLingering || operation == OperationType.GET) {
                state.reserve(replica, reply.valueLength());
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
            takeFailure(send, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, Shards.NOT_TAKEN);
            return;
        }
        if (!shard.traffic().isRepeat(node, replyNs)) {
            noteNewReply(send, node, replyNs, reply);
        }
        if (isLingering && operation != OperationType.REPAIR) {
            noteLateReply(node, replyNs);
        }
        report.replied(node, sends.kind(send), replyNs, elapsedNs());
        if (observer != null) {
            observer.onReply(node, sends.kind(send), reply);
        }
        accounting.observe(node, reply);
        times.onReply(send, tookNs - replyNs);
        machine.onReply(state, replica, attempt, reply, this);
    }

    private void noteNewReply(final int send, final Node node, final long replyNs, final ReplicaReply reply) {
        shard.traffic().replied(node, replyNs);
        accounting.heard(node, state.nowNs(), replyNs, reply);
        reads.onReply(Sends.replicaOf(send), sends.kind(send), node, replyNs);
    }

    private void takeFailure(final int send, final int fate, final int code, final @Nullable String detail) {
        final int replica = Sends.replicaOf(send);
        needsFullReset = true;
        final int end = QuorumMachine.fateOf(fate, code);
        if (!sends.isFormer(send)) {
            noteFailure(replica, end, code, detail);
        }
        final Node node = sends.node(send, replicas);
        reads.onFailure(replica, sends.kind(send), node);
        accounting.failed(node, operation, sends.sentNs(send), state.nowNs(), end, code, detail);
        report.failed(node, sends.kind(send), state.nowNs() - sends.sentNs(send), code);
        machine.onFailure(state, replica, sends.attempt(send), end, this);
    }

    private void noteFailure(final int replica, final int fate, final int code, final @Nullable String detail) {
        failures.note(replica, fate == QuorumMachine.NOT_YET ? ReplicaListener.NOT_SENT : fate, code, detail);
        node(replica).failedInEpoch(request.ringEpoch(), code);
        if (code == ReplicaListener.CODE_NO_VOTE) {
            state.noteNoVote(replica);
        }
    }

    /** Ends a send whose end the machine missed because of an exception. Otherwise the operation would never retire. */
    private void endUntaken(final int send, final Throwable fault) {
        lookAgainAfter(fault);
        final int replica = Sends.replicaOf(send);
        if (state.isAwaited(replica, sends.attempt(send))) {
            try {
                machine.onFailure(state, replica, sends.attempt(send), ReplicaListener.MAYBE_APPLIED, this);
            } catch (final Throwable again) {
                lookAgainAfter(again);
            }
        }
    }

    /** Stops waiting for late replies, except those that are in the shard's queue. */
    private void disownAll() {
        if (sends.expected() == 0) {
            return;
        }
        metrics.increment(Counter.DISOWNED);
        report.disowned();
        for (long rest = sends.expected(); rest != 0; rest &= rest - 1) {
            final int send = Long.numberOfTrailingZeros(rest);
            sends.claim(correlationIdOf(send));
            machine.onFailure(state, Sends.replicaOf(send), sends.attempt(send), ReplicaListener.MAYBE_APPLIED, this);
            noteDisowned(sends.node(send, replicas), sends.sentNs(send), state.nowNs());
        }
    }

    /** Members that were replaced and stopped cannot refuse a stale epoch, so their failures must do instead. */
    private boolean isLeftBehind() {
        return state.hasFailedEverywhere() && replicas.areAllReplacedIn(topology.get(), request.ringEpoch());
    }

    /** Restarts the operation on the newest ring, unless nothing has changed since it was refused. */
    private void moveToNewerRing() {
        final Topology current = topology.get();
        if (current == null || (current.ring().epoch() == request.ringEpoch() && !replicas.areOutdated())) {
            return;
        }
        final RingSnapshot ring = current.ring();
        final byte[] key = request.copyOfKey();
        final int ringSlot = ring.slotOf(ring.hash(key, 0, key.length));
        if (!setup.canMove(operation, request, key, current, ringSlot)) {
            if (state.awaitsRing()) {
                state.abandon(Decision.REPLICAS, this);
            }
            return;
        }
        metrics.increment(Counter.EPOCH_RESTARTS);
        times.phases.onMoved(state.nowNs());
        sends.leave(replicas);
        failures.clear();
        state.restart(
                ring.replicaCount(ringSlot),
                setup.required(operation, state.write().isStoring(), ring),
                setup.confirmCount(operation, ring));
        request.restart(ring.epoch());
        replicas(current, ringSlot);
        machine.onRing(state, this);
    }

    /** The last step of every event. After it, the slot may belong to another thread. */
    void afterEvent() {
        try {
            if (state.awaitsRing() || isLeftBehind()) {
                readClock();
                moveToNewerRing();
            }
            if (!isLingering && state.decision() != Decision.NONE && !state.isRetired()) {
                linger();
            }
        } catch (final Throwable fault) {
            lookAgainAfter(fault);
        }
        if (state.isRetired()) {
            finish();
        }
    }

    /**
     * Waits for late replies, with little memory, since a silent replica makes thousands of operations do so. Nothing is
     * sent any more. Only a get still needs its value, for a read repair, and gives that up if there is no capacity.
     */
    private void linger() {
        isLingering = true;
        request.releaseValue(keptBytes());
        if (operation != OperationType.GET) {
            state.release(keptBytes());
        } else if (!reads.tryKeepValue(keptBytes())) {
            disownAll();
        }
        if (state.decision() == Decision.CANCELLED && operation.onlyReads() && shards.isDraining()) {
            // Nobody needs its replies, and the close would wait for them.
            disownAll();
        }
        if (!state.isRetired()) {
            takeLingeringPlace();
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
        if (operation != OperationType.GET) {
            leaveCallOrder();
        }
        // Before it leaves the count of undecided operations, so that a drain never misses it in both counts.
        shard.onDecided(this);
        request.dropCopies(operation, accounting);
        needsFullReset |= decision != Decision.OK;
        final boolean isCountedHere = answer.tryCount();
        if (!isCountedHere && accountedBytes != 0) {
            gate.freeBytes(accountedBytes);
        } else if (isCountedHere && !operation.isPhase()) {
            shard.reserves().leave(accountedBytes);
        }
        SlowCall account = null;
        try {
            if (answer.hasCaller() && operation.isCall()) {
                reportToWindow(decision);
            }
            window.onDecided(shard, decision);
            account = isCountedHere ? accounts.tryExplain(decision, answer.attachment()) : null;
            report.decided(decision, view);
            if (isCountedHere) {
                accounting.decided(operation, view, elapsedNs(), account);
            }
            if (decision == Decision.OK && answer.hasCaller()) {
                reads.onSuccess(elapsedNs() - queuedNs);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        if (isCountedHere) {
            answer.give(view);
        }
        if (account != null) {
            try {
                accounts.log(account, answer.attachment());
            } catch (final Throwable fault) {
                listener.onFault(EVENT, fault);
            }
        }
    }

    private void reportToWindow(final int decision) {
        if (operation == OperationType.GET) {
            reads.noteSize(decision, decision == Decision.OK ? accountedBytes + view.valueLength() : 0);
        }
        if (isShed()) {
            accounting.notSent();
        } else {
            window.report(decision);
        }
    }

    @Override
    protected void answerFromOutside(
            final long operationId,
            final int decision,
            final String cause,
            final Executor executor,
            final Executor standIn) {
        answer.giveFromOutside(() -> id() == operationId, decision, cause, env, executor, standIn);
    }

    private void finish() {
        try {
            window.leave(shard);
            // Before it leaves the lingering count, so that all events are out once a client has drained.
            report.ended();
            if (operation == OperationType.REPAIR) {
                repairs.ended((Repair) Objects.requireNonNull(answer.attachment()));
            } else if (operation == OperationType.GET) {
                accounting.retired(request, state);
                reads.onRetired(request);
            }
        } catch (final Throwable fault) {
            listener.onFault(EVENT, fault);
        }
        clearOperation();
        shard.onEnded(this);
    }

    private int keptBytes() {
        return index < USUAL_SLOTS ? KEPT_BYTES_USUALLY : KEPT_BYTES_AFTER_BURST;
    }

    /** Clears everything, but keeps buffers of normal size. */
    private void clearOperation() {
        final int keptBytes = keptBytes();
        reads.clear();
        answer.clear();
        observer = null;
        permit.clear();
        if (needsFullReset) {
            needsFullReset = false;
            view.clear();
            failures.clear();
        }
        replicas.keepOnly(topology.get());
        sends.clear();
        state.release(keptBytes);
        request.release(keptBytes);
    }

    // ---- facts for errors

    @Override
    public OperationType operation() {
        return operation;
    }

    @Override
    public boolean isQueued() {
        return window.isQueued();
    }

    @Override
    public boolean isShed() {
        return window.isShed();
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
    public long beginNs() {
        return beginNs;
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
