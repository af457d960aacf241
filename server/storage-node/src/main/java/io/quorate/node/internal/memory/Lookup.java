package io.quorate.node.internal.memory;

import com.dynatrace.hash4j.hashing.Hasher64;
import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;

/** A key, and what {@link Segment#find} has found for it. A flyweight, so that a record's header is read once. Not thread-safe. */
public final class Lookup extends HashedKey {
    /** The {@link Segment#layout} for which a prefetch has set position and page. */
    long layout;

    int position;

    /** The page on which the record starts. */
    int page;

    long shape;
    long timestamp;
    long writerId;

    public Lookup aimAt(final HashedKey key) {
        wrap(key.bytes, key.offset, key.length, key.token, key.hash);
        layout = Segment.NO_LAYOUT;
        return this;
    }

    public Lookup aimAt(
            final byte[] key, final int from, final int count, final KeyHash ringHash, final Hasher64 secretHash) {
        final long newToken = ringHash.hash(key, from, count);
        wrap(key, from, count, newToken, HashIndex.hashFor(newToken, secretHash.hashBytesToInt(key, from, count)));
        layout = Segment.NO_LAYOUT;
        return this;
    }

    void found(final int at, final long newShape, final long newTimestamp, final long newWriterId) {
        position = at;
        shape = newShape;
        timestamp = newTimestamp;
        writerId = newWriterId;
    }

    /** A purged key has a record, but no version. */
    public boolean hasRecord() {
        return position != Segment.NOT_FOUND;
    }

    /** {@link ReplicaReply#VALUE}, {@link ReplicaReply#TOMBSTONE} or {@link ReplicaReply#ABSENT}. */
    public int state() {
        return Records.stateOf(shape);
    }

    public int valueLength() {
        return Records.valueLengthOf(shape);
    }

    public long timestamp() {
        return timestamp;
    }

    public long writerId() {
        return writerId;
    }
}
