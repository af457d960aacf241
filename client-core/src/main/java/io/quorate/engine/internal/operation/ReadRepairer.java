package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.operation.Repairs.Repair;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.window.ClientPressure;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.RepairMachine;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.transport.Capabilities;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Read repair: updates replicas that a get found stale, as fast as its {@link RepairQueue} allows, and counts every
 * drop.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ReadRepairer implements Repairs {

    private final RepairQueue queue;
    private final long attemptTimeoutNs;
    private final Env env;
    private final AtomicBoolean running;
    private final CurrentTopology topology;
    private final SlotPool<OperationSlot> slots;

    private final OperationSetup setup;
    private final OperationAccounting accounting;
    private final ClientPressure pressure;
    private final ClientMetrics metrics;
    private final GuardedListener listener;

    public ReadRepairer(
            final RepairQueue queue,
            final long attemptTimeoutNs,
            final Env env,
            final AtomicBoolean running,
            final CurrentTopology topology,
            final SlotPool<OperationSlot> slots,
            final OperationSetup setup,
            final OperationAccounting accounting,
            final ClientPressure pressure,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        this.queue = queue;
        this.attemptTimeoutNs = attemptTimeoutNs;
        this.env = env;
        this.running = running;
        this.topology = topology;
        this.slots = slots;
        this.setup = setup;
        this.accounting = accounting;
        this.pressure = pressure;
        this.metrics = metrics;
        this.listener = listener;
    }

    @Override
    public void submit(final Repair repair) {
        if (!running.get()) {
            return;
        }
        final String obstacle = queue.offer(repair);
        if (obstacle != null) {
            dropped(repair, obstacle);
            return;
        }
        metrics.add(Counter.REPAIRS_QUEUED, repair.nodes().size());
        run(env.nowNs());
    }

    @Override
    public void ended(final Repair repair) {
        queue.ended(repair);
    }

    /** Starts as many repairs as the rate limit allows. They wait for the end of an overload. */
    public void run(final long nowNs) {
        Repair next = pressure.isShedding() ? null : queue.poll(nowNs);
        while (next != null) {
            try {
                begin(next);
            } catch (final Throwable fault) {
                ended(next);
                dropped(next, "there was no memory for it, or something threw");
                listener.onFault("a read repair", fault);
            }
            next = queue.poll(nowNs);
        }
    }

    private void begin(final Repair repair) {
        final Topology current = topology.get();
        final String obstacle = current == null ? "there is no ring" : obstacle(repair, current);
        final OperationSlot slot = obstacle == null ? slots.acquire() : null;
        if (slot == null || current == null) {
            ended(repair);
            dropped(repair, obstacle == null ? "every slot is in use" : obstacle);
            return;
        }

        final long nowNs = env.nowNs();
        try {
            fill(slot, repair, current, nowNs);
            slot.answerTo(null, repair);
            slot.describe(OperationType.REPAIR, 0);
            slot.start(RepairMachine.INSTANCE, 0, nowNs);
        } catch (final Throwable fault) {
            slot.giveUp();
            throw fault;
        }
    }

    private void fill(final OperationSlot slot, final Repair repair, final Topology current, final long nowNs) {
        final OperationState state = slot.state();
        final RingSnapshot ring = current.ring();
        final long deadlineNs = nowNs + attemptTimeoutNs;
        final int ringSlot = slotOf(repair, ring);
        setup.prepare(state, slot.request(), ring.replicaCount(ringSlot), 0, 0, deadlineNs);
        state.repairTargets(repair.replicas());
        state.write().version(repair.timestamp(), repair.writerId());
        slot.request().key(repair.key(), 0, repair.key().length);
        setup.identify(slot.request(), ring.epoch());
        slot.request().value(repair.value(), 0, repair.value().length, repair.tombstone());
        slot.replicas(current, ringSlot);
    }

    /** Why a queued repair must no longer be sent, or null. Conditions may have changed since it was queued. */
    private @Nullable String obstacle(final Repair repair, final Topology current) {
        if (!running.get()) {
            return "the client was closed";
        }
        final RingSnapshot ring = current.ring();
        final int ringSlot = slotOf(repair, ring);
        int target = 0;
        for (int i = 0; i < ring.replicaCount(ringSlot); i++) {
            final Node node = current.node(ring.replica(ringSlot, i));
            if (Capabilities.has(node.capabilities(current.quorate()), Capabilities.OWN_TIMESTAMPS)) {
                return "a replica stamps what it is sent on its own clock";
            }
            if ((repair.replicas() & (1 << i)) != 0 && node != repair.nodes().get(target++)) {
                return "the ring has changed";
            }
        }
        final Topology readBy = repair.readBy();
        return ring.epoch() == readBy.ring().epoch() && !readBy.isWithdrawn() ? null : "the ring has changed";
    }

    private static int slotOf(final Repair repair, final RingSnapshot ring) {
        return ring.slotOf(ring.hash(repair.key(), 0, repair.key().length));
    }

    private void dropped(final Repair repair, final String cause) {
        for (final Node node : repair.nodes()) {
            accounting.repairDropped(node, cause);
        }
    }

    /** Drops all queued repairs. */
    public void close() {
        for (final Repair repair : queue.clear()) {
            ended(repair);
            dropped(repair, "the client was closed");
        }
    }
}
