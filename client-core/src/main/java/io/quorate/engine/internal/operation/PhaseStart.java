package io.quorate.engine.internal.operation;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.NodeClock;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.slot.OperationIds;
import io.quorate.engine.internal.slot.SendWindow;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.metrics.SlowCall.Part;
import io.quorate.quorum.internal.PhaseMachine;
import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.quorum.internal.atomic.KeyEffects;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.ring.NodeFeature;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Starts the phases of atomic keys. Each runs in a slot, like a plain operation, and so has its retries, its checks of
 * votes, and follows a change of the ring.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class PhaseStart {

    /** Hears of the end of a phase, once, on any thread. Must not block. */
    public interface Listener {
        void onEnd(PhaseResult result);

        /** Comes before the end of a phase that took a notable time, on the same thread. */
        default void onSlow(final List<Part> parts) {}

        default @Nullable ReadObserver observer() {
            return null;
        }
    }

    /** The cost of an atomic round, in plain operations: each of its two phases touches two records. */
    private static final int RECORDS_PER_ROUND = 4;

    /** Half of what nodes allow, since their clocks are only estimated. */
    private static final long MAX_SKEW_MS = HybridLogicalClock.DEFAULT_MAX_AHEAD_MS / 2;

    private static final byte[] NO_BYTES = {};
    private static final DecisionHandler HANDLER = (view, listener) -> ((Listener) listener).onEnd(resultOf(view));

    private final Env env;
    private final CurrentTopology topology;
    private final Admission admission;
    private final SlotPool<OperationSlot> slots;
    private final Shards shards;
    private final OperationSetup setup;
    private final SendWindow window;
    private final ShareAdmission shares = new ShareAdmission();

    public PhaseStart(
            final Env env,
            final CurrentTopology topology,
            final Admission admission,
            final SlotPool<OperationSlot> slots,
            final Shards shards,
            final OperationSetup setup,
            final SendWindow window) {
        this.env = env;
        this.topology = topology;
        this.admission = admission;
        this.slots = slots;
        this.shards = shards;
        this.setup = setup;
        this.window = window;
    }

    /** Starts or refuses a phase. If this throws, nothing was sent, and the listener is not called. */
    public long begin(final byte[] key, final Phase phase, final long deadlineNs, final Listener listener) {
        final OperationType operation = phase.onlyReads() ? OperationType.ATOMIC_GET : OperationType.ATOMIC_WRITE;
        final Topology current = topology.get();
        if (current == null) {
            return refuse(new NoNodesException("the client is not connected yet", ErrorDetails.TRANSIENT), listener);
        }
        final RingSnapshot ring = current.ring();
        final long keyHash = ring.hash(key, 0, key.length);
        final int ringSlot = ring.slotOf(keyHash);
        QuorateException error = admission.tooFewMembers(operation, ring, key, 0, key.length);
        if (error == null) {
            error = admission.incapable(operation, current, ringSlot, key, 0, key.length, NO_BYTES, 0, 0);
        }
        final SpaceShare share = SpaceShare.of(phase.flags());
        if (error == null && share != null) {
            error = ShareAdmission.refusal(share, current, ringSlot);
        }
        if (error != null) {
            return refuse(error, listener);
        }
        final OperationSlot slot = slots.acquire();
        if (slot == null) {
            return refuse(Admission.noSlot(slots.capacity()), listener);
        }
        final long nowNs = env.nowNs();

        try {
            final int majority = setup.confirmCount(operation, ring);
            setup.prepare(slot.state(), slot.request(), ring.replicaCount(ringSlot), majority, majority, deadlineNs);
            PhaseMachine.prepare(slot.state(), phase.kind(), phase.version(), env.wallMs(), nowNs);
            PhaseMachine.noteFlags(slot.state(), phase.flags());

            final byte[] state = Objects.requireNonNullElse(phase.state(), NO_BYTES);
            slot.request().key(key, 0, key.length);
            slot.request().value(state, 0, state.length, phase.state() == null);
            slot.request().furtherFlags(flagsOf(phase, current, ringSlot));
            setup.identify(slot.request(), ring.epoch());
            slot.replicas(current, ringSlot);
            slot.answerTo(HANDLER, listener);
            slot.observeBy(listener.observer());
            slot.describe(operation, 0);
            return slot.start(PhaseMachine.INSTANCE, keyHash, nowNs);
        } catch (final Throwable fault) {
            slot.giveUp();
            throw fault;
        }
    }

    /**
     * See {@link KeyEffects#startMsOfShortSet}. It overwrites {@code clocksMs}. Repair and changes of
     * members can bring its state to any node, so all must know the rule. A prepare would also keep a wrong clock from
     * planting a state at one replica.
     */
    public long startMsOfShortSet(final byte[] key, final Version ballot, final long[] clocksMs) {
        final Topology current = topology.get();
        if (current == null || !current.allHave(NodeFeature.SHORT_SETS)) {
            return KeyEffects.NEEDS_PREPARE;
        }
        final RingSnapshot ring = current.ring();
        final int ringSlot = ring.slotOf(ring.hash(key, 0, key.length));
        final long nowNs = env.nowNs();
        final long nowMs = env.wallMs();

        int known = 0;
        int near = 0;
        for (int replica = 0; replica < ring.replicaCount(); replica++) {
            final Node node = current.node(ring.replica(ringSlot, replica));
            final NodeSpace space = node.space();
            if (space != null && space.isNearlyFull()) {
                // A prepare that is refused leaves nothing in doubt.
                return KeyEffects.NEEDS_PREPARE;
            }
            final long clockMs = node.clock().latestMs(nowNs, nowMs);
            if (clockMs != NodeClock.UNKNOWN) {
                clocksMs[known++] = clockMs;
                near += Math.abs(HybridLogicalClock.wallMsOf(ballot.timestamp()) - clockMs) <= MAX_SKEW_MS ? 1 : 0;
            }
        }
        final int majority = ring.replicaCount() / 2 + 1;
        return near >= majority ? Clocks.latestMs(clocksMs, known, majority) : KeyEffects.NEEDS_PREPARE;
    }

    /** Replicas refuse a flag that they do not know. */
    private int flagsOf(final Phase phase, final Topology current, final int ringSlot) {
        final SpaceShare share = SpaceShare.of(phase.flags());
        final int flags = share == null ? phase.flags() : shares.flagsFor(share, phase.flags(), current, ringSlot);
        return (flags & ReplicaRequest.FLAG_TAKES_TURNS) == 0 || haveQueues(current, ringSlot)
                ? flags
                : flags & ~ReplicaRequest.FLAG_TAKES_TURNS;
    }

    /** Whether the replicas of a key, in both rings, let rivals queue. One that has never answered gets no request, and so does not count. */
    public boolean haveQueues(final byte[] key) {
        final Topology current = topology.get();
        return current != null
                && haveQueues(current, current.ring().slotOf(current.ring().hash(key, 0, key.length)));
    }

    private static boolean haveQueues(final Topology current, final int ringSlot) {
        int capable = 0;
        for (int replica = 0; replica < current.ring().replicaCount(ringSlot); replica++) {
            final Node node = current.node(current.ring().replica(ringSlot, replica));
            if (node.isKnownToLack(NodeFeature.TURNS)
                    || !node.connection().carriesHeld(ReplicaRequest.QUEUED_PREPARE)) {
                return false;
            }
            capable += node.has(NodeFeature.TURNS) ? 1 : 0;
        }
        return capable > current.ring().replicaCount(ringSlot) / 2;
    }

    /** How many rounds the send window has at its full size. */
    public int capacity() {
        return topology.get() == null ? 0 : window.capacity() / RECORDS_PER_ROUND;
    }

    public KeyOutlook outlookOf(final byte[] key) {
        final Topology current = topology.get();
        if (current == null) {
            return KeyOutlook.NONE_SERVED;
        }
        final int majority = setup.confirmCount(OperationType.ATOMIC_WRITE, current.ring());
        return KeyOutlook.of(
                current, majority, majority, !current.mayLackQuorum(majority) || !current.lacksQuorum(key, majority));
    }

    /** Whether the full window has space for a further round. In an outage it has, or keys without a majority would block the others. */
    public boolean hasCapacityBeside(final int rounds) {
        final Topology current = topology.get();
        return current == null
                || rounds < capacity()
                || current.mayLackQuorum(setup.confirmCount(OperationType.ATOMIC_WRITE, current.ring()));
    }

    /** Whether a phase waits on a stuck shard while another is free. */
    public boolean isWorthRepeating(final long operationId) {
        return shards.stuck().isBetterOffElsewhere(operationId);
    }

    /** Ends a phase whose result nobody needs. */
    public void cancel(final long operationId) {
        shards.cancel(operationId);
    }

    private static PhaseResult resultOf(final OperationView view) {
        try {
            // Only the owner knows whether a request has left.
            return view instanceof DecisionView decided
                    ? decided.phaseResult()
                    : new PhaseResult.Failed(Objects.requireNonNull(view.error()), true);
        } catch (final OutOfMemoryError e) {
            // The phase must still end with a result: its operations wait for that, and have no timer.
            return new PhaseResult.Failed(
                    new OverloadedException(
                            "there is no memory for a reply: raise the heap, or start fewer operations",
                            ErrorDetails.TRANSIENT),
                    true);
        }
    }

    private static long refuse(final QuorateException error, final Listener listener) {
        listener.onEnd(new PhaseResult.Failed(error, false));
        return OperationIds.NONE;
    }
}
