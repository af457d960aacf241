package io.quorate.node.internal.memory;

import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.util.Objects;

/**
 * The layout of a segment's records. Each is known by its position, a multiple of 8.
 *
 * <pre>
 * shape (8) | token (8) | timestamp (8) | writer (8) | key | value | padding
 * shape, from its highest bit:  value length (31) | key length (21) | home slot (10) | state (2)
 * </pre>
 *
 * <p>A gap is only a shape, with its size as the value length. So a walk from position 0 meets every record.
 */
public final class Records extends PagedBytes {
    static final int HEADER_BYTES = 32;

    private static final int TOKEN = 8;
    private static final int TIMESTAMP = 16;
    private static final int WRITER = 24;

    /** The other states are those of {@link ReplicaReply}. */
    private static final int GAP = 3;

    private static final int STATE_MASK = 3;
    private static final int HOME_SHIFT = 2;
    private static final int KEY_SHIFT = 12;
    private static final int VALUE_SHIFT = 33;
    private static final int MAX_KEY_BYTES = (1 << (VALUE_SHIFT - KEY_SHIFT)) - 1;
    private static final int CACHE_LINE_BYTES = 64;

    /** Beyond that, the processor sees by itself that an array is being read. */
    private static final int PREFETCHED_BYTES = 1 << 10;

    Records(final PagePool pool) {
        super(pool);
    }

    static int sizeFor(final int keyLength, final int valueLength) {
        return Math.addExact(HEADER_BYTES + Long.BYTES - 1 + Objects.checkIndex(keyLength, MAX_KEY_BYTES), valueLength)
                & -Long.BYTES;
    }

    /** {@link ReplicaReply#VALUE} or {@link ReplicaReply#TOMBSTONE}; {@link ReplicaReply#ABSENT} after a purge. */
    public int state(final int at) {
        return (int) getLong(at) & STATE_MASK;
    }

    public long timestamp(final int at) {
        return getLong(at + TIMESTAMP);
    }

    public long writerId(final int at) {
        return getLong(at + WRITER);
    }

    public int valueLength(final int at) {
        return (int) (getLong(at) >>> VALUE_SHIFT);
    }

    long token(final int at) {
        return getLong(at + TOKEN);
    }

    int keyLength(final int at) {
        return (int) (getLong(at) >>> KEY_SHIFT) & MAX_KEY_BYTES;
    }

    /** Enough of the key's hash to find its slot in the index. */
    int home(final int at) {
        return (int) (getLong(at) >>> HOME_SHIFT) & (HashIndex.MAX_SLOTS - 1);
    }

    boolean isGap(final int at) {
        return state(at) == GAP;
    }

    int size(final int at) {
        return isGap(at) ? valueLength(at) : sizeFor(keyLength(at), valueLength(at));
    }

    boolean hasKey(final int at, final HashedKey key) {
        return keyLength(at) == key.length && matches(at + HEADER_BYTES, key.bytes, key.offset, key.length);
    }

    HashedKey copyOfKey(final int at, final int hash) {
        final byte[] key = new byte[keyLength(at)];
        get(at + HEADER_BYTES, key, key.length);
        return new HashedKey().wrap(key, 0, key.length, token(at), hash);
    }

    /** Gives a reply the value with one copy, if it lies within one page. The length must not be 0. */
    public boolean trySetValue(final int at, final HashedKey key, final int length, final NodeReply reply) {
        final int valueAt = at + HEADER_BYTES + key.length;
        if (length > restOfPage(valueAt)) {
            return false;
        }
        reply.setValue(arrayAt(valueAt), offsetAt(valueAt), length);
        return true;
    }

    public void copyValue(final int at, final HashedKey key, final int length, final byte[] target) {
        get(at + HEADER_BYTES + key.length, target, length);
    }

    void putKey(final int at, final HashedKey key, final ReplicaRequest request) {
        putLong(at + TOKEN, key.token);
        put(at + HEADER_BYTES, request.bytes(), request.keyOffset(), key.length);
    }

    void putVersion(
            final int at, final HashedKey key, final int state, final int valueLength, final ReplicaRequest request) {
        final long home = key.hash & (HashIndex.MAX_SLOTS - 1);
        putLong(at, (long) valueLength << VALUE_SHIFT | (long) key.length << KEY_SHIFT | home << HOME_SHIFT | state);
        putLong(at + TIMESTAMP, state == ReplicaReply.ABSENT ? 0 : request.timestamp());
        putLong(at + WRITER, state == ReplicaReply.ABSENT ? 0 : request.writerId());
        put(at + HEADER_BYTES + key.length, request.bytes(), request.valueOffset(), valueLength);
    }

    void putGap(final int at, final int size) {
        putLong(at, (long) size << VALUE_SHIFT | GAP);
    }

    /** Loads a byte of each cache line of a record's start, and returns their sum, which means nothing. */
    int prefetch(final int at, final int length) {
        final byte[] array = arrayAt(at);
        final int first = offsetAt(at);
        int sum = array[first];
        for (int i = first + Math.min(Math.min(length, PREFETCHED_BYTES), restOfPage(at)) - 1;
                i > first;
                i -= CACHE_LINE_BYTES) {
            sum += array[i];
        }
        return sum;
    }
}
