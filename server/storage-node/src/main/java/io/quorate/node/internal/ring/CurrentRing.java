package io.quorate.node.internal.ring;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The ring that the sync works in. It lags behind {@link NodeRing} until {@link #follow} is called.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class CurrentRing {

    private final NodeConfig config;
    private final NodeRing nodeRing;
    private final Consumer<List<NodeDescriptor>> onMembers;
    private final int readQuorum;
    private final IntSupplier writeQuorum;
    private final List<String> others = new ArrayList<>();
    private RingSnapshot snapshot;
    private RingState state;

    public CurrentRing(
            final NodeConfig config,
            final NodeRing nodeRing,
            final Consumer<List<NodeDescriptor>> onMembers,
            final int readQuorum,
            final IntSupplier writeQuorum) {
        this.config = config;
        this.nodeRing = nodeRing;
        this.onMembers = onMembers;
        this.readQuorum = readQuorum;
        this.writeQuorum = writeQuorum;
        this.state = nodeRing.state();
        this.snapshot = RingSnapshot.of(state, config.placement());
        findOthers();
    }

    /** Catches up with {@link NodeRing}. Returns false, and changes nothing, if this copy was not behind. */
    public boolean follow() {
        if (!isBehind()) {
            return false;
        }
        state = nodeRing.state();
        snapshot = RingSnapshot.of(state, config.placement());
        onMembers.accept(snapshot.nodes());
        findOthers();
        return true;
    }

    private void findOthers() {
        others.clear();
        for (final NodeDescriptor member : snapshot.nodes()) {
            if (!member.name().equals(config.selfName())) {
                others.add(member.name());
            }
        }
    }

    /** The peers, including those that are leaving in a change. */
    public List<String> others() {
        return others;
    }

    public RingSnapshot snapshot() {
        return snapshot;
    }

    /** Whether the ring expects a member to have its keys already. It does not of a member that is being added. */
    public boolean reliesOn(final String member) {
        return RingSuccession.reliesOn(state, member);
    }

    public long epoch() {
        return snapshot.epoch();
    }

    /** Whether a peer places keys as this node does.  */
    public boolean isSameAs(final PeerAnswer answer) {
        return answer.fingerprint().equals(state.fingerprintText());
    }

    /** Whether a change of members is under way. */
    public boolean isChanging() {
        return snapshot.formerReplicas(0) != 0;
    }

    /** Whether the change that is under way makes this node a member. */
    public boolean isNewMember() {
        return nodeRing.served().isNewMember;
    }

    /** Whether this node is no member, neither before nor after a change that is under way. */
    public boolean hasLeft() {
        return snapshot.indexOf(config.selfName()) < 0;
    }

    /** Whether the node serves a later ring already. */
    public boolean isBehind() {
        return nodeRing.state().epoch() != snapshot.epoch();
    }

    /** What the store lacks if it has no data. */
    public PullPlan planForAllKeys() {
        return PullPlan.forAllKeys(snapshot, config.selfName(), quorums());
    }

    /** What the store lacks if it has all data of the previous ring. */
    public PullPlan planForNewKeys() {
        return PullPlan.forNewKeys(snapshot, config.selfName(), quorums());
    }

    private ClientQuorums quorums() {
        return new ClientQuorums(readQuorum, writeQuorum.getAsInt());
    }
}
