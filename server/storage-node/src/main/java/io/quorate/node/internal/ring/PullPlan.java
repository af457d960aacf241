package io.quorate.node.internal.ring;

import io.quorate.ring.RingSnapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Which keys a store lacks, and from which replicas it can get them.
 *
 * <p>While members change, only the replicas from before the change are sure to have all data of a key. So only they
 * count as sources, both for a rebuild and for a store that gets new keys.
 */
public final class PullPlan {

    private final RingSnapshot ring;
    private final int self;
    private final boolean hasKeptData;
    private final boolean lacksAll;
    private final int replicaCount;
    private final ClientQuorums quorums;

    private PullPlan(
            final RingSnapshot ring,
            final String selfName,
            final ClientQuorums quorums,
            final boolean hasKeptData,
            final boolean lacksAll) {
        this.ring = ring;
        this.self = ring.indexOf(selfName);
        this.hasKeptData = hasKeptData;
        this.lacksAll = lacksAll;
        this.replicaCount = ring.formerReplicaCount();
        this.quorums = quorums;
    }

    /** The plan of a store without data. */
    static PullPlan forAllKeys(final RingSnapshot ring, final String selfName, final ClientQuorums quorums) {
        return new PullPlan(ring, selfName, quorums, false, true);
    }

    /** The plan of a store that lacks only what a change of members gives it. */
    static PullPlan forNewKeys(final RingSnapshot ring, final String selfName, final ClientQuorums quorums) {
        // If the number of replicas falls, acknowledged writes may depend on the copies of those that leave. So all
        // keys are pulled.
        return new PullPlan(ring, selfName, quorums, true, ring.replicaCount() < ring.formerReplicaCount());
    }

    /** The epoch of the ring that this plan is for. */
    public long epoch() {
        return ring.epoch();
    }

    /**
     * The epoch that a source must serve, or 0 for any. While members change, a source in the old ring could hand out
     * its keys, and then acknowledge a write whose quorum does not include this store.
     */
    public long epochOfSources() {
        return ring.formerReplicas(0) == 0 ? 0 : ring.epoch();
    }

    /**
     * Whether these members, together with what the store has kept, include enough replicas of each key that it lacks.
     */
    public boolean isCoveredBy(final Set<String> members) {
        return coverage(members, Collections.emptyMap()).isWhole();
    }

    /**
     * Which keys these members cover.
     *
     * @param gaps the ranges that a member could not read
     */
    public Coverage coverage(final Set<String> members, final Map<String, List<Range>> gaps) {
        return new Coverage(members, gaps, quorums.sources(replicaCount));
    }

    /** Whether the lost store of this member may have held the only copy of an acknowledged write. */
    public boolean mayLackSingleCopies() {
        return quorums.allowSingleCopies(replicaCount) && hasKeysFromBefore();
    }

    /** How many replicas of a key can lose their stores at once and still be rebuilt; at least one. */
    public int maxLostStores() {
        return Math.max(1, replicaCount - quorums.minSources(replicaCount));
    }

    /**
     * Whether a later store of this member could have joined with only these members as its sources. Then no other peer
     * need know of it.
     */
    public boolean couldHideLaterStore(final Set<String> silent) {
        if (replicaCount == 1) {
            // With one replica, a store joins without sources. Any peer that answers may know of it, so one answer is
            // enough.
            return silent.size() >= ring.nodeCount() - 1;
        }
        // A store that joined before the change needed sources only for the keys that its member had then. A new member
        // had no store before the change.
        final IntPredicate slots = hasKeysFromBefore() ? this::hadBefore : this::lacks;
        return new Coverage(silent, Collections.emptyMap(), quorums.minSources(replicaCount)).includesAll(slots);
    }

    private boolean hasKeysFromBefore() {
        for (int slot = 0; slot < ring.tokenCount(); slot++) {
            if (hadBefore(slot)) {
                return true;
            }
        }
        return false;
    }

    /** The keys for which some members are enough sources. */
    public final class Coverage {
        private final BitSet memberNodes = new BitSet();

        /** For each node, the slots that it could not read, or null. Large rings have too many for a set per node. */
        private final @Nullable BitSet[] unreadable = new BitSet[ring.nodeCount()];

        private final int needed;

        private Coverage(final Set<String> members, final Map<String, List<Range>> gaps, final int needed) {
            this.needed = needed;
            for (int node = 0; node < unreadable.length; node++) {
                final String name = ring.node(node).name();
                memberNodes.set(node, members.contains(name));
                final List<Range> ranges = gaps.get(name);
                if (ranges != null) {
                    final BitSet slots = new BitSet();
                    ranges.forEach(gap -> markSlots(gap, slots));
                    unreadable[node] = slots;
                }
            }
        }

        private boolean canRead(final int node, final int slot) {
            final BitSet slots = unreadable[node];
            return memberNodes.get(node) && (slots == null || !slots.get(slot));
        }

        private void markSlots(final Range gap, final BitSet slots) {
            slots.set(ring.slotOf(gap.lastToken()));
            for (int slot = 0; slot < ring.tokenCount(); slot++) {
                if (Long.compareUnsigned(ring.token(slot) - gap.firstToken(), gap.lastToken() - gap.firstToken())
                        <= 0) {
                    slots.set(slot);
                }
            }
        }

        public boolean isWhole() {
            return includesAll(PullPlan.this::lacks);
        }

        private boolean includesAll(final IntPredicate slots) {
            for (int slot = 0; slot < ring.tokenCount(); slot++) {
                if (slots.test(slot) && !includes(slot)) {
                    return false;
                }
            }
            return true;
        }

        public boolean includes(final int slot) {
            int sources = 0;
            int count = 0;
            for (int i = 0; i < ring.replicaCount(slot); i++) {
                final int node = ring.replica(slot, i);
                if ((node != self || hasKeptData) && isFormer(slot, i)) {
                    sources++;
                    count += node == self || canRead(node, slot) ? 1 : 0;
                }
            }
            return count >= Math.min(needed, sources);
        }

        /** Those of the members that are replicas of a slot, and can read it. */
        public List<String> sourcesOf(final int slot) {
            final List<String> sources = new ArrayList<>();
            for (int i = 0; i < ring.replicaCount(slot); i++) {
                final int node = ring.replica(slot, i);
                if (canRead(node, slot)) {
                    sources.add(ring.node(node).name());
                }
            }
            return sources;
        }

        /** The ranges that the store lacks, and for which the members are too few. */
        public List<Range> missing() {
            return Range.ofSlots(ring, slot -> lacks(slot) && !includes(slot));
        }
    }

    /** All ranges that the store lacks. */
    public List<Range> lacking() {
        return Range.ofSlots(ring, this::lacks);
    }

    /** The ranges that this store lacks and another member has. */
    public List<Range> sharedWith(final String member) {
        final int other = ring.indexOf(member);
        return Range.ofSlots(ring, slot -> other >= 0 && other != self && lacks(slot) && canSupply(slot, other));
    }

    public boolean lacks(final int slot) {
        final int rank = ring.rankOf(slot, self);
        return rank >= 0 && (lacksAll || !isFormer(slot, rank));
    }

    /**
     * A store without data also reads new replicas. They never count as sources, but if too many old replicas are lost
     * for good, they may have the last copies.
     */
    private boolean canSupply(final int slot, final int node) {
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
