package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.internal.OperationLimits;
import io.quorate.quorum.internal.OperationState;
import io.quorate.transport.Capabilities;
import java.util.ArrayList;
import java.util.List;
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

    private final int[] rosters = new int[OperationLimits.MAX_REPLICAS];

    private int ringSlot;

    private @Nullable Topology topology;
    private int count;

    /** What the operations of a frame share in place of {@link #rosters}. */
    private int @Nullable [] rostersByNode;

    /** Takes the replicas of a slot of the ring. */
    void place(final Topology current, final int newRingSlot, final int @Nullable [] newRostersByNode) {
        if (topology != current) {
            topology = current;
        }

        ringSlot = newRingSlot;
        count = current.ring().replicaCount(newRingSlot);
        if (rostersByNode != newRostersByNode) {
            rostersByNode = newRostersByNode;
        }
        if (newRostersByNode == null) {
            for (int i = 0; i < count; i++) {
                rosters[i] = node(i).roster();
            }
        }
    }

    /** Tells the state of a machine which replicas move, and what unusual ones can do. */
    void describeTo(final OperationState state, final boolean areHealthy) {
        final Topology current = topology();
        final int former = current.ring().formerReplicas(ringSlot);
        if (former != 0) {
            state.changing((1 << current.ring().replicaCount()) - 1, former);
        }
        for (int i = 0; !areHealthy && i < count; i++) {
            final Node node = node(i);
            final long capabilities = node.capabilities(current.quorate());
            state.replica(
                    i,
                    nodeIndex(i),
                    Capabilities.has(capabilities, Capabilities.WRITER_ID),
                    Capabilities.has(capabilities, Capabilities.OWN_TIMESTAMPS),
                    node.isUnhealthy());
            if (!Capabilities.has(capabilities, Capabilities.READ_VERSION)) {
                state.write().readWholeValues();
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
        // After a move to a ring with fewer replicas, former sends still have the higher numbers.
        return replica < count ? topology().ring().replica(ringSlot, replica) : 0;
    }

    Node node(final int replica) {
        return topology().node(nodeIndex(replica));
    }

    Topology topology() {
        return Objects.requireNonNull(topology);
    }

    /**
     * The node's roster number when the operation began or moved. A node that has another one by now has heard of a
     * new store, so that an answer from before may be that of a lost one.
     */
    int roster(final int replica, final int nodeIndex) {
        return rostersByNode == null ? rosters[replica] : rostersByNode[nodeIndex];
    }

    /** Whether a replica has heard of a new store, or the ring was withdrawn, since the operation began or moved. */
    boolean areOutdated() {
        for (int i = 0; i < count; i++) {
            if (roster(i, nodeIndex(i)) != node(i).roster()) {
                return true;
            }
        }
        return topology().isWithdrawn();
    }

    /** Whether a ring that is newer than this epoch has none of them. */
    boolean areAllReplacedIn(final @Nullable Topology current, final long epoch) {
        if (current == null || current.ring().epoch() <= epoch) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            if (current.ring().indexOf(node(i).name()) >= 0) {
                return false;
            }
        }
        return true;
    }

    /** The nodes of the replicas in a bit mask. */
    List<Node> nodes(final int mask) {
        final List<Node> chosen = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            if ((mask & (1 << i)) != 0) {
                chosen.add(node(i));
            }
        }
        return chosen;
    }

    int countUnhealthy() {
        int unhealthy = 0;
        for (int i = 0; i < count(); i++) {
            unhealthy += node(i).isUnhealthy() ? 1 : 0;
        }
        return unhealthy;
    }

    boolean areAllResponsive(final long nowNs) {
        for (int i = 0; i < count(); i++) {
            if (node(i).isUnhealthy() || node(i).isSilent(nowNs)) {
                return false;
            }
        }
        return true;
    }
}
