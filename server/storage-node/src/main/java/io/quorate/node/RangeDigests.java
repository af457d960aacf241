package io.quorate.node;

import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;
import java.util.List;

/**
 * What a store holds in each part of a range: digests of its keys and versions, to be compared with those of another replica.
 *
 * @param bounds the tokens at which the range is cut into parts, ascending; none for a tree, whose parts have the same size
 * @param digests a digest of each part
 * @param ofTree whether the digests are nodes of a {@link HashTree}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RangeDigests(long[] bounds, long[] digests, boolean ofTree) {
    /** The most parts of a range. */
    public static final int MAX_PARTS = Long.SIZE;

    /** No part has more keys at the asking node. */
    private static final int MOST_KEYS = PullTask.Step.MANY.keysPerDigest;
    /** Other members wait for the same thread. What is not compared by then counts as different. */
    private static final long LONGEST_SCAN_NS = 1_000_000_000;

    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    /** Checks the lengths. */
    public RangeDigests {
        if (digests.length == 0 || digests.length > MAX_PARTS || bounds.length != (ofTree ? 0 : digests.length - 1)) {
            throw new IllegalArgumentException(
                    digests.length + " digests of a range with " + bounds.length + " bounds make no sense");
        }
    }

    /** Compares the digests with those of a tree. Returns a bit for each part in which both are the same. */
    long equalIn(final HashTree tree, final byte[] start, final byte[] end) {
        final List<PullPlan.Range> parts = HashTree.cut(new PullPlan.Range(start, end), digests.length);
        long equal = 0;
        for (int part = 0; part < parts.size(); part++) {
            equal |= tree.digest(parts.get(part)) == digests[part] ? 1L << part : 0;
        }
        return equal;
    }

    /** Compares the digests with what a node holds in the range. Returns a bit for each part in which both are the same. */
    long equalIn(final StorageNode node, final byte[] start, final byte[] end) {
        final long beganNs = node.nowNs();
        long equal = 0;
        for (int part = 0; part < digests.length && node.nowNs() - beganNs < LONGEST_SCAN_NS; part++) {
            final Digest digest = new Digest();
            final byte[] from = part == 0 ? start : RingPlace.of(bounds[part - 1]);
            final byte[] to = part == bounds.length ? end : RingPlace.of(bounds[part]);
            equal |= scansWhole(node, from, to, digest) && digest.value() == digests[part] ? 1L << part : 0;
        }
        return equal;
    }

    /** A damaged part counts as different. The page that is then asked for tells of the damage. */
    private static boolean scansWhole(final StorageNode node, final byte[] from, final byte[] to, final Digest digest) {
        try {
            return node.scan(from, to, MOST_KEYS, false, digest) == null;
        } catch (final IllegalStateException e) {
            return false;
        }
    }

    /** Mixes what a key holds into a digest. */
    static long mix(final long digest, final long keyHash, final long timestamp, final long writerId, final int state) {
        return mix(mix(mix(mix(digest, keyHash), timestamp), writerId), state);
    }

    private static long mix(final long digest, final long word) {
        final long mixed = (digest ^ word) * GOLDEN;
        return (mixed ^ (mixed >>> Integer.SIZE)) * GOLDEN + 1;
    }

    /** Takes in the versions of a part, in the order of the ring. */
    static final class Digest implements StorageEngine.Visitor {
        private long value;
        private int count;

        @Override
        public boolean visit(final byte[] key, final ReplicaReply entry) {
            value = mix(
                    value,
                    KeyHash.XXH3_64.hash(key, 0, key.length),
                    entry.timestamp(),
                    entry.writerId(),
                    entry.result());
            count++;
            return true;
        }

        long value() {
            return value;
        }

        int count() {
            return count;
        }
    }
}
