package io.quorate.engine.internal.node;

import io.quorate.ring.RingSnapshot;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Words for members that this client cannot reach. */
public final class Reach {

    /** What helps a client outside the cluster's network. */
    public static final String FORWARD = "forward a port to each member, and list all those addresses";

    private Reach() {}

    /** Why some keys have no quorum of this size, or null. */
    public static @Nullable String problemOf(final Topology topology, final int quorum) {
        final RingSnapshot ring = topology.ring();
        final BitSet lost = new BitSet();
        for (int i = 0; i < ring.nodeCount(); i++) {
            final Node node = topology.node(i);
            lost.set(i, !node.isServing() && node.isSettled() && node.lastProblem() != null);
        }
        final int spare = Math.max(0, ring.replicaCount() - quorum);
        if (lost.cardinality() <= spare
                || IntStream.range(0, ring.tokenCount()).allMatch(slot -> countIn(ring, slot, lost) <= spare)) {
            return null;
        }
        final List<Node> nodes = lost.stream().mapToObj(topology::node).toList();
        final String advice = adviceOn(nodes);
        return "too few members can be reached for a quorum of " + quorum + ": "
                + nodes.stream()
                        .map(node -> node.name() + " (" + node.lastProblem() + ")")
                        .collect(Collectors.joining(", "))
                + (advice.isEmpty() ? ". Start them, or restore the connection" : advice);
    }

    /**
     * Whether no key has its quorum, or the client is outside the cluster's network. Otherwise a few members of many are down, which must not
     * fail the readiness checks of a whole fleet.
     */
    public static boolean isCutOff(final Topology topology, final int quorum) {
        final List<Node> members = IntStream.range(0, topology.ring().nodeCount())
                .mapToObj(topology::node)
                .toList();
        return members.stream().filter(Node::isServing).count() < quorum
                || (topology.quorate() && members.stream().noneMatch(Node::wasReachedAtOwnAddress));
    }

    private static int countIn(final RingSnapshot ring, final int slot, final BitSet nodes) {
        int count = 0;
        for (int rank = 0; rank < ring.replicaCount(); rank++) {
            count += nodes.get(ring.replica(slot, rank)) ? 1 : 0;
        }
        return count;
    }

    /** A sentence to append if some of these members have never answered, and otherwise an empty string. */
    public static String adviceOn(final List<Node> members) {
        final String names = members.stream()
                .filter(node -> !node.wasReached() && !node.isServing())
                .map(Node::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? ""
                : ". This client has never reached " + names
                        + ". Start what is down; from outside the cluster's network, " + FORWARD + " in the URL";
    }
}
