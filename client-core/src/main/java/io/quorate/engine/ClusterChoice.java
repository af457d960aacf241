package io.quorate.engine;

import io.quorate.ring.ClusterFacts;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose ring a client uses when nodes disagree about more than the epoch.
 *
 * <p>A name proves nothing: a node that starts on the wrong folder, or without its options, has the name of a member and belongs to another
 * history. And a node without a vote only repeats the ring that it was given, which the voting ones may have refused.
 *
 * <p><b>Threads.</b> Guarded by the lock of its {@link RingManager}.
 */
final class ClusterChoice {

    /** The history of the ring in use; null while no node has told one. */
    private @Nullable UUID history;
    /** Whether a node with a vote has reported the ring in use. */
    private boolean isConfirmed;

    static @Nullable UUID historyOf(final RingState state) {
        final ClusterFacts cluster = state.cluster();
        return cluster == null ? null : cluster.history();
    }

    static boolean votes(final RingState state) {
        final Roster roster = state.roster();
        return roster == null || roster.standing() == Standing.VOTES;
    }

    /** The client takes over this node's ring, whatever it has used before. */
    void start(final RingState state) {
        history = historyOf(state);
        isConfirmed = votes(state);
    }

    /** A node reports the ring in use. */
    void agreed(final RingState state) {
        if (history == null && (votes(state) || !isConfirmed)) {
            history = historyOf(state);
        }
        isConfirmed |= votes(state);
    }

    boolean isOfOtherHistory(final RingState state) {
        final UUID told = historyOf(state);
        return history != null && told != null && !history.equals(told);
    }

    /** Whether the ring in use was a mistake, or its cluster is gone, so that this node's ring replaces it whatever the epochs are. */
    boolean givesWayTo(final RingState state, final Topology current) {
        final RingSnapshot ring = current.ring();
        if (!votes(state) || state.nodes().stream().allMatch(member -> ring.indexOf(member.name()) < 0)) {
            return false;
        }
        final boolean isOther = isOfOtherHistory(state);
        final boolean isSameRing = state.epoch() == ring.epoch() && ring.hasMembersOf(state);
        if (!isConfirmed) {
            return isOther || !isSameRing;
        }
        // The first answer came from a member that was started without its peers.
        final boolean isLoneMember = ring.nodeCount() == 1 && state.nodes().size() > 1;
        if (isLoneMember && (isOther || state.epoch() == ring.epoch())) {
            return true;
        }
        return isOther && 2 * countVoters(current, historyOf(state)) > ring.nodeCount();
    }

    private static int countVoters(final Topology current, final @Nullable UUID of) {
        int count = 0;
        for (int i = 0; i < current.ring().nodeCount(); i++) {
            count += current.node(i).trust().votesIn(of) ? 1 : 0;
        }
        return count;
    }

    /** Why a node must not be used with the ring in use, or null. */
    @Nullable
    String objection(final Node node, final RingState state, final Topology current) {
        if (isOfOtherHistory(state)) {
            return "node " + node.name() + " belongs to another cluster: its history is " + historyOf(state) + ", not "
                    + history + "; start it on its own data folder, with the options of the other members";
        }
        final long epoch = current.ring().epoch();
        if (!votes(state) && (isConfirmed ? state.epoch() > epoch : state.epoch() < epoch)) {
            return "node " + node.name() + " has no vote, and reports epoch " + state.epoch() + " instead of " + epoch
                    + ": it " + progressOf(state);
        }
        return null;
    }

    private static String progressOf(final RingState state) {
        final Roster roster = state.roster();
        return roster == null ? "" : roster.progress();
    }
}
