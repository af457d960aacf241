package io.quorate.rocksdb.internal.read;

import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.rocksdb.internal.read.CachePages.IndexPage;
import io.quorate.rocksdb.internal.read.CachePages.RingPage;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A part of a {@link RecordCache}: a ring of records, and a hash index of them. Both take pages as they grow, until together they have their
 * share. From then on the segment is <em>full</em>, and new records overwrite the oldest.
 *
 * <p>A <em>start</em> is a record's position among all bytes that were ever added. The ring grows only before it first wraps, so growth moves no
 * record. The index doubles in place. A hash has at most one entry, which may hold a start whose record is overwritten, or a negated start.
 *
 * <p><b>Threads.</b> The caller holds the segment's lock, except to prefetch. <b>Allocation.</b> Only its pages.
 */
final class CacheSegment {
    /** A record lies behind its key, and three lengths: of the key, of the record, and of the whole place. */
    private static final int HEADER_BYTES = 3 * Short.BYTES;

    private static final int RECORD_LENGTH_AT = Short.BYTES;
    private static final int PLACE_LENGTH_AT = 2 * Short.BYTES;

    /**
     * An entry has a hash and a start, and is empty while its start is 0. With fewer entries in a bucket, or more of them in use, many keys would
     * push each other out although the ring has room.
     */
    private static final int WAYS = 8;

    /** A bucket has all its hashes, and then their starts. */
    private static final int BUCKET_LONGS = 2 * WAYS;

    private static final int BUCKETS_PER_PAGE = CachePages.LONGS / BUCKET_LONGS;
    private static final int USED_ENTRIES_PER_PAGE = BUCKETS_PER_PAGE * WAYS * 3 / 8;
    private static final int NONE = -1;
    private static final int CACHE_LINE_BYTES = 64;

    /** The processor fetches the rest of a longer record by itself. */
    private static final int PREFETCHED_BYTES = 5 * CACHE_LINE_BYTES;

    private static final int IN_PAGE = CachePages.BYTES - 1;

    /** The lower bits of a hash choose the segment. */
    private static final int BUCKET_SHIFT = Byte.SIZE;

    private static final int INDEX_PAGE_SHIFT = BUCKET_SHIFT + Integer.numberOfTrailingZeros(BUCKETS_PER_PAGE);

    /** The index keeps this share of the ring even beside large records, since small ones may follow. */
    private static final int RING_PAGES_PER_INDEX_PAGE = 16;

    /** The start of a key that was read, but has no record. */
    private static final long SEEN = -1;

    /** Where no entry is free to remember a key, one of so many is taken at its first read. */
    private static final int READS_PER_CHANCE = 8;

    private final CachePages pages;
    private final int maxPages;
    private final RingPage[] ring;
    private final IndexPage[] index;
    private final StoredRecord found = new StoredRecord();

    private int ringPages = 1;
    private int indexPages = 1;
    private int entryCount;
    private int turnedAway;
    private int firstSpareWay;
    private boolean isFull;

    /** No record starts below one page. */
    private long end = CachePages.BYTES;

    CacheSegment(final CachePages pages, final int maxPages) {
        this.pages = pages;
        this.maxPages = maxPages;
        this.ring = new RingPage[maxPages];
        this.index = new IndexPage[maxPages];
        ring[0] = required(pages.tryTakeForRing());
        index[0] = required(pages.tryTakeForIndex());
    }

    private static <P> P required(final @Nullable P page) {
        if (page == null) {
            throw new OutOfMemoryError("no heap for the record cache");
        }
        return page;
    }

    /** The share of its pages that it has taken; 1 once it is full. */
    double fill() {
        return isFull ? 1 : (double) (ringPages + indexPages) / (maxPages + 1);
    }

    /** The result is valid while the lock is held. */
    @Nullable
    StoredRecord find(final long hash, final byte[] key, final int keyLength) {
        final long start = startOf(indexPageOf(hash), hash);
        if (!isIntact(start)) {
            return null;
        }
        final RingPage page = ringPageOf(start);
        final int at = offsetOf(page, start);
        final int recordAt = at + HEADER_BYTES + keyLength;
        return page.slab().getChar(at) == keyLength
                        && Arrays.equals(page.bytes(), at + HEADER_BYTES, recordAt, key, 0, keyLength)
                ? found.pointTo(page.slab(), recordAt, page.slab().getChar(at + RECORD_LENGTH_AT))
                : null;
    }

    /** Null if the hash has no record. */
    byte @Nullable [] copyOfKey(final long hash) {
        final long start = startOf(indexPageOf(hash), hash);
        if (!isIntact(start)) {
            return null;
        }
        final RingPage page = ringPageOf(start);
        final int at = offsetOf(page, start);
        return Arrays.copyOfRange(
                page.bytes(), at + HEADER_BYTES, at + HEADER_BYTES + page.slab().getChar(at));
    }

    /** The entry remembers its place, so that a key which is often written does not push the others out. */
    void evict(final long hash) {
        final IndexPage page = indexPageOf(hash);
        final int entry = entryOf(page, hash);
        if (entry != NONE) {
            setEntry(page, entry, hash, -Math.abs(startAt(page, entry)));
        }
    }

    /** Whether a read may add its record. A full segment only remembers a key at first, so keys that are read once push no others out. */
    boolean admits(final long hash) {
        if (!isFull) {
            return true;
        }
        final IndexPage page = indexPageOf(hash);
        if (entryOf(page, hash) != NONE) {
            return true;
        }
        final int entry = spareEntryOf(page, hash);
        if (isIntact(startAt(page, entry))) {
            return ++turnedAway % READS_PER_CHANCE == 0;
        }
        setEntry(page, entry, hash, SEEN);
        return false;
    }

    void add(final long hash, final byte[] key, final int keyLength, final StoredRecord record) {
        final int length = HEADER_BYTES + keyLength + record.length();
        final IndexPage indexPage = indexPageOf(hash);
        final int own = entryOf(indexPage, hash);
        final long last = own == NONE ? 0 : Math.abs(startAt(indexPage, own));
        final long start;
        if (isIntact(last) && length <= placeLengthOf(last)) {
            start = last;
            setEntry(indexPage, own, hash, start);
        } else {
            start = place(hash, length);
        }

        final RingPage page = ringPageOf(start);
        final int at = offsetOf(page, start);
        page.slab().putChar(at, (char) keyLength).putChar(at + RECORD_LENGTH_AT, (char) record.length());
        System.arraycopy(key, 0, page.bytes(), at + HEADER_BYTES, keyLength);
        record.copyTo(page.bytes(), at + HEADER_BYTES + keyLength);
    }

    /** Gives a hash a new place, and returns its start. */
    private long place(final long hash, final int length) {
        growIndex();
        final long start = append(length);
        final IndexPage page = indexPageOf(hash);
        final int own = entryOf(page, hash);
        final int entry = own != NONE ? own : spareEntryOf(page, hash);
        entryCount += startAt(page, entry) == 0 ? 1 : 0;
        setEntry(page, entry, hash, start);
        return start;
    }

    /** Without the lock, it may not see a new page yet. A bucket may lie in three cache lines. */
    int prefetchIndex(final long hash) {
        final IndexPage page = indexPageOf(hash);
        if (page == null) {
            return 0;
        }
        final int first = bucketOf(page, hash);
        return (int) (page.slab()[first] + page.slab()[first + WAYS] + page.slab()[first + BUCKET_LONGS - 1]);
    }

    int prefetchRecord(final long hash) {
        final IndexPage indexPage = indexPageOf(hash);
        final long start = indexPage == null ? 0 : startOf(indexPage, hash);
        final RingPage page = start < CachePages.BYTES ? null : ringPageOf(start);
        int sum = 0;
        for (int at = 0; page != null && at < PREFETCHED_BYTES; at += CACHE_LINE_BYTES) {
            sum += page.bytes()[offsetOf(page, start + at)];
        }
        return sum;
    }

    // ---- the ring

    /** Returns the start of a new place, which lies within one page. */
    private long append(final int length) {
        final int left = CachePages.BYTES - ((int) end & IN_PAGE);
        final long start = length > left ? end + left : end;
        if (!isFull
                && start >>> CachePages.SHIFT > ringPages
                && tryTake(ring, ringPages, 1, CachePages::tryTakeForRing)) {
            ringPages++;
        }
        end = start + length;
        final RingPage page = ringPageOf(start);
        page.slab().putChar(offsetOf(page, start) + PLACE_LENGTH_AT, (char) length);
        return start;
    }

    private boolean isIntact(final long start) {
        return start >= CachePages.BYTES && end - start <= (long) ringPages << CachePages.SHIFT;
    }

    private int placeLengthOf(final long start) {
        final RingPage page = ringPageOf(start);
        return page.slab().getChar(offsetOf(page, start) + PLACE_LENGTH_AT);
    }

    private RingPage ringPageOf(final long start) {
        return ring[(int) (((start >>> CachePages.SHIFT) - 1) % ringPages)];
    }

    private static int offsetOf(final RingPage page, final long start) {
        return page.at() + ((int) start & IN_PAGE);
    }

    /** Puts new pages into a table. If they are not to be had, the segment is full for good: a ring that has wrapped must not grow. */
    private <P> boolean tryTake(
            final P[] table, final int from, final int count, final Function<CachePages, @Nullable P> take) {
        isFull |= !hasRoomFor(count);
        for (int i = from; i < from + count && !isFull; i++) {
            final P page = take.apply(pages);
            isFull = page == null;
            if (page != null) {
                table[i] = page;
            }
        }
        return !isFull;
    }

    private boolean hasRoomFor(final int count) {
        return ringPages + indexPages + count <= maxPages;
    }

    // ---- the index

    private void growIndex() {
        final boolean isSmall =
                entryCount > indexPages * USED_ENTRIES_PER_PAGE || ringPages > indexPages * RING_PAGES_PER_INDEX_PAGE;
        if (isSmall
                && !isFull
                && hasRoomFor(indexPages)
                && tryTake(index, indexPages, indexPages, CachePages::tryTakeForIndex)) {
            for (int number = 0; number < indexPages; number++) {
                split(index[number], index[number + indexPages]);
            }
            indexPages *= 2;
        }
    }

    /** Moves the entries whose next bit of the hash is set to the same offset in a new page. */
    private void split(final IndexPage from, final IndexPage to) {
        for (int bucket = 0; bucket < CachePages.LONGS; bucket += BUCKET_LONGS) {
            for (int offset = bucket; offset < bucket + WAYS; offset++) {
                final int entry = from.at() + offset;
                final long hash = from.slab()[entry];
                if ((hash >>> INDEX_PAGE_SHIFT & indexPages) != 0) {
                    setEntry(to, to.at() + offset, hash, startAt(from, entry));
                    setEntry(from, entry, 0, 0);
                }
            }
        }
    }

    private IndexPage indexPageOf(final long hash) {
        return index[(int) (hash >>> INDEX_PAGE_SHIFT) & (indexPages - 1)];
    }

    private static long startOf(final IndexPage page, final long hash) {
        final int entry = entryOf(page, hash);
        return entry == NONE ? 0 : startAt(page, entry);
    }

    private static int entryOf(final IndexPage page, final long hash) {
        final int first = bucketOf(page, hash);
        for (int entry = first; entry < first + WAYS; entry++) {
            // An empty entry is all zeros, and must not pass for that of the hash 0.
            if (page.slab()[entry] == hash && startAt(page, entry) != 0) {
                return entry;
            }
        }
        return NONE;
    }

    /** The entry of least worth in the bucket of a hash. Equal ones take turns, or two keys could keep replacing each other. */
    private int spareEntryOf(final IndexPage page, final long hash) {
        final int first = bucketOf(page, hash);
        firstSpareWay = isFull ? (firstSpareWay + 1) % WAYS : 0;
        int spare = first;
        long leastWorth = Long.MAX_VALUE;
        for (int way = 0; way < WAYS; way++) {
            final int entry = first + (firstSpareWay + way) % WAYS;
            final long worth = worthOf(startAt(page, entry));
            if (worth < leastWorth) {
                leastWorth = worth;
                spare = entry;
            }
        }
        return spare;
    }

    /** In rising order: empty, without a record, seen, and then the records from the oldest on. */
    private long worthOf(final long start) {
        if (start == 0 || isIntact(start)) {
            return start;
        }
        return start == SEEN ? 2 : 1;
    }

    private static int bucketOf(final IndexPage page, final long hash) {
        return page.at() + ((int) (hash >>> BUCKET_SHIFT) & (BUCKETS_PER_PAGE - 1)) * BUCKET_LONGS;
    }

    private static long startAt(final IndexPage page, final int entry) {
        return page.slab()[entry + WAYS];
    }

    private static void setEntry(final IndexPage page, final int entry, final long hash, final long start) {
        page.slab()[entry] = hash;
        page.slab()[entry + WAYS] = start;
    }
}
