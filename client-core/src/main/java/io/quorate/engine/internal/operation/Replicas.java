package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.OperationLimits;
import io.quorate.ring.RingSnapshot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of an operation's replicas.
 *
 * <p>Keeps their indices and a topology that rarely changes, because storing a reference in a long-lived object costs
 * a memory fence with the G1 collector.
 *
 * <p><b>Threads.</b> Confined to the shard of its slot. <b>Allocation.</b> None.
 */
final class Replicas {

    private static final int INDICES_PER_WORD = Long.SIZE / Character.SIZE;

    private final int[] rosters = new int[OperationLimits.MAX_REPLICAS];

    /** For each replica, its node's index in the topology, in 16 bits. */
    private long firstIndices;

    private long furtherIndices;

    private @Nullable Topology topology;
    private int count;

    /** What the operations of a frame share in place of {@link #rosters}. */
    private int @Nullable [] rostersByNode;

    /** Takes the replicas of a slot of the ring. */
    void place(final Topology current, final int ringSlot, final int @Nullable [] newRostersByNode) {
        if (topology != current) {
            topology = current;
        }

        final RingSnapshot ring = current.ring();
        final int n = ring.replicaCount(ringSlot);
        long first = 0;
        long further = 0;
        for (int i = 0; i < n; i++) {
            final int nodeIndex = ring.replica(ringSlot, i);
            final long bits = (long) nodeIndex << (i % INDICES_PER_WORD * Character.SIZE);
            if (i < INDICES_PER_WORD) {
                first |= bits;
            } else {
                further |= bits;
            }
        }
        count = n;
        firstIndices = first;
        furtherIndices = further;
        if (rostersByNode != newRostersByNode) {
            rostersByNode = newRostersByNode;
        }
        if (newRostersByNode == null) {
            for (int i = 0; i < n; i++) {
                rosters[i] = node(i).roster();
            }
        }
    }

    /** Between operations: lets go of a topology that has been replaced. */
    void keepOnly(final @Nullable Topology current) {
        if (topology != current) {
            topology = null;
        }
    }

    int count() {
        return count;
    }

    int nodeIndex(final int replica) {
        // A shift uses only the lowest six bits of its distance.
        return (char) ((replica < INDICES_PER_WORD ? firstIndices : furtherIndices) >>> (replica * Character.SIZE));
    }

    Node node(final int replica) {
        return Objects.requireNonNull(topology).node(nodeIndex(replica));
    }

    /**
     * The node's roster number when the operation began or moved. A node that has another one by now has heard of a
     * new store, so that an answer from before may be that of a lost one.
     */
    int roster(final int replica) {
        return rostersByNode == null ? rosters[replica] : rostersByNode[nodeIndex(replica)];
    }

    /** Whether a replica has heard of a new store since the operation began or moved. */
    boolean hasStaleRoster() {
        for (int i = 0; i < count; i++) {
            if (roster(i) != node(i).roster()) {
                return true;
            }
        }
        return false;
    }

    int countSick() {
        int sick = 0;
        for (int i = 0; i < count(); i++) {
            sick += node(i).isSick() ? 1 : 0;
        }
        return sick;
    }
}
