package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.OperationIds;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.QuorateException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.quorum.internal.OperationLimits;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.Arrays;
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
        CONFIRM,
        /** Reads a key that replicas have listed. Another client may have written it, so this one's rules for keys do not apply. */
        LISTED
    }

    private static final byte[] NO_BYTES = {};

    private final CurrentReplication replication;
    private final AdmissionGate gate;
    private final Protocol protocol;
    private final Env env;
    private final AtomicBoolean running;
    private final CurrentTopology topology;
    private final Admission admission;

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

    /** Tells the size of a key's value, so that its next get fetches a large one from one replica. */
    public void expect(final byte[] key, final int valueBytes) {
        final Topology current = topology.get();
        if (current != null) {
            reads.found(current.ring().hash(key, 0, key.length), true, valueBytes);
        }
    }

    /** Starts or refuses a get; see {@code Engine.begin}. */
    public long get(
            final Intent intent,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final long timeoutNs,
            final DecisionHandler handler,
            final Object attachment) {
        final OperationType operation = OperationType.GET;
        QuorateException error = intent == Intent.LISTED
                ? null
                : admission.invalid(operation, false, key, keyOffset, keyLength, NO_BYTES, 0, 0);
        if (error == null && !gate.isOpen()) {
            return deferOrRefuse(false, operation, null, handler, attachment);
        }
        error = error == null ? notReady(attachment) : error;
        if (error != null) {
            return refuse(operation, withKey(error, key, keyOffset, keyLength), null, handler, attachment);
        }

        final Topology current = Objects.requireNonNull(topology.get());
        final long keyHash = current.ring().hash(key, keyOffset, keyLength);
        final int ringSlot = current.ring().slotOf(keyHash);
        final Shard loop = shards.ownLoop();
        final boolean areHealthy = areHealthy(loop, current, ringSlot);
        error = unfitReplicas(
                operation, intent, current, ringSlot, areHealthy, key, keyOffset, keyLength, NO_BYTES, 0, 0);
        if (error != null) {
            return refuse(operation, withKey(error, key, keyOffset, keyLength), null, handler, attachment);
        }
        final OperationSlot slot = admit(loop, operation, keyLength, null, handler, attachment);
        if (slot == null) {
            return OperationIds.NONE;
        }

        try {
            final long nowNs = nowNs(loop);
            prepare(slot, operation, current.ring(), ringSlot, false, nowNs, timeoutNs);
            if (intent == Intent.CONFIRM) {
                slot.state().confirmAlways();
                // It may be the read of a new version.
                slot.state()
                        .needAtLeast(
                                replication.readsFirst(current, ringSlot) ? setup.versionQuorum(current.ring()) : 0);
            }
            slot.request().key(key, keyOffset, keyLength);
            slot.replicas(current, ringSlot, areHealthy, rosters(loop, current));
            slot.reads().plan(current, ringSlot, areHealthy, keyHash, nowNs, loop);
            slot.observeBy(WaitingCaller.observerOf(attachment));
            slot.describe(operation, keyLength);
            if (loop == null) {
                accounting.begun(operation, 1);
            } else {
                loop.traffic().beganGet();
            }
            return slot.start(protocol.get(), keyHash, nowNs);
        } catch (final Throwable fault) {
            giveUp(slot, keyLength);
            throw fault;
        }
    }

    /** Starts or refuses a put or delete; see {@code Engine.begin}. A {@link Intent#NEW} one ignores {@code given}. */
    public long write(
            final OperationType operation,
            final Intent intent,
            final Version given,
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
        final Version resumed = intent == Intent.RESUME ? given : null;
        QuorateException error = admission.invalid(
                operation, intent == Intent.PURGE, key, keyOffset, keyLength, value, valueOffset, valueLength);
        if (error == null && !gate.isOpen()) {
            return deferOrRefuse(false, operation, resumed, handler, attachment);
        }
        error = error == null ? notReady(attachment) : error;
        if (error != null) {
            return refuse(operation, withKey(error, key, keyOffset, keyLength), resumed, handler, attachment);
        }

        final Topology current = Objects.requireNonNull(topology.get());
        final long keyHash = current.ring().hash(key, keyOffset, keyLength);
        final int ringSlot = current.ring().slotOf(keyHash);
        final Shard loop = shards.ownLoop();
        final boolean areHealthy = areHealthy(loop, current, ringSlot);
        error = unfitReplicas(
                operation,
                intent,
                current,
                ringSlot,
                areHealthy,
                key,
                keyOffset,
                keyLength,
                value,
                valueOffset,
                valueLength);
        if (error != null) {
            return refuse(operation, withKey(error, key, keyOffset, keyLength), resumed, handler, attachment);
        }

        // Before anything is acquired, because a clock out of range throws.
        final boolean isNew = intent == Intent.NEW;
        final boolean hasVersion = !isNew
                || !(areHealthy ? replication.readsFirst(current.ring()) : replication.readsFirst(current, ringSlot));
        final HybridLogicalClock clock = stamps.clock();
        final long timestamp = isNew && hasVersion ? stamps.next(clock) : given.timestamp();
        final long bytes = (long) keyLength + valueLength;
        final OperationSlot slot = admit(loop, operation, bytes, resumed, handler, attachment);
        if (slot == null) {
            return OperationIds.NONE;
        }

        try {
            final long nowNs = nowNs(loop);
            final boolean isPut = operation == OperationType.PUT;
            prepare(slot, operation, current.ring(), ringSlot, hasVersion, nowNs, timeoutNs);
            slot.request().key(key, keyOffset, keyLength);
            slot.request().value(value, valueOffset, isPut ? valueLength : 0, !isPut);
            slot.request().wantPrevious(wantPrevious);
            if (intent == Intent.RESUME) {
                slot.state().sentBefore();
            } else if (intent == Intent.PURGE) {
                slot.request().purge();
                slot.state().needAtLeast(OperationLimits.MAX_REPLICAS);
            }
            if (hasVersion) {
                slot.state().write().version(timestamp, isNew ? clock.writerId() : given.writerId());
            }
            slot.replicas(current, ringSlot, areHealthy, rosters(loop, current));
            if (isPut) {
                reads.wrote(keyHash, valueLength);
            }
            slot.planWrite(keyHash, bytes);
            slot.describe(operation, bytes);
            accounting.begun(operation, 1);
            if (!hasVersion) {
                slot.enterCallOrder(keyHash);
            }
            return slot.start(hasVersion ? protocol.put() : protocol.readingPut(), keyHash, nowNs);
        } catch (final Throwable fault) {
            giveUp(slot, bytes);
            throw fault;
        }
    }

    // ---- what a caller on an event loop takes from its frame, and any other looks up

    private long nowNs(final @Nullable Shard loop) {
        return loop == null ? env.nowNs() : loop.nowNs();
    }

    private static boolean areHealthy(final @Nullable Shard loop, final Topology current, final int ringSlot) {
        return (loop != null && loop.traffic().areAllHealthy(current)) || current.areHealthy(ringSlot);
    }

    private static int @Nullable [] rosters(final @Nullable Shard loop, final Topology current) {
        return loop == null ? null : loop.traffic().rosters(current);
    }

    // ---- the steps that gets and writes share

    private @Nullable QuorateException notReady(final Object attachment) {
        if (!running.get() && !WaitingCaller.isDraining(attachment)) {
            return new ClientClosedException("the client is closed", ErrorDetails.PERMANENT);
        }
        return topology.get() == null
                ? new NoNodesException("the client is not connected yet", ErrorDetails.TRANSIENT)
                : null;
    }

    private @Nullable QuorateException unfitReplicas(
            final OperationType operation,
            final Intent intent,
            final Topology current,
            final int ringSlot,
            final boolean areHealthy,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength) {
        QuorateException error = admission.tooFewMembers(operation, current.ring(), key, keyOffset, keyLength);
        if (error == null && !areHealthy) {
            error = admission.incapable(
                    operation, current, ringSlot, key, keyOffset, keyLength, value, valueOffset, valueLength);
        }
        if (error == null && intent != Intent.NEW) {
            error = admission.withoutWriterIds(operation, current, ringSlot, key, keyOffset, keyLength);
        }
        return error;
    }

    /** Counts an operation as in flight, and gives it a slot. Returns null if it was deferred or refused instead. */
    private @Nullable OperationSlot admit(
            final @Nullable Shard loop,
            final OperationType operation,
            final long bytes,
            final @Nullable Version resumed,
            final DecisionHandler handler,
            final Object attachment) {
        final boolean hasCredit = loop != null
                && !(attachment instanceof WaitingCaller)
                && loop.reserves().tryEnter(bytes);
        if (!hasCredit && !gate.enter(bytes, attachment)) {
            deferOrRefuse(true, operation, resumed, handler, attachment);
            return null;
        }
        OperationSlot slot = null;
        try {
            slot = loop == null ? slots.acquire() : loop.reserves().acquire(slots);
        } finally {
            if (slot == null) {
                gate.leave(bytes);
            }
        }
        if (slot == null) {
            refuse(operation, Admission.noSlot(slots.capacity()), resumed, handler, attachment);
        } else {
            slot.answerTo(handler, attachment);
        }
        return slot;
    }

    private void prepare(
            final OperationSlot slot,
            final OperationType operation,
            final RingSnapshot ring,
            final int ringSlot,
            final boolean hasVersion,
            final long nowNs,
            final long timeoutNs) {
        setup.prepare(
                slot.state(),
                slot.request(),
                ring.replicaCount(ringSlot),
                setup.required(operation, hasVersion, ring),
                setup.confirmCount(operation, ring),
                nowNs + timeoutNs);
        setup.identify(slot.request(), ring.epoch());
        noteTimeout(timeoutNs);
    }

    /** After a fault, most likely for lack of memory. Nothing was sent, so everything is released. */
    private void giveUp(final OperationSlot slot, final long bytes) {
        slot.giveUp();
        gate.leave(bytes);
    }

    private long deferOrRefuse(
            final boolean wasOpen,
            final OperationType operation,
            final @Nullable Version resumed,
            final DecisionHandler handler,
            final Object attachment) {
        return WaitingCaller.tryDefer(attachment)
                ? OperationIds.NONE
                : refuse(operation, gate.refusal(attachment, wasOpen), resumed, handler, attachment);
    }

    private static QuorateException withKey(
            final QuorateException error, final byte[] key, final int offset, final int length) {
        return ErrorKeys.attach(error, Arrays.copyOfRange(key, offset, offset + length));
    }

    /** A write that is {@code resumed} stays in doubt. */
    private long refuse(
            final OperationType operation,
            final QuorateException cause,
            final @Nullable Version resumed,
            final DecisionHandler handler,
            final Object attachment) {
        final QuorateException error =
                resumed == null ? cause : ErrorKeys.attach(Failures.stillOpen(cause, resumed), cause.keyBytes());
        accounting.refused(operation, error, attachment);
        final RefusedView view = new RefusedView(error);
        shards.run(() -> {
            try {
                handler.onDecided(view, attachment);
            } catch (final Throwable fault) {
                listener.onHandlerFault(fault);
            }
        });
        return OperationIds.NONE;
    }
}
