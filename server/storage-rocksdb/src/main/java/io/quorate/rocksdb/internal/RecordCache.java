package io.quorate.rocksdb.internal;

import io.quorate.node.NodeReply;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The records that were read or written last, and the keys that were found absent. It spares reads and stores their search in RocksDB.
 *
 * <p><b>Why a hit is right.</b> An entry always equals what RocksDB shows for its key, so a hit is the same as a read of RocksDB at that moment.
 * All that holds for such reads therefore holds for hits: they show only what is synced, and keep their order across keys.
 *
 * <ul>
 *   <li>The {@link Committer} is the only writer of the database. It calls {@link #beginWrite}, which removes the key's entry, before RocksDB can
 *       show a write. It calls {@link #endWrite}, which adds the new record, once the write has ended.
 *   <li>A read that misses gets a <em>stamp</em> before it asks RocksDB. {@link #fill} adds its result only if the stamp shows no write in flight,
 *       and no write has begun since.
 * </ul>
 *
 * <p>A key belongs to one segment. Its records lie in a ring, each behind two lengths and its key, and new ones overwrite the oldest. A record
 * that is no longer than its key's last one takes that place instead, so that keys which are often written do not push the others out.
 *
 * <p><b>Threads.</b> Thread-safe, by a lock for each segment. <b>Allocation.</b> None.
 */
final class RecordCache {
    /** What {@link #show} returns instead of a stamp. */
    static final long HIT = -1;

    /** Of a key and its record together, so that a few large values do not evict all others. */
    static final int MAX_ENTRY_BYTES = 16 << 10;

    private static final int SEGMENTS = 32;
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int CACHE_LINE_BYTES = 64;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** A bucket has two entries, each a hash and a start. */
    private static final int WORDS_PER_BUCKET = 4;

    /** Keys share stamps, so the write of one key also keeps a few others from being filled. */
    private static final int STAMPS_PER_SEGMENT = 256;

    /** The upper half of a stamp counts the writes that have begun, and the lower half those in flight. */
    private static final long ONE_BEGUN = 1L << Integer.SIZE;

    // One array each for all segments, since the garbage collector does not copy large arrays.
    private final byte[] rings;
    private final ByteBuffer view;
    private final long[] index;

    private final int ringBytes;
    private final int indexWords;
    private final Segment[] segments = new Segment[SEGMENTS];

    @SuppressWarnings("unused") // keeps the compiler from dropping the loads
    private int prefetched;

    RecordCache(final CacheSize size) {
        rings = new byte[size.ringBytes()];
        view = ByteBuffer.wrap(rings);
        index = new long[size.indexWords()];
        ringBytes = rings.length / SEGMENTS;
        indexWords = index.length / SEGMENTS;
        Arrays.setAll(segments, Segment::new);
    }

    /** The two records of an atomic key have one token, and differ in the last byte of their names. */
    static long hashOf(final long token, final byte[] key, final int keyLength) {
        final byte lastByteOfKey = keyLength == 0 ? 0 : key[keyLength - 1];
        final long product = (token ^ (token >>> Integer.SIZE) ^ Byte.toUnsignedLong(lastByteOfKey)) * GOLDEN_RATIO;
        return Long.reverseBytes(product);
    }

    /** Sets the reply to what the key holds, and returns {@link #HIT}. If it does not have the key, it returns the stamp for {@link #fill}. */
    long show(final long hash, final byte[] key, final int keyLength, final NodeReply reply, final boolean wantValue) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            final StoredRecord found = segment.find(hash, key, keyLength);
            if (found == null) {
                return segment.stamps[stampOf(hash)];
            }
            found.showIn(reply, wantValue);
            return HIT;
        }
    }

    /** Adds what RocksDB has shown for a key after {@link #show} returned the stamp. */
    void fill(final long hash, final long stamp, final byte[] key, final int keyLength, final StoredRecord record) {
        if ((int) stamp != 0 || !fits(keyLength, record)) {
            return;
        }
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            if (segment.stamps[stampOf(hash)] == stamp) {
                segment.add(hash, key, keyLength, record);
            }
        }
    }

    /**
     * Copies the record of a key, since other threads may overwrite its entry at any time.
     *
     * @param to has room for {@link #MAX_ENTRY_BYTES}
     * @return its length, which is 0 for an absent key; -1 if the cache does not have the key
     */
    int copy(final long hash, final byte[] key, final int keyLength, final byte[] to) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            final StoredRecord found = segment.find(hash, key, keyLength);
            if (found == null) {
                return -1;
            }
            found.copyTo(to, 0);
            return found.length();
        }
    }

    /** {@link #endWrite} or {@link #endWriteWithoutRecord} must follow, whatever happens. */
    void beginWrite(final long hash) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            segment.stamps[stampOf(hash)] += ONE_BEGUN + 1;
            segment.evict(hash);
        }
    }

    /** RocksDB shows this record now. */
    void endWrite(final long hash, final byte[] key, final int keyLength, final StoredRecord record) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            segment.stamps[stampOf(hash)]--;
            if (fits(keyLength, record)) {
                segment.add(hash, key, keyLength, record);
            }
        }
    }

    void endWriteWithoutRecord(final long hash) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            segment.stamps[stampOf(hash)]--;
        }
    }

    /** Touches what {@link #copy} will read. In a loop of its own, the cache misses of many keys overlap. It needs no lock: nothing uses the result. */
    void prefetch(final long hash) {
        final Segment segment = segmentOf(hash);
        final long start = segment.startOf(hash);
        prefetched += rings[segment.offsetOf(start)] + rings[segment.offsetOf(start + CACHE_LINE_BYTES)];
    }

    private static boolean fits(final int keyLength, final StoredRecord record) {
        return (long) keyLength + record.length() <= MAX_ENTRY_BYTES;
    }

    private Segment segmentOf(final long hash) {
        return segments[(int) hash & (SEGMENTS - 1)];
    }

    private static int stampOf(final long hash) {
        return (int) (hash >>> Byte.SIZE) & (STAMPS_PER_SEGMENT - 1);
    }

    /** A part of the rings and of the index. The caller holds its lock. */
    private final class Segment {
        private final int ringAt;
        private final int indexAt;
        private final long[] stamps = new long[STAMPS_PER_SEGMENT];
        private final StoredRecord found = new StoredRecord();

        /** Counts all bytes that were ever added, as do the starts in the index. It begins so high that a start of 0 is overwritten. */
        private long end = 2L * ringBytes;

        Segment(final int number) {
            ringAt = number * ringBytes;
            indexAt = number * indexWords;
        }

        @Nullable
        StoredRecord find(final long hash, final byte[] key, final int keyLength) {
            final long start = startOf(hash);
            final int at = offsetOf(start);
            if (!isIntact(start) || view.getInt(at) != keyLength) {
                return null;
            }
            final int recordAt = at + HEADER_BYTES + keyLength;
            return Arrays.equals(rings, at + HEADER_BYTES, recordAt, key, 0, keyLength)
                    ? found.pointTo(view, recordAt, view.getInt(at + Integer.BYTES))
                    : null;
        }

        /** A negative start is no entry, but remembers its place. */
        void evict(final long hash) {
            final int entry = entryOf(hash);
            if (index[entry] == hash) {
                index[entry + 1] = -Math.abs(index[entry + 1]);
            }
        }

        void add(final long hash, final byte[] key, final int keyLength, final StoredRecord record) {
            final int length = HEADER_BYTES + keyLength + record.length();
            final int entry = entryOf(hash);
            final long last = index[entry] == hash ? Math.abs(index[entry + 1]) : 0;
            final long start = isIntact(last) && length <= lengthAt(offsetOf(last)) ? last : append(length);
            index[entry] = hash;
            index[entry + 1] = start;
            final int at = offsetOf(start);
            view.putInt(at, keyLength).putInt(at + Integer.BYTES, record.length());
            System.arraycopy(key, 0, rings, at + HEADER_BYTES, keyLength);
            record.copyTo(rings, at + HEADER_BYTES + keyLength);
        }

        /** Returns the start of so many bytes, which do not reach over the ring's end. */
        private long append(final int length) {
            final int left = ringAt + ringBytes - offsetOf(end);
            final long start = length > left ? end + left : end;
            end = start + length;
            return start;
        }

        private boolean isIntact(final long start) {
            return end - start <= ringBytes;
        }

        private int lengthAt(final int at) {
            return HEADER_BYTES + view.getInt(at) + view.getInt(at + Integer.BYTES);
        }

        long startOf(final long hash) {
            final int entry = entryOf(hash);
            return index[entry] == hash ? index[entry + 1] : 0;
        }

        /** The entry of the hash, or else the older one of its bucket. So a hash has at most one entry that is in use. */
        private int entryOf(final long hash) {
            final int first = indexAt + (((int) (hash >>> Byte.SIZE) * WORDS_PER_BUCKET) & (indexWords - 1));
            final int second = first + 2;
            if (index[first] == hash) {
                return first;
            }
            return index[second] == hash || index[second + 1] < index[first + 1] ? second : first;
        }

        int offsetOf(final long position) {
            return ringAt + ((int) position & (ringBytes - 1));
        }
    }
}
