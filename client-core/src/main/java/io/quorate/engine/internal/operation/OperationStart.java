package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.Engine;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.InFlight;
import io.quorate.engine.internal.slot.Reserves;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.OperationState;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Starts operations: checks them, places their keys, acquires a slot and prepares the state machine.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None, except for refusals.
 */
public final class OperationStart {

    /** The purpose of an operation. */
    public enum Intent {
        NEW,
        /** Writes a version that was chosen before. */
        RESUME,
        /** Makes all replicas discard a version. */
        PURGE,
        /** Reads a confirmed result, whatever the client's consistency level. */
        CONFIRM
    }

    private final CurrentReplication replication;
    private final AdmissionGate gate;
    private final Protocol protocol;
    private final Env env;
    private final AtomicBoolean running;
    private final CurrentTopology topology;
    private final Admission admission;
    private final InFlight inFlight;
    private final SlotPool<OperationSlot> slots;
    private final OperationSetup setup;
    private final ReadPlanner reads;
    private final Stamps stamps;
    private final OperationAccounting accounting;
    private final Shards shards;
    private final GuardedListener listener;

    /** Longest timeout of any operation so far: that long, former members may still be needed. */
    private volatile long longestTimeoutNs;

    public OperationStart(
            final EngineConfig config,
            final CurrentReplication replication,
            final AdmissionGate gate,
            final Protocol protocol,
            final Env env,
            final AtomicBoolean running,
            final CurrentTopology topology,
            final Admission admission,
            final InFlight inFlight,
            final SlotPool<OperationSlot> slots,
            final OperationSetup setup,
            final ReadPlanner reads,
            final Stamps stamps,
            final OperationAccounting accounting,
            final Shards shards,
            final GuardedListener listener) {
        this.replication = replication;
        this.gate = gate;
        this.protocol = protocol;
        this.env = env;
        this.running = running;
        this.topology = topology;
        this.admission = admission;
        this.inFlight = inFlight;
        this.slots = slots;
        this.setup = setup;
        this.reads = reads;
        this.stamps = stamps;
        this.accounting = accounting;
        this.shards = shards;
        this.listener = listener;
        this.longestTimeoutNs = config.timing().requestTimeoutNs();
    }

    public long longestTimeoutNs() {
        return longestTimeoutNs;
    }

    public void noteTimeout(final long timeoutNs) {
        if (timeoutNs > longestTimeoutNs) {
            longestTimeoutNs = timeoutNs;
        }
    }

    /** Starts or refuses an operation; see the engine's methods that call this. */
    public long begin(
            final byte operation,
            final Intent intent,
            final long givenTimestamp,
            final long givenWriterId,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength,
            final boolean wantPrevious,
            final long timeoutNs,
            final DecisionHandler handler,
            final Object attachment) {
        final boolean resumed = intent == Intent.RESUME;
        final boolean hasVersion = resumed || intent == Intent.PURGE;
        QuorateException error = admission.invalid(
                operation, intent == Intent.PURGE, key, keyOffset, keyLength, value, valueOffset, valueLength);
        if (error == null && !gate.isOpen()) {
            return keepOut(false, operation, resumed, givenTimestamp, givenWriterId, handler, attachment);
        }
        final Topology current = topology.get();
        error = error == null ? notReady(current) : error;
        if (error != null || current == null) {
            final QuorateException told = Objects.requireNonNull(error);
            return refuse(operation, refusal(told, resumed, givenTimestamp, givenWriterId), handler, attachment);
        }
        final RingSnapshot ring = current.ring();
        final long keyHash = ring.hash(key, keyOffset, keyLength);
        final int ringSlot = ring.slotOf(keyHash);
        error = admission.tooFewMembers(operation, ring, key, keyOffset, keyLength);
        final Shard loop = shards.ownLoop();
        final boolean areUsual = (loop != null && loop.traffic().areAllUsual(current)) || current.areUsual(ringSlot);
        if (error == null && !areUsual) {
            error = admission.incapable(
                    operation, current, ringSlot, key, keyOffset, keyLength, value, valueOffset, valueLength);
        }
        if (error == null && intent != Intent.NEW) {
            error = admission.withoutWriterIds(operation, current, ringSlot, key, keyOffset, keyLength);
        }
        if (error != null) {
            return refuse(operation, refusal(error, resumed, givenTimestamp, givenWriterId), handler, attachment);
        }
        final boolean isGet = operation == OperationCodes.GET;
        // Before anything is acquired, because a clock out of range throws.
        final boolean stampedLater = replication.isLinearizable() && !hasVersion;
        final HybridLogicalClock clock = stamps.clock();
        final long timestamp = hasVersion ? givenTimestamp : isGet || stampedLater ? 0 : stamps.next(clock);
        final long bytes = (long) keyLength + valueLength;

        final Reserves reserves = loop == null ? null : loop.reserves();
        if (!enter(reserves, bytes, attachment)) {
            return keepOut(true, operation, resumed, givenTimestamp, givenWriterId, handler, attachment);
        }
        final OperationSlot slot = acquireSlot(reserves, bytes);
        if (slot == null) {
            error = Admission.overloaded("every slot is in use");
            return refuse(operation, refusal(error, resumed, givenTimestamp, givenWriterId), handler, attachment);
        }
        slot.answerTo(handler, attachment);
        try {
            final long nowNs = loop == null ? env.nowNs() : loop.nowNs();
            final OperationState state = slot.state();
            setup.prepare(
                    state,
                    slot.request(),
                    ring.replicaCount(ringSlot),
                    setup.required(operation, !stampedLater),
                    setup.confirmCount(operation, ring),
                    nowNs + timeoutNs);
            if (intent == Intent.CONFIRM) {
                state.confirmAlways();
            } else if (resumed) {
                state.sentBefore();
            }
            slot.request().key(key, keyOffset, keyLength);
            setup.identify(slot.request(), ring.epoch());
            if (!isGet) {
                describeWrite(slot, operation, intent, value, valueOffset, valueLength);
                slot.request().wantPrevious(wantPrevious);
                if (!stampedLater) {
                    state.write().version(timestamp, hasVersion ? givenWriterId : clock.writerId());
                }
            }
            slot.replicas(
                    current,
                    ringSlot,
                    areUsual,
                    loop == null ? null : loop.traffic().rosters(current));
            if (isGet) {
                slot.planRead(current, ringSlot, areUsual, keyHash, nowNs, loop);
            } else if (operation == OperationCodes.PUT) {
                reads.wrote(keyHash, valueLength);
            }
            noteTimeout(timeoutNs);
            slot.describe(operation, bytes);
            if (isGet && loop != null) {
                loop.traffic().beganGet();
            } else {
                accounting.begun(operation);
            }
            return slot.start(
                    isGet ? protocol.get() : stampedLater ? protocol.linearizablePut() : protocol.put(),
                    keyHash,
                    nowNs);
        } catch (final Throwable fault) {
            // Most likely there is no memory for the value. Nothing was sent, so release everything.
            slot.giveUp();
            inFlight.leave(bytes);
            throw fault;
        }
    }

    private static void describeWrite(
            final OperationSlot slot,
            final byte operation,
            final Intent intent,
            final byte[] value,
            final int valueOffset,
            final int valueLength) {
        slot.request()
                .value(
                        value,
                        valueOffset,
                        operation == OperationCodes.PUT ? valueLength : 0,
                        operation == OperationCodes.DELETE);
        if (intent == Intent.PURGE) {
            slot.request().purge();
            slot.state().needAll();
        }
    }

    private boolean enter(final @Nullable Reserves reserves, final long bytes, final Object attachment) {
        return (reserves != null && !(attachment instanceof WaitingCaller) && reserves.tryEnter(bytes))
                || gate.enter(bytes, attachment);
    }

    private long keepOut(
            final boolean wasOpen,
            final byte operation,
            final boolean resumed,
            final long timestamp,
            final long writerId,
            final DecisionHandler handler,
            final Object attachment) {
        return WaitingCaller.tryDefer(attachment)
                ? Engine.NO_OPERATION
                : refuse(
                        operation,
                        refusal(gate.refusal(attachment, wasOpen), resumed, timestamp, writerId),
                        handler,
                        attachment);
    }

    private @Nullable QuorateException notReady(final @Nullable Topology current) {
        if (!running.get()) {
            return new ClientClosedException("the client is closed", ErrorDetails.PERMANENT);
        }
        return current == null ? new NoNodesException("the client is not connected yet", ErrorDetails.TRANSIENT) : null;
    }

    /** Acquires a slot for an operation that is already counted as in flight. Undoes the count if there is no slot. */
    private @Nullable OperationSlot acquireSlot(final @Nullable Reserves reserves, final long bytes) {
        OperationSlot slot = null;
        try {
            slot = reserves == null ? slots.acquire() : reserves.acquire(slots);
            return slot;
        } finally {
            if (slot == null) {
                inFlight.leave(bytes);
            }
        }
    }

    /** The error of a refused operation. A resumed write stays in doubt. */
    private static QuorateException refusal(
            final QuorateException error, final boolean resumed, final long timestamp, final long writerId) {
        return resumed ? Failures.stillOpen(error, new Version(timestamp, writerId)) : error;
    }

    private long refuse(
            final byte operation,
            final QuorateException error,
            final DecisionHandler handler,
            final Object attachment) {
        accounting.refused(operation, error);
        final RefusedView view = new RefusedView(error);
        shards.run(() -> {
            try {
                handler.onDecided(view, attachment);
            } catch (final Throwable fault) {
                listener.onHandlerFault(fault);
            }
        });
        return Engine.NO_OPERATION;
    }
}
