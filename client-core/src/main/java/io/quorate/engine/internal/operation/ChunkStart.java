package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.OperationIds;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.window.KeySizes;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.error.ValidationException;
import io.quorate.metrics.OperationKind;
import io.quorate.time.Env;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Starts chunks, on the caller's thread: checks, copies and places their keys, and gives writes in clock order their versions.
 * Whatever needs an error or a wait is left to {@link OperationStart}.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None in steady state.
 */
public final class ChunkStart {

    /** Beyond so many chunks, keys start one by one. */
    public static final int MAX_SLOTS = 2_048;

    private final CurrentReplication replication;
    private final AdmissionGate gate;
    private final Env env;
    private final AtomicBoolean running;
    private final CurrentTopology topology;
    private final Admission admission;
    private final SlotPool<ChunkSlot> slots;
    private final ReadPlanner reads;
    private final KeySizes sizes;
    private final Stamps stamps;
    private final OperationAccounting accounting;

    public ChunkStart(
            final CurrentReplication replication,
            final AdmissionGate gate,
            final Env env,
            final AtomicBoolean running,
            final CurrentTopology topology,
            final Admission admission,
            final SlotPool<ChunkSlot> slots,
            final ReadPlanner reads,
            final KeySizes sizes,
            final Stamps stamps,
            final OperationAccounting accounting) {
        this.replication = replication;
        this.gate = gate;
        this.env = env;
        this.running = running;
        this.topology = topology;
        this.admission = admission;
        this.slots = slots;
        this.reads = reads;
        this.sizes = sizes;
        this.stamps = stamps;
        this.accounting = accounting;
    }

    /** See {@code Engine.takesChunks}. */
    public boolean takes(final OperationKind kind) {
        final Topology current = topology.get();
        final boolean asksAllAtOnce = kind != OperationKind.GET || reads.asksAll();
        return asksAllAtOnce && current != null && current.areAllQuorateNodes();
    }

    /** See {@code Engine.beginChunk}. */
    public long begin(final Chunk chunk, final long timeoutNs) {
        final ChunkSlot slot = takes(chunk.kind())
                        && (running.get() || chunk.mayStartWhileClosing())
                        && gate.hasCapacity(chunk.offeredCount(), chunk.offeredBytes())
                ? slots.acquire()
                : null;
        if (slot == null) {
            return OperationIds.NONE;
        }
        long id = OperationIds.NONE;
        try {
            final ChunkKeys keys = slot.keys();
            fill(keys, chunk, timeoutNs);
            if (keys.count() > 0 && gate.enterAll(keys.count(), keys.bytes())) {
                id = start(slot, chunk);
            }
            return id;
        } finally {
            if (id == OperationIds.NONE) {
                slot.clear();
                slots.release(slot);
            }
        }
    }

    private long start(final ChunkSlot slot, final Chunk chunk) {
        final ChunkKeys keys = slot.keys();
        try {
            accounting.begun(keys.operation(), keys.count());
            chunk.onTaken(keys.count());
            return slot.start(chunk);
        } catch (final Throwable fault) {
            gate.leaveAll(keys.count(), keys.bytes());
            throw fault;
        }
    }

    private void fill(final ChunkKeys keys, final Chunk chunk, final long timeoutNs) {
        keys.reset(chunk, Objects.requireNonNull(topology.get()), env.nowNs(), timeoutNs);
        boolean isAdded = true;
        while (isAdded && keys.count() < chunk.offeredCount()) {
            isAdded = tryAddNext(keys, chunk);
        }
        if (!keys.areGets() && !replication.readsFirst(keys.ring())) {
            final HybridLogicalClock clock = stamps.clock();
            keys.stamp(stamps.next(clock), clock);
        }
    }

    /** Such a key needs a permit of the other send window. */
    private boolean readsLargeValue(final ChunkKeys keys, final byte[] key) {
        return keys.areGets()
                && sizes.hasSeenLarge()
                && sizes.guess(keys.ring().hash(key, 0, key.length), 0) == SizeClass.LARGE;
    }

    private boolean tryAddNext(final ChunkKeys keys, final Chunk chunk) {
        final int position = keys.count();
        final byte[] key;
        final byte[] value;
        try {
            key = chunk.key(position);
            value = chunk.value(position);
        } catch (final ValidationException e) {
            return false;
        }
        if (admission.invalid(keys.operation(), false, key, 0, key.length, value, 0, value.length) != null
                || (position == 0
                        && admission.tooFewMembers(keys.operation(), keys.ring(), key, 0, key.length) != null)) {
            return false;
        }
        if (readsLargeValue(keys, key) || !chunk.tryClaim(position)) {
            return false;
        }
        keys.add(key, value);
        if (keys.operation() == OperationType.PUT) {
            reads.wrote(keys.hash(position), value.length);
        } else if (keys.areGets() && reads.isWorthAPlan(keys.hash(position))) {
            keys.askValueOf(position, reads.valueReplica(keys.topology(), keys.ringSlot(position)));
        }
        return true;
    }
}
