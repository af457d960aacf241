package io.quorate.rocksdb.internal.commit;

import io.quorate.node.NodeReply;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.rocksdb.internal.read.Lookup;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores that wait for one commit, with their bytes in one direct buffer. Allocates nothing once it has grown.
 *
 * <p><b>Threads.</b> One owner at a time: whoever holds the {@link StoreQueue}'s lock while it fills, then the committer.
 */
final class StoreBatch {
    private static final Logger LOG = LoggerFactory.getLogger(StoreBatch.class);

    /** The most stores of a batch. */
    static final int MAX_STORES = 1 << 14;

    private static final int FIRST_BYTES = 1 << 18;
    private static final int KEPT_BYTES = 1 << 23;

    private static final int COMMITS_AFTER_SHORTAGE = 1_000;

    private static final int PLACE_AT = 0;
    private static final int PLACE_LENGTH = 1;
    private static final int RECORD_AT = 2;
    private static final int RECORD_LENGTH = 3;
    private static final int REQUEST_FLAGS = 4;
    private static final int FIELDS = 5;

    private final long maxBytes;
    private final IntFunction<ByteBuffer> allocator;
    private final StoredRecord sealer = new StoredRecord();
    private int[] fields = new int[1 << 8];
    private @Nullable NodeReply[] replies = new NodeReply[1 << 6];
    private long[] cacheHashes = new long[1 << 6];
    /** For so many more commits, the buffer does not try to grow. */
    private int commitsWithoutGrowth;

    private int count;
    private ByteBuffer bytes;
    private ByteBuffer places;
    private ByteBuffer records;
    private int used;
    private long copied;

    /**
     * Creates an empty batch.
     *
     * @param maxBytes size of all its stores, unless it has only one
     * @param allocator allocates direct buffers
     */
    StoreBatch(final long maxBytes, final IntFunction<ByteBuffer> allocator) {
        this.maxBytes = maxBytes;
        this.allocator = allocator;
        this.bytes = allocator.apply(FIRST_BYTES);
        this.places = bytes.duplicate();
        this.records = bytes.duplicate();
    }

    /** Whether a store with these flags needs the value that its key holds, and not only its version. */
    static boolean needsHeldValue(final int flags) {
        return (flags & (ReplicaRequest.FLAG_WANT_PREVIOUS | ReplicaRequest.FLAG_PURGE)) != 0;
    }

    int count() {
        return count;
    }

    /** Copies a store; false, with nothing changed, if the batch is full. A store larger than a whole batch has one of its own. */
    boolean add(final long token, final byte[] key, final ReplicaRequest request, final NodeReply reply) {
        final int keyLength = request.keyLength();
        final int valueLength = request.valueLength();
        final long size = (long) Long.BYTES + keyLength + StoredRecord.HEADER_BYTES + valueLength;
        if (count == MAX_STORES
                || (count > 0
                        && used + size
                                > (commitsWithoutGrowth > 0 ? Math.min(maxBytes, bytes.capacity()) : maxBytes))) {
            return false;
        }
        try {
            reserve(size);
        } catch (final OutOfMemoryError e) {
            if (count == 0) {
                throw e;
            }
            // The JVM's limit on direct memory is lower than this store expects. Each further try would take it half a
            // second.
            commitsWithoutGrowth = COMMITS_AFTER_SHORTAGE;
            LOG.warn(
                    "at most {} bytes of writes can wait for the disk: raise -XX:MaxDirectMemorySize for more",
                    bytes.capacity());
            return false;
        }
        if (count == replies.length) {
            replies = Arrays.copyOf(replies, 2 * count);
        }
        if (count == cacheHashes.length) {
            cacheHashes = Arrays.copyOf(cacheHashes, 2 * count);
        }
        if ((count + 1) * FIELDS > fields.length) {
            fields = Arrays.copyOf(fields, 2 * fields.length);
        }
        final int placeAt = used;
        final int recordAt = placeAt + Long.BYTES + keyLength;
        bytes.putLong(placeAt, token).put(placeAt + Long.BYTES, key, 0, keyLength);
        final byte flags = (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) == 0 ? 0 : StoredRecord.TOMBSTONE;
        StoredRecord.writeHeader(bytes, recordAt, flags, request.timestamp(), request.writerId());
        if (valueLength > 0) {
            bytes.put(recordAt + StoredRecord.HEADER_BYTES, request.bytes(), request.valueOffset(), valueLength);
        }
        final int at = count * FIELDS;
        fields[at + PLACE_AT] = placeAt;
        fields[at + PLACE_LENGTH] = recordAt - placeAt;
        fields[at + RECORD_AT] = recordAt;
        fields[at + RECORD_LENGTH] = StoredRecord.HEADER_BYTES + valueLength;
        fields[at + REQUEST_FLAGS] = request.flags();
        replies[count] = reply;
        cacheHashes[count] = RecordCache.hashOf(token, key, keyLength);
        used += (int) size;
        count++;
        return true;
    }

    NodeReply reply(final int store) {
        final NodeReply reply = replies[store];
        if (reply == null) {
            throw new IllegalStateException("store " + store + " of " + count + " has no reply");
        }
        return reply;
    }

    /** Takes the reply of a store to answer it; null if it was taken before. */
    @Nullable
    NodeReply takeReply(final int store) {
        final NodeReply reply = replies[store];
        replies[store] = null;
        return reply;
    }

    void refuse(final int store, final String detail) {
        final NodeReply reply = reply(store);
        replies[store] = null;
        reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, detail);
    }

    /** Does nothing if the store is answered. */
    void refuseAsFull(final int store, final String detail) {
        final NodeReply reply = takeReply(store);
        if (reply != null) {
            // Nothing bounds the previous values of failures that wait for their event loops.
            reply.trim(0);
            reply.failAsFull(ReplicaListener.CODE_OVERLOADED, detail);
        }
    }

    int requestFlags(final int store) {
        return fields[store * FIELDS + REQUEST_FLAGS];
    }

    long token(final int store) {
        return bytes.getLong(fields[store * FIELDS + PLACE_AT]);
    }

    int placeLength(final int store) {
        return fields[store * FIELDS + PLACE_LENGTH];
    }

    boolean hasSamePlace(final int store, final int other) {
        return token(store) == token(other) && place(places, store).equals(place(records, other));
    }

    /** Points the lookup at the key of a store. */
    Lookup aim(final Lookup lookup, final int store) {
        return lookup.aimAt(bytes, fields[store * FIELDS + PLACE_AT], fields[store * FIELDS + PLACE_LENGTH]);
    }

    long cacheHash(final int store) {
        return cacheHashes[store];
    }

    int keyLength(final int store) {
        return placeLength(store) - Long.BYTES;
    }

    /** False if the array is too short for it. */
    boolean tryCopyKey(final int store, final byte[] to) {
        if (keyLength(store) > to.length) {
            return false;
        }
        bytes.get(fields[store * FIELDS + PLACE_AT] + Long.BYTES, to, 0, keyLength(store));
        return true;
    }

    /** Points to the record of a store, as it was sent or as it was replaced. */
    StoredRecord record(final int store, final StoredRecord view) {
        return view.pointTo(bytes, fields[store * FIELDS + RECORD_AT], fields[store * FIELDS + RECORD_LENGTH]);
    }

    /**
     * Whether there is space for the value that a key holds, which a purge writes again. These values come on top of what was sent, and together have
     * the size of a batch at most; a larger one is taken alone.
     */
    boolean admitsCopy(final int length) {
        if (length > 0 && copied > 0 && copied + length > maxBytes) {
            return false;
        }
        copied += length;
        return true;
    }

    /**
     * Gives a store another record: a version with its value or without any, and the purged versions of the key.
     *
     * @param version whose version and value to take
     * @param flags flags of the new record
     * @param purged whose purged versions to take
     * @param purgedTimestamp a further purged version, if {@code addsPurged}
     * @param purgedWriterId its second half
     */
    void replaceRecord(
            final int store,
            final StoredRecord version,
            final byte flags,
            final StoredRecord purged,
            final boolean addsPurged,
            final long purgedTimestamp,
            final long purgedWriterId) {
        final boolean isEmpty = (flags & StoredRecord.NO_VERSION) != 0;
        final int purgedCount = purged.purgedCount() + (addsPurged ? 1 : 0);
        final int valueLength = isEmpty ? 0 : version.valueLength();
        final int purgedBytes = Integer.BYTES + purgedCount * StoredRecord.VERSION_BYTES;
        final int length = StoredRecord.HEADER_BYTES + purgedBytes + valueLength;
        // Growing replaces the buffer of this batch, but the views still read the old one, whose bytes stay as they
        // are.
        reserve(length);
        final int at = used;
        StoredRecord.writeHeader(bytes, at, flags, isEmpty ? 0 : version.timestamp(), isEmpty ? 0 : version.writerId());
        int to = at + StoredRecord.HEADER_BYTES;
        bytes.putInt(to, purgedCount);
        to += Integer.BYTES;
        final int oldBytes = purged.purgedCount() * StoredRecord.VERSION_BYTES;
        bytes.put(to, purged.bytes(), purged.purgedCount() == 0 ? 0 : purged.purgedAt(), oldBytes);
        to += oldBytes;
        if (addsPurged) {
            bytes.putLong(to, purgedTimestamp).putLong(to + Long.BYTES, purgedWriterId);
            to += StoredRecord.VERSION_BYTES;
        }
        if (valueLength > 0) {
            bytes.put(to, version.bytes(), version.valueAt(), valueLength);
        }
        fields[store * FIELDS + RECORD_AT] = at;
        fields[store * FIELDS + RECORD_LENGTH] = length;
        used += length;
    }

    /** Leaves a store without a record, so that its key is dropped. */
    void drop(final int store) {
        fields[store * FIELDS + RECORD_LENGTH] = 0;
    }

    boolean isDrop(final int store) {
        return fields[store * FIELDS + RECORD_LENGTH] == 0;
    }

    /** Adds the record of a store, or its drop, to what is written. */
    void write(final int store, final WriteBatch to) throws RocksDBException {
        if (isDrop(store)) {
            to.delete(place(places, store));
            return;
        }
        final int recordAt = fields[store * FIELDS + RECORD_AT];
        final int recordLength = fields[store * FIELDS + RECORD_LENGTH];
        sealer.seal(place(places, store), records, recordAt, recordLength);
        records.limit(recordAt + recordLength).position(recordAt);
        to.put(place(places, store), records);
    }

    /** Drops the stores at its head whose replies were taken. The others move up, and keep their order. */
    void removeAnswered() {
        int answered = 0;
        while (answered < count && replies[answered] == null) {
            answered++;
        }
        count -= answered;
        System.arraycopy(fields, answered * FIELDS, fields, 0, count * FIELDS);
        System.arraycopy(cacheHashes, answered, cacheHashes, 0, count);
        System.arraycopy(replies, answered, replies, 0, count);
        Arrays.fill(replies, count, count + answered, null);
    }

    /** Drops all stores. Never throws: the committer would end, and leave all later stores without an answer. */
    void clear() {
        Arrays.fill(replies, 0, count, null);
        count = 0;
        used = 0;
        copied = 0;
        commitsWithoutGrowth = Math.max(0, commitsWithoutGrowth - 1);
        // Only a garbage collection frees a direct buffer. So one of the usual size stays, or those that it drops would
        // pile up.
        if (bytes.capacity() > Math.max(KEPT_BYTES, maxBytes)) {
            try {
                use(allocator.apply(FIRST_BYTES));
            } catch (final OutOfMemoryError e) {
                LOG.warn("a buffer of {} bytes is kept, for want of memory for a smaller one", bytes.capacity(), e);
            }
        }
    }

    private ByteBuffer place(final ByteBuffer view, final int store) {
        final int at = fields[store * FIELDS + PLACE_AT];
        return view.limit(at + fields[store * FIELDS + PLACE_LENGTH]).position(at);
    }

    private void reserve(final long size) {
        final long needed = used + size;
        if (needed > bytes.capacity()) {
            final long mostBytes = Math.min(needed <= maxBytes ? maxBytes : Long.MAX_VALUE, Integer.MAX_VALUE);
            final long larger = Math.max(needed, Math.min(2L * bytes.capacity(), mostBytes));
            use(allocator.apply(Math.toIntExact(larger)).put(0, bytes, 0, used));
        }
    }

    private void use(final ByteBuffer next) {
        bytes = next;
        places = next.duplicate();
        records = next.duplicate();
    }
}
