package io.quorate.node;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * The ring that a node serves, as its {@link StoreSync} has taken it over.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class PresentRing {

    private final StorageNode node;
    private final PeerNetwork network;
    private final int readQuorum;
    private final IntSupplier writeQuorum;
    private final List<String> others = new ArrayList<>();
    private RingSnapshot snapshot;
    private RingState state;

    PresentRing(
            final StorageNode node, final PeerNetwork network, final int readQuorum, final IntSupplier writeQuorum) {
        this.node = node;
        this.network = network;
        this.readQuorum = readQuorum;
        this.writeQuorum = writeQuorum;
        this.state = node.ringState();
        this.snapshot = RingSnapshot.of(state, node.config().placement());
        findOthers();
    }

    /** Takes over the ring that the node serves now. Returns whether it is another one. */
    boolean follow() {
        if (!isBehind()) {
            return false;
        }
        state = node.ringState();
        snapshot = RingSnapshot.of(state, node.config().placement());
        network.members(snapshot.nodes());
        findOthers();
        return true;
    }

    private void findOthers() {
        others.clear();
        for (final NodeDescriptor member : snapshot.nodes()) {
            if (!member.name().equals(node.config().selfName())) {
                others.add(member.name());
            }
        }
    }

    /** The other members, also those from before a change that is under way. */
    List<String> others() {
        return others;
    }

    RingSnapshot snapshot() {
        return snapshot;
    }

    /** Whether a member has keys from before the change that is under way, if any. */
    boolean countsOn(final String member) {
        return RingSuccession.countsOn(state, member);
    }

    long epoch() {
        return snapshot.epoch();
    }

    /** Whether a member places keys as this node does. Older releases tell only their epoch. */
    boolean isSameAs(final PeerAnswer answer) {
        return answer.fingerprint() == null
                ? answer.ringEpoch() == epoch()
                : answer.fingerprint().equals(state.fingerprintText());
    }

    /** Whether a change of members is under way. */
    boolean isChanging() {
        return snapshot.formerReplicas(0) != 0;
    }

    /** Whether the change that is under way makes this node a member. */
    boolean isNewMember() {
        return node.served().isNewMember;
    }

    /** Whether this node is no member, neither before nor after a change that is under way. */
    boolean hasLeft() {
        return snapshot.indexOf(node.config().selfName()) < 0;
    }

    /** Whether the node serves a later ring already. */
    boolean isBehind() {
        return node.ringState().epoch() != snapshot.epoch();
    }

    /** What the store lacks if it has no data. */
    PullPlan planForAllKeys() {
        return PullPlan.forAllKeys(snapshot, node.config().selfName(), quorums());
    }

    /** What the store lacks if it has all data of the ring before. */
    PullPlan planForNewKeys() {
        return PullPlan.forNewKeys(snapshot, node.config().selfName(), quorums());
    }

    private ClientQuorums quorums() {
        return new ClientQuorums(readQuorum, writeQuorum.getAsInt());
    }
}
