package io.quorate.engine.internal.ring;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose ring a client uses when nodes disagree about more than the epoch.
 *
 * <p>A name proves nothing: a node that starts on the wrong folder, or without its options, has the name of a member and belongs to another
 * history. An epoch proves little: members with a vote refuse a ring that no change of members has led to, but a node without a vote, or one that
 * has left, repeats whatever ring it was given.
 *
 * <p>Once a client may have used a cluster, it is <i>bound</i> to that history. Another one lacks its keys, and would hand out its numbers and
 * leases again.
 *
 * <p><b>Threads.</b> Guarded by the lock of its {@link RingManager}.
 */
final class ClusterChoice {

    private final boolean followsNewHistory;

    /** The history of the ring in use; null while no node has told one. */
    private @Nullable UUID history;
    /** Whether a member with a vote has reported the ring in use. */
    private boolean isConfirmed = true;
    /** The ring in use, as a node has reported it. */
    private @Nullable RingState inUse;

    /** Whether a member with a vote has told {@link #history}. */
    private boolean hasVoter;
    /** The members that have agreed in this history, until they are enough for a quorum. */
    private final Set<String> witnesses = new TreeSet<>();

    private boolean hadQuorum;
    /** Whether this history has had a ring of several members, which that of a stray node never has. */
    private boolean hadPeers;

    ClusterChoice(final boolean followsNewHistory) {
        this.followsNewHistory = followsNewHistory;
    }

    static @Nullable UUID historyOf(final RingState state) {
        final ClusterFacts cluster = state.cluster();
        return cluster == null ? null : cluster.history();
    }

    static boolean votes(final RingState state) {
        final Roster roster = state.roster();
        return roster == null || roster.standing() == Standing.VOTES;
    }

    /** Whether the node has checked its ring against the keys that it holds. */
    static boolean vouches(final RingState state) {
        return state.roster() == null
                || (votes(state) && (includesSelf(state.nodes(), state) || includesSelf(state.former(), state)));
    }

    private static boolean includesSelf(final List<NodeDescriptor> members, final RingState state) {
        return members.stream().anyMatch(member -> member.name().equals(state.selfName()));
    }

    @Nullable
    UUID history() {
        return history;
    }

    boolean isConfirmed() {
        return isConfirmed;
    }

    /** The client takes over this node's ring, whatever it has used before. */
    void start(final RingState state) {
        if (!isOfSameHistory(state)) {
            history = historyOf(state);
            hasVoter = false;
            witnesses.clear();
            hadQuorum = false;
            hadPeers = false;
        }
        isConfirmed = vouches(state);
        inUse = state;
    }

    /** A node reports the ring in use. */
    void agreed(final Node node, final RingState state, final RingSnapshot ring) {
        if (history == null && (votes(state) || !isConfirmed)) {
            history = historyOf(state);
        }
        isConfirmed |= vouches(state);
        inUse = state;
        hasVoter |= vouches(state) && isOfSameHistory(state);
        hadPeers |= ring.nodeCount() > 1;
        if (!hadQuorum && ring.indexOf(node.name()) >= 0) {
            // Members without a vote count too: they may get it, and serve, without being asked again.
            witnesses.add(node.name());
            hadQuorum = witnesses.size() > ring.replicaCount() / 2;
        }
    }

    private boolean isBound() {
        return hasVoter && hadQuorum;
    }

    /** Whether this node votes in a cluster that the client will not change to. */
    boolean refuses(final RingState state) {
        return isBound() && !followsNewHistory && isOfOtherHistory(state) && votes(state);
    }

    /** Whether this node has an empty store. It may found another cluster at any moment, and its answers would not show that. */
    boolean mayFoundAnother(final RingState state) {
        return isBound() && state.cluster() != null && historyOf(state) == null && !votes(state);
    }

    boolean isOfOtherHistory(final RingState state) {
        final UUID told = historyOf(state);
        return history != null && told != null && !history.equals(told);
    }

    boolean isOfSameHistory(final RingState state) {
        return history != null && history.equals(historyOf(state));
    }

    /** Whether a member with a vote reports a later ring of this very cluster, even if the client knows none of its members. */
    boolean continues(final RingState state, final Topology current) {
        return isOfSameHistory(state)
                && vouches(state)
                && state.epoch() > current.ring().epoch();
    }

    /** Whether this node's ring replaces the one in use in such a way that every node has to prove again that it is a member. */
    boolean startsOver(final RingState state, final Topology current) {
        final RingSnapshot ring = current.ring();
        final boolean isOther = isOfOtherHistory(state);
        if (mayFoundAnother(state)
                || (refuses(state) && (hadPeers || state.nodes().size() == 1))) {
            return false;
        }
        if (state.roster() == null) {
            return isOther && followsNewHistory && countVoters(current, historyOf(state)) == ring.nodeCount();
        }
        final boolean sharesAMember = state.nodes().stream().anyMatch(member -> ring.indexOf(member.name()) >= 0);
        if (!votes(state)) {
            // Follow a higher epoch even from a node without a vote: the other members may have got their votes since
            // they were asked, and would serve any higher epoch.
            return !isConfirmed && !isOther && sharesAMember && state.epoch() > ring.epoch();
        }
        if (!vouches(state)) {
            // It may be the only node that this client can still reach. Members that refuse its ring get the last word.
            return isOfSameHistory(state) && state.epoch() > ring.epoch() && !follows(state);
        }
        if (!sharesAMember && !isOfSameHistory(state)) {
            return false;
        }
        if (!isConfirmed && !isStray(state, ring)) {
            return isOther || state.epoch() != ring.epoch() || !ring.hasMembersOf(state);
        }
        // The first answer came from a member that was started without its peers.
        if (ring.nodeCount() == 1 && state.nodes().size() > 1 && !isOfSameHistory(state)) {
            return isOther || state.epoch() >= ring.epoch();
        }
        return isOther && !isStray(state, ring) && countVoters(current, historyOf(state)) == ring.nodeCount();
    }

    /** Whether this ring places all keys on members that already hold them in the ring in use. */
    private boolean follows(final RingState state) {
        final List<NodeDescriptor> base = state.former().isEmpty() ? state.nodes() : state.former();
        return inUse != null && (areSame(base, inUse.nodes()) || areSame(base, inUse.former()));
    }

    private static boolean areSame(final List<NodeDescriptor> one, final List<NodeDescriptor> other) {
        return one.size() == other.size() && one.containsAll(other);
    }

    /** Whether a node is a cluster of its own, as a member is that was started without its peers. */
    private boolean isStray(final RingState state, final RingSnapshot ring) {
        if (state.nodes().size() != 1 || !state.former().isEmpty() || state.roster() == null) {
            return false;
        }
        if (ring.nodeCount() > 1) {
            return state.epoch() <= ring.epoch() && !isOfSameHistory(state);
        }
        // The client knows only one member. Require a lower epoch: at the same one, this may just be a single in-memory
        // node that has restarted.
        return isConfirmed && history != null && state.epoch() < ring.epoch() && !isOfSameHistory(state);
    }

    static int countVoters(final Topology current, final @Nullable UUID of) {
        int count = 0;
        for (int i = 0; i < current.ring().nodeCount(); i++) {
            count += current.node(i).trust().votesIn(of) ? 1 : 0;
        }
        return count;
    }

    private static String adviceOnNewHistory(final RingState state, final RingSnapshot ring) {
        // No client follows a cluster that lacks one of its members.
        final boolean canFollow = RingClaims.names(state.nodes()).containsAll(RingClaims.names(ring.nodes()));
        return ". If the cluster was restored or has started empty, restart this client"
                + (canFollow
                        ? "; where data may be lost, as in a cache or in development, set follow-new-history=true in the URL"
                        : "");
    }

    /** Why a node must not be used with the ring in use, or null. */
    @Nullable
    String objection(final Node node, final RingState state, final Topology current) {
        if (isStray(state, current.ring())) {
            return "node " + node.name()
                    + " is a cluster of its own: start it on its own data directory, with the --ring or"
                    + " --peers of the other members; if the cluster is new, restart this client";
        }
        if (isOfOtherHistory(state)) {
            return "node " + node.name() + " belongs to another cluster: its history is " + historyOf(state) + ", not "
                    + history + "; start it on its own data directory, with the --ring or --peers of the other members"
                    + (refuses(state) ? adviceOnNewHistory(state, current.ring()) : "");
        }
        final long epoch = current.ring().epoch();
        final Roster roster = state.roster();
        if (roster != null && !votes(state) && (isConfirmed ? state.epoch() > epoch : state.epoch() < epoch)) {
            return "node " + node.name() + " has no vote, and reports epoch " + state.epoch() + " instead of " + epoch
                    + ": " + roster.progress();
        }
        return null;
    }
}
