package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import io.quorate.node.RingPlace;
import io.quorate.node.internal.store.DueIndex;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.transport.ReplicaReply;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The records that were read or written last, and the keys that were found absent. It spares reads and stores their search in RocksDB.
 *
 * <p><b>Why a hit is right.</b> An entry always equals what RocksDB shows for its key, so a hit is the same as a read of RocksDB at that moment.
 * All that holds for such reads therefore holds for hits: they show only what is synced, and keep their order across keys.
 *
 * <ul>
 *   <li>The {@code Committer} is the only writer of the database. It calls {@link #beginWrite}, which removes the key's entry, before RocksDB can
 *       show a write. It calls {@link #endWrite}, which adds the new record, once the write has ended.
 *   <li>A read that misses gets a <em>stamp</em> before it asks RocksDB. {@link #fill} adds its result only if the stamp shows no write in flight,
 *       and no write has begun since.
 * </ul>
 *
 * <p>A key belongs to one {@link CacheSegment}, which grows on demand.
 *
 * <p><b>Threads.</b> Thread-safe, by a lock for each segment. <b>Allocation.</b> The pages by which it grows, and a few bytes for a large record.
 */
public final class RecordCache {
    /** What {@link #show} returns instead of a stamp. */
    public static final long HIT = -1;

    /** Of a key and its record together, so that a few large values do not evict all others. A larger record is kept without its value. */
    public static final int MAX_ENTRY_BYTES = 16 << 10;

    private static final int SEGMENTS = 32;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** Keys share stamps, so the write of one key also keeps a few others from being filled. */
    private static final int STAMPS_PER_SEGMENT = 2_048;

    /** The upper half of a stamp counts the writes that have begun, and the lower half those in flight. */
    private static final long ONE_BEGUN = 1L << Integer.SIZE;

    private final Segment[] segments = new Segment[SEGMENTS];

    public RecordCache(final long maxBytes) {
        this(maxBytes, bytes -> {});
    }

    RecordCache(final long maxBytes, final IntConsumer beforeAllocation) {
        final CachePages pages = new CachePages(maxBytes, SEGMENTS, beforeAllocation);
        final int pagesPerSegment = Math.toIntExact(maxBytes / SEGMENTS / CachePages.BYTES);
        Arrays.setAll(segments, number -> new Segment(new CacheSegment(pages, pagesPerSegment)));
    }

    /**
     * The two records of an atomic key have one token, and differ in the last byte of their names. Their hashes are close, so that they share lines
     * and pages of the processor's caches. A hash needs no more of the token than the {@link DueIndex} keeps, so clean-up can find both records.
     */
    public static long hashOf(final long token, final byte[] key, final int keyLength) {
        return hashOf(token, keyLength == 0 ? 0 : key[keyLength - 1]);
    }

    public static long hashOfPlace(final byte[] place) {
        return hashOf(RingPlace.tokenOf(place), place.length == Long.BYTES ? 0 : place[place.length - 1]);
    }

    public static long hashOf(final long token, final byte lastByteOfKey) {
        final long product = (token >>> DueIndex.LOST_BITS) * GOLDEN_RATIO;
        return Long.reverseBytes(product) ^ (Byte.toUnsignedLong(lastByteOfKey) << Byte.SIZE);
    }

    /** Sets the reply to what the key holds, and returns {@link #HIT}. If it does not have the key, it returns the stamp for {@link #fill}. */
    long show(final long hash, final byte[] key, final int keyLength, final NodeReply reply, final boolean wantValue) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            final StoredRecord found = segment.records.find(hash, key, keyLength);
            if (found == null || (wantValue && !found.isWhole())) {
                segment.missCount++;
                return segment.stamps[stampOf(hash)];
            }
            found.showIn(reply, wantValue);
            return HIT;
        }
    }

    /** Like {@link #show} for the only stored key with this hash. Returns a copy of that key; null if it is not cached, or there may be others. */
    byte @Nullable [] showOnly(
            final long hash, final NameFilter names, final NodeReply reply, final boolean wantValue) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            // Under this lock, the count includes the cached key: a name enters the filter before the cache, and leaves
            // it after.
            final byte[] key = names.mostNamesWith(hash) == 1 ? segment.records.copyOfKey(hash) : null;
            final StoredRecord found = key == null ? null : segment.records.find(hash, key, key.length);
            if (found == null || found.state() == ReplicaReply.ABSENT || (wantValue && !found.isWhole())) {
                return null;
            }
            found.showIn(reply, wantValue);
            return key;
        }
    }

    /** Like {@link #show}, but it only tells whether it has the key. */
    long check(final long hash, final byte[] key, final int keyLength, final boolean wantValue) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            final StoredRecord found = segment.records.find(hash, key, keyLength);
            return found == null || (wantValue && !found.isWhole()) ? segment.stamps[stampOf(hash)] : HIT;
        }
    }

    /** Whether a stamp shows a write in flight, of its key or of another one. No fill succeeds with it. */
    static boolean isAmidWrite(final long stamp) {
        return (int) stamp != 0;
    }

    /**
     * Adds what RocksDB has shown for a key after {@link #show} returned the stamp.
     *
     * @param wantValue false for the read of a version, which even a full cache takes at once: the committer usually needs that record next
     */
    void fill(
            final long hash,
            final long stamp,
            final byte[] key,
            final int keyLength,
            final StoredRecord record,
            final boolean wantValue) {
        final StoredRecord entry = entryOf(keyLength, record);
        if (isAmidWrite(stamp) || entry == null) {
            return;
        }
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            if (segment.stamps[stampOf(hash)] == stamp && (!wantValue || segment.records.admits(hash))) {
                segment.records.add(hash, key, keyLength, entry);
            }
        }
    }

    /**
     * Copies the record of a key, since other threads may overwrite its entry at any time.
     *
     * @param to has room for {@link #MAX_ENTRY_BYTES}
     * @return its length, which is 0 for an absent key; -1 if the cache does not have the key
     */
    public int copy(final long hash, final byte[] key, final int keyLength, final byte[] to) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            final StoredRecord found = segment.records.find(hash, key, keyLength);
            if (found == null) {
                return -1;
            }
            found.copyTo(to, 0);
            return found.length();
        }
    }

    /** {@link #endWrite} or {@link #endWriteWithoutRecord} must follow, whatever happens. */
    public void beginWrite(final long hash) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            segment.stamps[stampOf(hash)] += ONE_BEGUN + 1;
            segment.records.evict(hash);
        }
    }

    /** RocksDB shows this record now. */
    public void endWrite(final long hash, final byte[] key, final int keyLength, final StoredRecord record) {
        final StoredRecord entry = entryOf(keyLength, record);
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            segment.stamps[stampOf(hash)]--;
            if (entry != null) {
                segment.records.add(hash, key, keyLength, entry);
            }
        }
    }

    public void endWriteWithoutRecord(final long hash) {
        final Segment segment = segmentOf(hash);
        synchronized (segment) {
            segment.stamps[stampOf(hash)]--;
        }
    }

    /**
     * Touches the index of a key. In a loop of its own, the processor's cache misses of many keys overlap. It needs no lock, since the result means
     * nothing. The caller stores it all the same, or the compiler would drop the loads.
     */
    public int prefetchIndex(final long hash) {
        return segmentOf(hash).records.prefetchIndex(hash);
    }

    /** The same for its record, in a second loop. */
    public int prefetchRecord(final long hash) {
        return segmentOf(hash).records.prefetchRecord(hash);
    }

    /** The share of its limit that it has taken. At 1, every segment overwrites records. */
    public double fillLevel() {
        double sum = 0;
        for (final Segment segment : segments) {
            synchronized (segment) {
                sum += segment.records.fill();
            }
        }
        return sum / SEGMENTS;
    }

    /** How often {@link #show} did not have the key. */
    public long missCount() {
        long sum = 0;
        for (final Segment segment : segments) {
            synchronized (segment) {
                sum += segment.missCount;
            }
        }
        return sum;
    }

    /** Null if not even its version can be kept. A cache must not fail a read or a commit for lack of memory. */
    private static @Nullable StoredRecord entryOf(final int keyLength, final StoredRecord record) {
        try {
            final StoredRecord entry = fits(keyLength, record) || !record.isThere() ? record : record.withoutValue();
            return fits(keyLength, entry) ? entry : null;
        } catch (final OutOfMemoryError e) {
            return null;
        }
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

    /** What one lock guards. */
    private static final class Segment {
        private final CacheSegment records;
        private final long[] stamps = new long[STAMPS_PER_SEGMENT];
        private long missCount;

        Segment(final CacheSegment records) {
            this.records = records;
        }
    }
}
