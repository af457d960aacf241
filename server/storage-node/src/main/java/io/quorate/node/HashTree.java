package io.quorate.node;

import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Digests of all that a store holds, by ranges of tokens. An engine that keeps one up to date lets a repair find what differs without reading the rest.
 *
 * <p>A leaf is the XOR of the {@link #digestOf digests} of its versions, and an inner node that of its leaves. So a store changes one word, and the order
 * of changes does not matter: an engine can add a snapshot of its old keys while it takes new ones.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Allocation.</b> 2 MiB when it is created, nothing afterwards.
 *
 * <p><b>Guarantee.</b> Only repairs use it. No vote and no change of members relies on it.
 *
 * <p>Source: Bellare and Micciancio: <i>A New Paradigm for Collision-free Hashing: Incrementality at Reduced Cost</i>, 1997.
 */
public final class HashTree {
    /** Three levels of {@link RangeDigests#MAX_PARTS}. */
    private static final int LEAF_BITS = 18;

    private static final int LEAVES = 1 << LEAF_BITS;
    private static final int SHIFT = Long.SIZE - LEAF_BITS;

    private final AtomicLongArray leaves = new AtomicLongArray(LEAVES);

    /** Creates the tree of an empty store. */
    public HashTree() {}

    /**
     * The digest of what a key holds.
     *
     * @param token the key's hash on the ring
     * @param state {@link ReplicaReply#VALUE}, {@link ReplicaReply#TOMBSTONE} or {@link ReplicaReply#ABSENT}
     * @param timestamp first half of the version
     * @param writerId second half of the version
     * @return the digest; 0 for an absent key
     */
    public static long digestOf(final long token, final int state, final long timestamp, final long writerId) {
        return state == ReplicaReply.ABSENT ? 0 : RangeDigests.mix(0, token, timestamp, writerId, state);
    }

    /**
     * Adds a version, or takes it away if it is there.
     *
     * @param token the key's hash on the ring
     * @param digest the version's digest; to replace a version, the XOR of the old and the new one
     */
    public void toggle(final long token, final long digest) {
        leaves.getAndAccumulate((int) (token >>> SHIFT), digest, (leaf, change) -> leaf ^ change);
    }

    /**
     * A visitor that adds all that a scan finds.
     *
     * @param ringHash the hash that places keys on the ring
     * @return the visitor
     */
    public StorageEngine.Visitor adder(final KeyHash ringHash) {
        return (key, entry) -> {
            final long token = ringHash.hash(key, 0, key.length);
            toggle(token, digestOf(token, entry.result(), entry.timestamp(), entry.writerId()));
            return true;
        };
    }

    /** {@return the digest of the whole store} */
    public long root() {
        return digest(PullPlan.Range.ALL);
    }

    /** The digest of the whole leaves in a range. */
    long digest(final PullPlan.Range range) {
        final int end = endLeaf(range);
        long digest = 0;
        for (int leaf = firstLeaf(range); leaf < end; leaf++) {
            digest ^= leaves.get(leaf);
        }
        return digest;
    }

    /** How many whole leaves a range has. */
    static int leafCount(final PullPlan.Range range) {
        return Math.max(0, endLeaf(range) - firstLeaf(range));
    }

    /** Cuts the whole leaves of a range into parts of about the same size. */
    static List<PullPlan.Range> cut(final PullPlan.Range range, final int mostParts) {
        final int first = firstLeaf(range);
        final int size = leafCount(range);
        final int count = Math.min(mostParts, size);
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new PullPlan.Range(placeOf(first + size * i / count), placeOf(first + size * (i + 1) / count)))
                .toList();
    }

    private static int firstLeaf(final PullPlan.Range range) {
        return range.firstToken() == 0 ? 0 : (int) ((range.firstToken() - 1) >>> SHIFT) + 1;
    }

    private static int endLeaf(final PullPlan.Range range) {
        return range.end().length == 0 ? LEAVES : (int) (RingPlace.tokenOf(range.end()) >>> SHIFT);
    }

    private static byte[] placeOf(final int leaf) {
        return leaf == LEAVES ? PullPlan.Range.ALL.end() : RingPlace.of((long) leaf << SHIFT);
    }
}
