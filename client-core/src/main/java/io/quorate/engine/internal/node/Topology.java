package io.quorate.engine.internal.node;

import io.quorate.ring.NodeFeature;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.Capabilities;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

/** A ring and the nodes behind its indices. Published as one reference, and immutable except that it can be withdrawn. */
public final class Topology {
    /** What a node takes of one connection at a time, by default. */
    private static final int REQUESTS_PER_NODE = 1_024;

    private final RingSnapshot ring;
    private final Node[] nodes;
    private final boolean quorate;
    private final int capacity;

    /** Shared with the topologies that this one has followed, since operations may still hold any of them. */
    private final AtomicBoolean isWithdrawn;

    /** Takes ownership of {@code nodes}, which is ordered by the ring's node indices. */
    public Topology(final RingSnapshot ring, final Node[] nodes, final boolean quorate) {
        this(ring, nodes, quorate, new AtomicBoolean());
    }

    private Topology(
            final RingSnapshot ring, final Node[] nodes, final boolean quorate, final AtomicBoolean isWithdrawn) {
        this.isWithdrawn = isWithdrawn;
        this.ring = ring;
        this.nodes = nodes;
        this.quorate = quorate;
        this.capacity = REQUESTS_PER_NODE * nodes.length / Math.max(1, ring.replicaCount());
    }

    /** The next topology after a change of members. */
    public Topology followedBy(final RingSnapshot next, final Node[] nextNodes, final boolean isQuorate) {
        return new Topology(next, nextNodes, isQuorate, isWithdrawn);
    }

    /**
     * Stops all sends by this ring and those before it, which may have been wrong. Nodes cannot do that: they refuse
     * only an epoch below their own.
     */
    public void withdraw() {
        isWithdrawn.set(true);
    }

    public boolean isWithdrawn() {
        return isWithdrawn.get();
    }

    public RingSnapshot ring() {
        return ring;
    }

    public Node node(final int nodeIndex) {
        return nodes[nodeIndex];
    }

    /** How many operations the nodes work on at a time. */
    public int capacity() {
        return capacity;
    }

    /** Whether so many nodes are unhealthy that some keys may lack a quorum of this size. */
    public boolean mayLackQuorum(final int quorum) {
        return ring.replicaCount() - countUnhealthy() < quorum;
    }

    /** Whether every key has a quorum of replicas that send anything. On a congested link they do, although their calls time out. */
    public boolean hearsQuorum(final int quorum, final long nowNs) {
        int heard = ring.replicaCount();
        for (final Node node : nodes) {
            heard -= node.isSilent(nowNs) ? 1 : 0;
        }
        return heard >= Math.min(quorum, ring.replicaCount());
    }

    /** Whether so many nodes are healthy that some keys may have a quorum of this size. */
    public boolean mayHaveQuorum(final int quorum) {
        return nodes.length - countUnhealthy() >= quorum;
    }

    private int countUnhealthy() {
        int count = 0;
        for (final Node node : nodes) {
            count += node.isUnhealthy() ? 1 : 0;
        }
        return count;
    }

    /** Whether too few of a key's replicas are healthy. */
    public boolean lacksQuorum(final byte[] key, final int quorum) {
        final int ringSlot = ring.slotOf(ring.hash(key, 0, key.length));
        int healthy = 0;
        for (int i = 0; i < ring.replicaCount(); i++) {
            healthy += nodes[ring.replica(ringSlot, i)].isUnhealthy() ? 0 : 1;
        }
        return healthy < quorum;
    }

    /** Whether all replicas of some key may be disconnected, while another member is connected. */
    public boolean mayReachOnlyNonReplicas() {
        int disconnected = 0;
        for (final Node node : nodes) {
            disconnected += node.isConnected() ? 0 : 1;
        }
        return disconnected >= ring.replicaCount() && disconnected < nodes.length;
    }

    /** Whether all replicas of a slot of the ring are healthy Quorate nodes, as a state machine assumes unless it is told. */
    public boolean areHealthy(final int ringSlot) {
        for (int i = ring.replicaCount(ringSlot) - 1; i >= 0; i--) {
            if (!isHealthyQuorateNode(nodes[ring.replica(ringSlot, i)])) {
                return false;
            }
        }
        return true;
    }

    /** The same for all nodes. */
    public boolean areAllHealthy() {
        for (final Node node : nodes) {
            if (!isHealthyQuorateNode(node)) {
                return false;
            }
        }
        return true;
    }

    public boolean allHave(final NodeFeature feature) {
        for (final Node node : nodes) {
            if (!node.has(feature)) {
                return false;
            }
        }
        return true;
    }

    /** Whether no node is an older server. */
    public boolean areAllQuorateNodes() {
        for (final Node node : nodes) {
            if (node.capabilities(quorate) != Capabilities.QUORATE_NODE) {
                return false;
            }
        }
        return true;
    }

    /** Whether the replicas of a slot of the ring keep the versions that they are sent. One that was never reached counts as the others do. */
    public boolean keepsVersions(final int ringSlot) {
        boolean isAnyKnown = false;
        for (int i = ring.replicaCount(ringSlot) - 1; i >= 0; i--) {
            final Node node = nodes[ring.replica(ringSlot, i)];
            if (dropsVersions(node)) {
                return false;
            }
            isAnyKnown |= node.wasEverConnected();
        }
        return isAnyKnown || allKeepVersions();
    }

    public boolean allKeepVersions() {
        return Arrays.stream(nodes).noneMatch(this::dropsVersions);
    }

    private boolean dropsVersions(final Node node) {
        return node.wasEverConnected()
                && (node.stampsItself() || !Capabilities.has(node.capabilities(quorate), Capabilities.WRITER_ID));
    }

    private boolean isHealthyQuorateNode(final Node node) {
        return node.capabilities(quorate) == Capabilities.QUORATE_NODE && !node.isUnhealthy();
    }

    public boolean includes(final Node node) {
        final int index = ring.indexOf(node.name());
        return index >= 0 && nodes[index] == node;
    }

    /** Whether the members come from Quorate nodes; false if they are the user's own server list. */
    public boolean quorate() {
        return quorate;
    }

    /** The present roster of each node. Returns the given array if that is still right, and never changes it. */
    public int[] rosters(final int[] before) {
        int[] now = before.length == nodes.length ? before : new int[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            final int roster = nodes[i].roster();
            if (roster != now[i]) {
                now = now == before ? before.clone() : now;
                now[i] = roster;
            }
        }
        return now;
    }
}
