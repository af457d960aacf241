package io.quorate.node.internal.ring;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides whether a store may vote in a ring that follows the one it has served.
 *
 * <p>Keys move only while a joint ring is in force, and a change waits for every member that stays. So such a member
 * cannot have missed a change. A ring that says otherwise was made by hand, or by a source that has lost its state.
 */
public final class RingSuccession {

    private RingSuccession() {}

    /**
     * Whether the store has the keys that the next ring expects of it.
     *
     * @param served the last ring that the store has served
     * @param isComplete whether it has got all keys of that ring
     */
    static boolean leadsTo(final RingState served, final boolean isComplete, final RingState next, final String self) {
        final List<NodeDescriptor> base = baseOf(next);
        if (placeAlike(served, baseOf(served), next, base)) {
            return true;
        }
        if (isAmong(base, self)) {
            return isComplete && placeAlike(served, served.nodes(), next, base);
        }
        // A change need not wait for a member that joins or leaves, so that member may have missed any number of
        // changes.
        return !isAmong(served.nodes(), self) || !isAmong(baseOf(served), self);
    }

    /** Whether a ring expects a member to have its keys already. */
    static boolean reliesOn(final RingState ring, final String self) {
        return isAmong(baseOf(ring), self);
    }

    /** The members that have all their keys: during a change, those from before it. */
    public static List<NodeDescriptor> baseOf(final RingState ring) {
        return ring.former().isEmpty() ? ring.nodes() : ring.former();
    }

    /** What the operator has to do about a ring that this check has refused. */
    public static String adviceOnRefusal(final RingState served, final RingState next) {
        return "epoch " + next.epoch() + " places keys otherwise than epoch " + served.epoch() + ", and no change of"
                + " members has moved them. Delete the ring, and create it again with 'quorate cluster init', an --epoch"
                + " above " + next.epoch() + ", the same settings as before, and these members: "
                + describe(served);
    }

    /** The members as operators give them to {@code quorate cluster init}. */
    private static String describe(final RingState ring) {
        return baseOf(ring).stream()
                .map(node -> node.name()
                        + (node.weight() == 1 ? "" : " with weight " + node.weight())
                        + (node.zone().isEmpty() ? "" : " in zone " + node.zone()))
                .collect(Collectors.joining(", "));
    }

    private static boolean placeAlike(
            final RingState one,
            final List<NodeDescriptor> membersOfOne,
            final RingState other,
            final List<NodeDescriptor> membersOfOther) {
        final RingFingerprint first = placementOf(one, membersOfOne);
        final RingFingerprint second = placementOf(other, membersOfOther);
        return first.weightsDigest() == second.weightsDigest()
                && first.vnodesPerWeight() == second.vnodesPerWeight()
                && first.replicationFactor() == second.replicationFactor();
    }

    private static RingFingerprint placementOf(final RingState ring, final List<NodeDescriptor> members) {
        return RingFingerprint.parse(String.valueOf(ring.fingerprintText())).withMembers(members, List.of());
    }

    private static boolean isAmong(final List<NodeDescriptor> members, final String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }
}
