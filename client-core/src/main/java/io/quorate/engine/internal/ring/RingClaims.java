package io.quorate.engine.internal.ring;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.StoreId;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.Consistency;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks what a node claims about itself and the ring against the member that it should be. A node that contradicts the current ring gets no
 * operations, because its acks would be worthless.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions.
 */
final class RingClaims {

    private RingClaims() {}

    /** Describes how the cluster's settings differ from this client's; null if they do not. */
    static @Nullable String differenceOf(final RingState state, final Replication own) {
        if (state.fingerprintText() == null) {
            return null;
        }
        final RingFingerprint cluster = RingFingerprint.parse(state.fingerprintText());
        return state.fingerprintWith(own.ring(), own.consistency() == Consistency.LINEARIZABLE)
                .differenceTo(cluster);
    }

    /** Whether this state replaces the current ring. */
    static boolean isNewer(final RingState state, final @Nullable Topology current) {
        return current == null
                || !current.quorate()
                || state.epoch() > current.ring().epoch();
    }

    /**
     * Finds a contradiction in a node's claims.
     *
     * @param node the node that the connection belongs to
     * @param state the answer
     * @param store the store that answered
     * @param current the current ring
     * @param members the known nodes
     * @param isSameCluster whether its history has proved that already
     * @return the contradiction, or null
     */
    static @Nullable String contradiction(
            final Node node,
            final RingState state,
            final StoreId store,
            final @Nullable Topology current,
            final Members members,
            final boolean isSameCluster) {
        if (current == null || !current.quorate()) {
            return null;
        }
        final String impostor = impostor(node, state, store, current, members.named(state.selfName()));
        if (impostor != null) {
            return impostor;
        }
        final RingSnapshot ring = current.ring();
        if (state.epoch() == ring.epoch() && !ring.hasMembersOf(state)) {
            return "epoch " + state.epoch() + " has two lists of members: node " + node.name() + " says "
                    + names(state.nodes()) + ", this client uses " + names(ring.nodes())
                    + "; restart the wrong nodes, or raise the epoch of all";
        }
        // All members of the present ring may have left while the client could reach none. So earlier members and known
        // stores also identify the cluster. An address does not: it may belong to another cluster by now.
        if (state.epoch() > ring.epoch()
                && !isSameCluster
                && !current.includes(node)
                && !members.haveEverIncluded(state, store)) {
            return "node " + node.name() + " belongs to another cluster: its members are " + names(state.nodes())
                    + ", none of which is among " + names(ring.nodes()) + "; pass the client the servers of one"
                    + " cluster";
        }
        return null;
    }

    static List<String> names(final List<NodeDescriptor> members) {
        return members.stream().map(NodeDescriptor::name).toList();
    }

    private static @Nullable String impostor(
            final Node node,
            final RingState state,
            final StoreId store,
            final Topology current,
            final @Nullable Node namesake) {
        final String self = state.selfName();
        if (self == null || self.equals(node.name())) {
            return null;
        }
        if (current.includes(node)) {
            return "at " + node.descriptor().address() + ", where " + node.name()
                    + " should be, a node answers that is " + self
                    + "; start each node with its own --advertise and list of peers";
        }
        return namesake != null && namesake.trust().hasOtherStore(store)
                ? "two nodes claim to be " + self + ", at "
                        + namesake.descriptor().address() + " and at "
                        + node.descriptor().address() + "; start each node with its own --advertise"
                : null;
    }
}
