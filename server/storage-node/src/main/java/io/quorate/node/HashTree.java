package io.quorate.node;

import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.KeyDigest;
import io.quorate.node.internal.store.TreeLeaves;
import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A Merkle tree for anti-entropy: digests of a store's records, by ranges of tokens. An engine that keeps one up to
 * date lets a repair find what differs without reading the rest.
 *
 * <p>A leaf is the XOR of the {@link #digestOf digests} of its versions, and an inner node that of its leaves. So a
 * write changes one word, and the order of changes does not matter: an engine can add a snapshot of its old keys while
 * it accepts new writes.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Allocation.</b> 2 MiB when it is created, nothing afterwards.
 *
 * <p><b>Guarantee.</b> Only repairs use it. No vote and no change of members relies on it.
 *
 * <p>Source: Bellare and Micciancio: <i>A New Paradigm for Collision-free Hashing: Incrementality at Reduced Cost</i>,
 * 1997.
 */
public final class HashTree {
    private final AtomicLongArray leaves = new AtomicLongArray(TreeLeaves.COUNT);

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
        return state == ReplicaReply.ABSENT ? 0 : KeyDigest.mix(0, token, timestamp, writerId, state);
    }

    /**
     * Adds a version, or removes it if it is there.
     *
     * @param token the key's hash on the ring
     * @param digest the version's digest; to replace a version, the XOR of the old and the new one
     */
    public void toggle(final long token, final long digest) {
        leaves.getAndAccumulate(TreeLeaves.leafOf(token), digest, (leaf, change) -> leaf ^ change);
    }

    /** Touches a token's leaf. The caller keeps the result, since the compiler would drop a load that nothing uses. */
    int prefetch(final long token) {
        return (int) leaves.getPlain(TreeLeaves.leafOf(token));
    }

    /**
     * A visitor that adds every record of a scan.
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
        return digest(Range.ALL.start(), Range.ALL.end());
    }

    /**
     * The digest of a range. Leaves that reach beyond the range are left out.
     *
     * @param start first {@link RingPlace} of the range
     * @param end end of the range, exclusive; empty for no end
     * @return the digest
     */
    public long digest(final byte[] start, final byte[] end) {
        final Range range = new Range(start, end);
        return digestOfLeaves(TreeLeaves.firstLeaf(range), TreeLeaves.endLeaf(range));
    }

    /**
     * Like {@link #digest}, for a range of whole tokens.
     *
     * @param firstToken first token of the range, unsigned
     * @param lastToken its last token, included
     * @return the digest
     * @since 0.9.0
     */
    public long digestOfTokens(final long firstToken, final long lastToken) {
        return digestOfLeaves(TreeLeaves.firstLeafFrom(firstToken), TreeLeaves.endLeafUpTo(lastToken));
    }

    private long digestOfLeaves(final int firstLeaf, final int endLeaf) {
        long digest = 0;
        for (int leaf = firstLeaf; leaf < endLeaf; leaf++) {
            digest ^= leaves.get(leaf);
        }
        return digest;
    }
}
