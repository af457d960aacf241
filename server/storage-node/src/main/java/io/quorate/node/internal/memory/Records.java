package io.quorate.node.internal.memory;

import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.util.Arrays;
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

    Records(final PagePool pool) {
        super(pool);
    }

    static int sizeFor(final int keyLength, final int valueLength) {
        return Math.addExact(HEADER_BYTES + Long.BYTES - 1 + Objects.checkIndex(keyLength, MAX_KEY_BYTES), valueLength)
                & -Long.BYTES;
    }

    static int stateOf(final long shape) {
        return (int) shape & STATE_MASK;
    }

    static int valueLengthOf(final long shape) {
        return (int) (shape >>> VALUE_SHIFT);
    }

    private static int keyLengthOf(final long shape) {
        return (int) (shape >>> KEY_SHIFT) & MAX_KEY_BYTES;
    }

    static int sizeOf(final long shape) {
        return stateOf(shape) == GAP ? valueLengthOf(shape) : sizeFor(keyLengthOf(shape), valueLengthOf(shape));
    }

    long token(final int at) {
        return getLong(at + TOKEN);
    }

    /** Enough of the key's hash to find its slot in the index. */
    int home(final int at) {
        return (int) (getLong(at) >>> HOME_SHIFT) & (HashIndex.MAX_SLOTS - 1);
    }

    boolean isGap(final int at) {
        return stateOf(getLong(at)) == GAP;
    }

    int size(final int at) {
        return sizeOf(getLong(at));
    }

    /** Reads a record's header into the lookup, and returns whether the record is that of its key. */
    boolean load(final int at, final int page, final Lookup key) {
        key.page = page;
        if (HEADER_BYTES + key.length > restOfPage(at)) {
            key.found(at, getLong(at), getLong(at + TIMESTAMP), getLong(at + WRITER));
            return keyLengthOf(key.shape) == key.length
                    && matches(at + HEADER_BYTES, key.bytes, key.offset, key.length);
        }
        final byte[] array = pool.slabOf(key.page);
        final int first = offsetAt(key.page, at);
        key.found(at, (long) LONGS.get(array, first), (long) LONGS.get(array, first + TIMESTAMP), (long)
                LONGS.get(array, first + WRITER));
        final int keyAt = first + HEADER_BYTES;
        return keyLengthOf(key.shape) == key.length && isKeyAt(array, keyAt, key);
    }

    /** For most keys, a few words are compared sooner than {@link Arrays#equals} has checked its ranges. */
    private static boolean isKeyAt(final byte[] array, final int at, final HashedKey key) {
        final int last = key.length - Long.BYTES;
        if (last < 0 || last > 3 * Long.BYTES) {
            return Arrays.equals(array, at, at + key.length, key.bytes, key.offset, key.offset + key.length);
        }
        return isSameWord(array, at, key, 0)
                && isSameWord(array, at, key, last)
                && (last <= Long.BYTES
                        || (isSameWord(array, at, key, Long.BYTES) && isSameWord(array, at, key, last - Long.BYTES)));
    }

    private static boolean isSameWord(final byte[] array, final int at, final HashedKey key, final int index) {
        return (long) LONGS.get(array, at + index) == (long) LONGS.get(key.bytes, key.offset + index);
    }

    HashedKey copyOfKey(final int at, final int hash) {
        final byte[] key = new byte[keyLengthOf(getLong(at))];
        get(at + HEADER_BYTES, key, key.length);
        return new HashedKey().wrap(key, 0, key.length, token(at), hash);
    }

    /** Gives a reply the value with one copy, if its record lies within one page. The length must not be 0. */
    public boolean trySetValue(final Lookup key, final NodeReply reply) {
        final int length = key.valueLength();
        final int skipped = HEADER_BYTES + key.length;
        if (skipped + length > restOfPage(key.position)) {
            return false;
        }
        reply.setValue(pool.slabOf(key.page), offsetAt(key.page, key.position) + skipped, length);
        return true;
    }

    public void copyValue(final Lookup key, final byte[] target) {
        get(key.position + HEADER_BYTES + key.length, target, key.valueLength());
    }

    void putKey(final int at, final HashedKey key, final ReplicaRequest request) {
        putLong(at + TOKEN, key.token);
        put(at + HEADER_BYTES, request.bytes(), request.keyOffset(), key.length);
    }

    void putVersion(
            final int at,
            final int page,
            final HashedKey key,
            final int state,
            final int valueLength,
            final ReplicaRequest request) {
        final long home = key.hash & (HashIndex.MAX_SLOTS - 1);
        final long shape =
                (long) valueLength << VALUE_SHIFT | (long) key.length << KEY_SHIFT | home << HOME_SHIFT | state;
        final long timestamp = state == ReplicaReply.ABSENT ? 0 : request.timestamp();
        final long writerId = state == ReplicaReply.ABSENT ? 0 : request.writerId();
        if (valueLength > 0 && HEADER_BYTES + key.length + valueLength <= restOfPage(at)) {
            final byte[] array = pool.slabOf(page);
            final int first = offsetAt(page, at);
            LONGS.set(array, first, shape);
            LONGS.set(array, first + TIMESTAMP, timestamp);
            LONGS.set(array, first + WRITER, writerId);
            request.bytes().get(request.valueOffset(), array, first + HEADER_BYTES + key.length, valueLength);
        } else {
            putLong(at, shape);
            putLong(at + TIMESTAMP, timestamp);
            putLong(at + WRITER, writerId);
            put(at + HEADER_BYTES + key.length, request.bytes(), request.valueOffset(), valueLength);
        }
    }

    void putGap(final int at, final int size) {
        putLong(at, (long) size << VALUE_SHIFT | GAP);
    }
}
