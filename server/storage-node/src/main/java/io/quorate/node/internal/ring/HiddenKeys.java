package io.quorate.node.internal.ring;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a ring may follow another although no key moves, as when an operator changes the list of members by
 * hand.
 *
 * <p><b>Why an allowed ring hides no key.</b> Before the change, every read quorum of a key's replicas has each
 * acknowledged write. The check assumes that the replicas which leave were among those that had it, and requires the
 * same of the new replicas. A member that stays gets no keys, so it lacks those of its new ranges. A member that is new
 * pulls its keys before it votes, so it counts as having the write if any sources that it may choose have it. Since
 * each change keeps what the next one assumes, any number of them may follow each other.
 */
public final class HiddenKeys {
    private final RingSnapshot before;
    private final RingSnapshot after;
    private final Set<String> emptyMembers;

    private HiddenKeys(final RingSnapshot before, final RingSnapshot after, final Set<String> emptyMembers) {
        this.before = before;
        this.after = after;
        this.emptyMembers = emptyMembers;
    }

    /**
     * Whether a quorum of the next ring could miss a write that was acknowledged in an earlier one.
     *
     * @param served the earlier ring's epoch and fingerprint
     * @param members its members; empty if they are not known
     * @param placement that of the next ring
     * @param emptyMembers those of {@code members} whose stores lack their data, and will pull it in the next ring
     * @param writeQuorum the declared W, or 0
     */
    public static boolean arePossible(
            final Served served,
            final List<NodeDescriptor> members,
            final RingState next,
            final RingConfig placement,
            final Set<String> emptyMembers,
            final int writeQuorum) {
        final RingFingerprint old = RingFingerprint.parse(served.fingerprint());
        final RingFingerprint now = RingFingerprint.of(placement, next.nodes(), old.linearizablePuts());
        if (now.equals(old)) {
            return false;
        }
        if (members.isEmpty() || !old.hashName().equals(now.hashName()) || old.hashKeyDigest() != now.hashKeyDigest()) {
            return true;
        }
        final RingConfig oldPlacement =
                new RingConfig(placement.hash(), old.vnodesPerWeight(), old.replicationFactor());
        final HiddenKeys change = new HiddenKeys(
                RingSnapshot.build(members, oldPlacement, served.epoch()),
                RingSnapshot.of(next, placement),
                emptyMembers);
        // Atomic keys use majorities, whatever W is declared.
        return change.hidesAny(new ClientQuorums(0, 0))
                || (writeQuorum != 0 && change.hidesAny(new ClientQuorums(0, writeQuorum)));
    }

    /** A ring that a store has served. */
    public record Served(long epoch, String fingerprint) {}

    /** Why a ring is refused, and what the operator can do instead. */
    public static String advice(final long servedEpoch, final long nextEpoch) {
        return "the members, replication factor or vnodes of epoch " + nextEpoch + " could hide stored keys, since no"
                + " keys move. Go back to those of epoch " + servedEpoch + ". Then add or replace one member per epoch,"
                + " change the members with --ring, or copy the keys into a new cluster with 'quorate cluster restore"
                + " --from' (docs/membership.md). If only this node has missed epochs in between, start it on an empty"
                + " directory. To give the keys up, add --accept-hidden-keys=" + nextEpoch;
    }

    /** Each part of the ring in which both placements are constant ends at a token of one of them. */
    private boolean hidesAny(final ClientQuorums quorums) {
        for (final RingSnapshot ring : List.of(before, after)) {
            for (int slot = 0; slot < ring.tokenCount(); slot++) {
                if (hides(before.slotOf(ring.token(slot)), after.slotOf(ring.token(slot)), quorums)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hides(final int oldSlot, final int newSlot, final ClientQuorums quorums) {
        int keptCount = 0;
        int pullingCount = 0;
        int sameCount = 0;
        for (int rank = 0; rank < after.replicaCount(); rank++) {
            final String member = after.node(after.replica(newSlot, rank)).name();
            final int index = before.indexOf(member);
            final boolean wasReplica = index >= 0 && before.rankOf(oldSlot, index) >= 0;
            sameCount += wasReplica ? 1 : 0;
            if (index < 0 || emptyMembers.contains(member)) {
                pullingCount++;
            } else if (wasReplica) {
                keptCount++;
            }
        }
        if (sameCount == before.replicaCount() && sameCount == after.replicaCount()) {
            return false;
        }
        final int holderCount = fewestCopies(quorums) - (before.replicaCount() - keptCount);
        final int lackingCount = after.replicaCount() - pullingCount - holderCount;
        return holderCount < 1 || lackingCount >= quorums.sources(after.replicaCount());
    }

    /** After an earlier change, a write may be on only as many replicas as it takes to meet every read quorum. */
    private int fewestCopies(final ClientQuorums quorums) {
        final int replicas = before.replicaCount();
        return before.epoch() == 1 && quorums.write() == 0
                ? replicas / 2 + 1
                : replicas - quorums.sources(replicas) + 1;
    }
}
