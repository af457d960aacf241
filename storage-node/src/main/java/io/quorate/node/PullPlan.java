package io.quorate.node;

import io.quorate.ring.RingSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Which keys a store lacks, and from which replicas it can get them.
 *
 * <p>While members change, only the replicas from before the change are sure to have all data of a key. So these are asked, by a store that has lost
 * its data and by one that gets new keys.
 */
final class PullPlan {

    /** A range of places. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Range(byte[] start, byte[] end) {

        static final Range ALL = of(0, -1);

        /** The range from one token to another one, both included and unsigned. */
        static Range of(final long firstToken, final long lastToken) {
            return new Range(RingPlace.of(firstToken), lastToken == -1 ? new byte[0] : RingPlace.of(lastToken + 1));
        }

        long firstToken() {
            return RingPlace.tokenOf(start);
        }

        long lastToken() {
            return end.length == 0 ? -1 : RingPlace.tokenOf(end) - 1;
        }

        /** About how many tokens it has. */
        double tokenCount() {
            return 2.0 * ((lastToken() - firstToken()) >>> 1);
        }

        /** The two halves of a range of whole tokens; itself if it has only one. */
        List<Range> halves() {
            final long middle = firstToken() + ((lastToken() - firstToken()) >>> 1);
            return middle == lastToken()
                    ? List.of(this)
                    : List.of(of(firstToken(), middle), of(middle + 1, lastToken()));
        }
    }

    private final RingSnapshot ring;
    private final int self;
    private final boolean hasKeptData;
    private final boolean lacksAll;
    private final int replicaCount;
    private final int needed;

    private PullPlan(
            final RingSnapshot ring,
            final String selfName,
            final int readQuorum,
            final boolean hasKeptData,
            final boolean lacksAll) {
        this.ring = ring;
        this.self = ring.indexOf(selfName);
        this.hasKeptData = hasKeptData;
        this.lacksAll = lacksAll;
        this.replicaCount = ring.formerReplicaCount();
        // Whatever was acknowledged, or shown by a get, is at enough of the other replicas that any R of them have it.
        // Half of the replicas at least, so that any two joins of stores that share a key have a source in common, or
        // one is a source of the other: that is how what nodes remember of stores outlives them.
        this.needed = Math.max(readQuorum == 0 ? replicaCount / 2 + 1 : readQuorum, (replicaCount + 1) / 2);
    }

    /**
     * The plan of a store without data.
     *
     * @param readQuorum R, or 0 for a majority
     */
    static PullPlan forAllKeys(final RingSnapshot ring, final String selfName, final int readQuorum) {
        return new PullPlan(ring, selfName, readQuorum, false, true);
    }

    /**
     * The plan of a store that lacks only what a change of members gives it.
     *
     * @param readQuorum R, or 0 for a majority
     */
    static PullPlan forNewKeys(final RingSnapshot ring, final String selfName, final int readQuorum) {
        // With fewer replicas than before, those that leave may hold copies that acknowledged writes cannot do without.
        return new PullPlan(ring, selfName, readQuorum, true, ring.replicaCount() < ring.formerReplicaCount());
    }

    /** The epoch of the ring that this plan is for. */
    long epoch() {
        return ring.epoch();
    }

    /**
     * The epoch that a source must serve, or 0 for any. While members change, a node that has not heard of it may still acknowledge writes that count
     * without this store, after it has given its keys.
     */
    long epochOfSources() {
        return ring.formerReplicas(0) == 0 ? 0 : ring.epoch();
    }

    /** Whether these members, together with what the store has kept, include enough replicas of each key that it lacks. */
    boolean isCoveredBy(final Set<String> members) {
        return areCovered(this::lacks, members);
    }

    /** Whether another store of this member may have joined although none of those knows of it who are not among these members. */
    boolean couldHideAStore(final Set<String> silent) {
        if (replicaCount == 1) {
            // A store joins without any help: whoever answers may have heard of it.
            return silent.size() >= ring.nodeCount() - 1;
        }
        // If it joined before members began to change, it needed help only for the keys that it had then. A member that
        // is
        // new has not had a store before.
        return areCovered(hasKeysFromBefore() ? this::hadBefore : this::lacks, silent);
    }

    private boolean hasKeysFromBefore() {
        for (int slot = 0; slot < ring.tokenCount(); slot++) {
            if (hadBefore(slot)) {
                return true;
            }
        }
        return false;
    }

    private boolean areCovered(final IntPredicate slots, final Set<String> members) {
        final boolean[] included = new boolean[ring.nodeCount()];
        for (int i = 0; i < included.length; i++) {
            included[i] = members.contains(ring.node(i).name());
        }
        for (int slot = 0; slot < ring.tokenCount(); slot++) {
            if (slots.test(slot) && !isCovered(slot, included)) {
                return false;
            }
        }
        return true;
    }

    private boolean isCovered(final int slot, final boolean[] included) {
        int sources = 0;
        int count = 0;
        for (int i = 0; i < ring.replicaCount(slot); i++) {
            final int node = ring.replica(slot, i);
            if ((node != self || hasKeptData) && isFormer(slot, i)) {
                sources++;
                count += node == self || included[node] ? 1 : 0;
            }
        }
        return count >= Math.min(needed, sources);
    }

    /** The ranges that this store lacks and another member has. */
    List<Range> sharedWith(final String member) {
        final int other = ring.indexOf(member);
        final List<Range> ranges = new ArrayList<>();
        final int last = ring.tokenCount() - 1;
        long from = 0;
        boolean open = false;
        // The first slot also holds what lies behind the last token.
        for (int i = 0; i <= last + 1; i++) {
            final int slot = i > last ? 0 : i;
            final long start = i == 0 ? 0 : ring.token(i - 1) + 1;
            if (i > 0 && start == 0) {
                break;
            }
            final boolean shared = other >= 0 && other != self && lacks(slot) && canGive(slot, other);
            if (shared && !open) {
                from = start;
            } else if (!shared && open && start != from) {
                ranges.add(new Range(RingPlace.of(from), RingPlace.of(start)));
            }
            open = shared;
        }
        if (open) {
            ranges.add(Range.of(from, -1));
        }
        return ranges;
    }

    private boolean lacks(final int slot) {
        final int rank = ring.rankOf(slot, self);
        return rank >= 0 && (lacksAll || !isFormer(slot, rank));
    }

    /** New replicas are never enough, but if too many old ones are lost for good, they may have the only copies that are left. */
    private boolean canGive(final int slot, final int node) {
        return hasKeptData ? hadBefore(slot, node) : ring.rankOf(slot, node) >= 0;
    }

    private boolean hadBefore(final int slot) {
        return hadBefore(slot, self);
    }

    private boolean hadBefore(final int slot, final int node) {
        final int rank = ring.rankOf(slot, node);
        return rank >= 0 && isFormer(slot, rank);
    }

    /** Whether a replica was one before the change; true if there is no change. */
    private boolean isFormer(final int slot, final int rank) {
        final int former = ring.formerReplicas(slot);
        return former == 0 || (former & (1 << rank)) != 0;
    }
}
