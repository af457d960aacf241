package io.quorate.ring;

import java.util.Arrays;
import java.util.Collection;
import java.util.TreeMap;

/**
 * The two placements of each key while members change. The tokens are those of both rings, so that between two neighbours every key has the same
 * replicas in each.
 *
 * <p><b>Threads.</b> Immutable. <b>Allocation.</b> None in lookups.
 */
final class RingChange {

    /** No index of a member. */
    private static final char NOBODY = Character.MAX_VALUE;

    private final RingSnapshot former;
    private final RingSnapshot present;
    private final NodeDescriptor[] nodes;
    private final RingTokens tokens;
    /**
     * The replicas of all slots, each with the same number of entries: the present ones, those that are only former
     * ones, then {@link #NOBODY}.
     */
    private final char[] replicas;

    private final int stride;
    private final byte[] formerMasks;

    RingChange(final RingSnapshot former, final RingSnapshot present) {
        this.former = former;
        this.present = present;
        final TreeMap<String, NodeDescriptor> byName = new TreeMap<>();
        former.nodes().forEach(node -> byName.put(node.name(), node));
        present.nodes().forEach(node -> byName.put(node.name(), node));
        this.nodes = byName.values().toArray(new NodeDescriptor[0]);
        this.tokens = new RingTokens(distinctTokens(former, present));
        this.stride = Math.min(RingConfig.MAX_REPLICATION_FACTOR, former.replicaCount() + present.replicaCount());
        this.replicas = new char[tokens.count() * stride];
        Arrays.fill(replicas, NOBODY);
        this.formerMasks = new byte[tokens.count()];
        final char[] fromFormer = indicesIn(byName.keySet(), former);
        final char[] fromPresent = indicesIn(byName.keySet(), present);
        for (int slot = 0; slot < tokens.count(); slot++) {
            place(slot, fromFormer, fromPresent);
        }
    }

    private void place(final int slot, final char[] fromFormer, final char[] fromPresent) {
        final int from = slot * stride;
        int count = present.replicaCount();
        final int presentSlot = present.slotOf(tokens.token(slot));
        for (int i = 0; i < count; i++) {
            replicas[from + i] = fromPresent[present.replica(presentSlot, i)];
        }
        final int formerSlot = former.slotOf(tokens.token(slot));
        int mask = 0;
        for (int i = 0; i < former.replicaCount(); i++) {
            final char node = fromFormer[former.replica(formerSlot, i)];
            int rank = 0;
            while (rank < count && replicas[from + rank] != node) {
                rank++;
            }
            if (rank == count) {
                if (count == stride) {
                    throw new IllegalArgumentException("the change of members gives a key more than "
                            + RingConfig.MAX_REPLICATION_FACTOR
                            + " replicas, old and new ones: change one member at a time, and use a replication factor of"
                            + " at most " + (RingConfig.MAX_REPLICATION_FACTOR - 1));
                }
                replicas[from + count++] = node;
            }
            mask |= 1 << rank;
        }
        formerMasks[slot] = (byte) mask;
    }

    private static long[] distinctTokens(final RingSnapshot one, final RingSnapshot other) {
        final long[] all = new long[one.tokenCount() + other.tokenCount()];
        int count = 0;
        int i = 0;
        int j = 0;
        while (i < one.tokenCount() || j < other.tokenCount()) {
            final boolean takesOne = j == other.tokenCount()
                    || (i < one.tokenCount() && Long.compareUnsigned(one.token(i), other.token(j)) <= 0);
            final long next = takesOne ? one.token(i++) : other.token(j++);
            if (count == 0 || all[count - 1] != next) {
                all[count++] = next;
            }
        }
        return Arrays.copyOf(all, count);
    }

    /** Where the nodes of a ring are among all names, which are in the same order. */
    private static char[] indicesIn(final Collection<String> names, final RingSnapshot ring) {
        final char[] indices = new char[ring.nodeCount()];
        int index = 0;
        for (final String name : names) {
            final int own = ring.indexOf(name);
            if (own >= 0) {
                indices[own] = (char) index;
            }
            index++;
        }
        return indices;
    }

    /** The members of both rings, ascending by name. */
    NodeDescriptor[] nodes() {
        return nodes;
    }

    RingTokens tokens() {
        return tokens;
    }

    int replicaCount(final int slot) {
        final int presentCount = present.replicaCount();
        return presentCount + Integer.bitCount(formerMasks[slot] >>> presentCount);
    }

    char[] replicas() {
        return replicas;
    }

    /** How many replicas each slot has space for. */
    int stride() {
        return stride;
    }

    int formerReplicas(final int slot) {
        return formerMasks[slot];
    }

    RingSnapshot former() {
        return former;
    }

    RingSnapshot present() {
        return present;
    }
}
