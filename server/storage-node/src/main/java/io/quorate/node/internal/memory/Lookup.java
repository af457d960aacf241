package io.quorate.node.internal.memory;

import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;

/** A key, and what {@link Segment#find} has found for it. A flyweight, so that a record's header is read once. Not thread-safe. */
public final class Lookup extends HashedKey {
    /** Where a prefetch has seen the key's hash. Any number is safe. */
    int likelySlot;

    int position;
    long shape;
    long timestamp;
    long writerId;

    public Lookup aimAt(final HashedKey key) {
        wrap(key.bytes, key.offset, key.length, key.token, key.hash);
        likelySlot = hash;
        return this;
    }

    public Lookup aimAt(
            final byte[] key, final int from, final int count, final KeyHash ringHash, final KeyHash secretHash) {
        wrap(key, from, count, ringHash.hash(key, from, count), (int) secretHash.hash(key, from, count));
        likelySlot = hash;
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
