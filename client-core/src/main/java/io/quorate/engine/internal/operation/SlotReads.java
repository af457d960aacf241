package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.operation.Repairs.Repair;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.OperationState;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What only a get needs of its slot: the plan that asks for less, hedges, and the read repair after its last reply.
 *
 * <p><b>Threads.</b> As its slot. <b>Allocation.</b> Only for a repair.
 */
final class SlotReads {
    private final OperationState state;
    private final Replicas replicas;
    private final Permit permit;
    private final ReadPlanner planner;
    private final Repairs repairs;
    private final AdmissionGate gate;
    private final HedgeRule hedgeRule;

    private long keyHash;

    /** What a lingering get has taken with {@link AdmissionGate#tryKeepForRepair}. */
    private int keptForRepairBytes;

    SlotReads(
            final OperationState state,
            final Replicas replicas,
            final Permit permit,
            final ReadPlanner planner,
            final Repairs repairs,
            final AdmissionGate gate) {
        this.state = state;
        this.replicas = replicas;
        this.permit = permit;
        this.planner = planner;
        this.repairs = repairs;
        this.gate = gate;
        this.hedgeRule = new HedgeRule(state, replicas, permit, planner);
    }

    /** Lets a get ask for less than every replica's value, where that pays. */
    void plan(
            final Topology current,
            final int ringSlot,
            final boolean areHealthy,
            final long newKeyHash,
            final long nowNs,
            final @Nullable Shard loop) {
        keyHash = newKeyHash;
        permit.choose(keyHash, 0);
        if (planner.isWorthAPlan(keyHash) && (areHealthy || ReadPlanner.areAllCapable(current, ringSlot))) {
            planner.plan(state, keyHash, current, ringSlot, nowNs, loop == null ? null : loop.readCosts());
        }
    }

    /** In place of {@link #plan}, for a key that its chunk has sent. */
    void continueWith(final long newKeyHash) {
        keyHash = newKeyHash;
    }

    void beforeSends(final long queuedNs) {
        if (state.isPlanned()) {
            state.postponeHedge(queuedNs);
            if (permit.meetsFullLinks()) {
                planner.rankInTurn(state, keyHash, replicas.count(), replicas::node);
            }
        }
    }

    void afterSends() {
        if (state.isPlanned()) {
            hedgeRule.onBegun();
        }
    }

    /** Whether this request asks for a value whose version the replica has told. */
    boolean isValueFetch(final int replica, final byte kind) {
        return state.isPlanned()
                && kind == ReplicaRequest.READ
                && state.held(replica).isKnown();
    }

    boolean mayHedge(final long waitedNs, final long leftNs, final long attemptTimeoutNs, final boolean isLastChance) {
        // The next chance comes after half an attempt, and must leave about half of the time.
        return hedgeRule.allows(waitedNs, leftNs, isLastChance, leftNs - waitedNs >= attemptTimeoutNs / 2);
    }

    void onReply(final int replica, final byte kind, final Node node, final long replyNs) {
        if (state.isPlanned() && kind != ReplicaRequest.REPAIR) {
            planner.replied(state, replica, node, replyNs);
        }
    }

    void onFailure(final int replica, final byte kind, final Node node) {
        if (state.isPlanned() && kind != ReplicaRequest.REPAIR) {
            planner.missed(state, replica, node);
        }
    }

    /** Teaches the send window the size of the key, by a get that has ended with so many bytes. */
    void noteSize(final int decision, final long bytes) {
        if (decision == Decision.OK) {
            permit.sizes().onRead(keyHash, SizeClass.of(bytes));
        } else if (decision != Decision.CANCELLED && !permit.isQueued()) {
            permit.sizes().onReadTimeout(keyHash);
        }
    }

    void onSuccess(final long tookNs) {
        if (state.isPlanned()) {
            planner.succeeded(keyHash, tookNs);
        }
    }

    /** A value beyond the buffers that the slot keeps anyway needs capacity while late replies may call for a repair. False if there is none. */
    boolean tryKeepValue(final int keptBytes) {
        final int valueBytes = state.candidateValue().length();
        if (valueBytes > keptBytes && gate.tryKeepForRepair(valueBytes)) {
            keptForRepairBytes = valueBytes;
        }
        return valueBytes <= keptBytes || keptForRepairBytes != 0;
    }

    /** The replies of a get, late ones included, may call for read repair. */
    void onRetired(final OutgoingRequest request) {
        planner.retired(keyHash, state);
        final int stale = state.staleReplicas();
        if (stale != 0) {
            repairs.submit(repairOf(request.copyOfKey(), stale));
        }
    }

    private Repair repairOf(final byte[] key, final int staleReplicas) {
        return new Repair(
                ByteBuffer.wrap(key),
                key,
                state.candidateValue().toByteArray(),
                state.candidate().result() == ReplicaReply.TOMBSTONE,
                state.candidate().timestamp(),
                state.candidate().writerId(),
                replicas.topology(),
                staleReplicas,
                replicas.nodes(staleReplicas));
    }

    void clear() {
        if (keptForRepairBytes != 0) {
            gate.endKeepForRepair(keptForRepairBytes);
            keptForRepairBytes = 0;
        }
    }
}
