package io.quorate.node.internal.store;

import io.quorate.node.StorageEngine;
import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;

/** The digest of the keys and versions that a scan visits, in the order of the ring. */
public final class KeyDigest implements StorageEngine.Visitor {

    /** The most keys that one digest stands for at the node that asks for a comparison. */
    public static final int MAX_KEYS = 512;

    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private long value;
    private int count;

    /** Mixes the version of one key into a digest. */
    public static long mix(
            final long digest, final long keyHash, final long timestamp, final long writerId, final int state) {
        return mix(mix(mix(mix(digest, keyHash), timestamp), writerId), state);
    }

    private static long mix(final long digest, final long word) {
        final long mixed = (digest ^ word) * GOLDEN;
        return (mixed ^ (mixed >>> Integer.SIZE)) * GOLDEN + 1;
    }

    @Override
    public boolean visit(final byte[] key, final ReplicaReply entry) {
        value = mix(
                value, KeyHash.XXH3_64.hash(key, 0, key.length), entry.timestamp(), entry.writerId(), entry.result());
        count++;
        return true;
    }

    public long value() {
        return value;
    }

    public int count() {
        return count;
    }
}
