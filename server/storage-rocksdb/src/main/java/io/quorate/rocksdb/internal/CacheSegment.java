package io.quorate.rocksdb.internal;

import io.quorate.rocksdb.internal.CachePages.Page;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A part of a {@link RecordCache}: a ring of records, and a hash index of them. Both take pages as they grow, until together they have their
 * share. From then on the segment is <em>full</em>, and new records overwrite the oldest.
 *
 * <p>A <em>start</em> is a record's position among all bytes that were ever added. The ring grows only before it first wraps, so growth moves no
 * record. The index doubles in place. A hash has at most one entry, which may hold a start whose record is overwritten, or a negated start.
 *
 * <p><b>Threads.</b> The caller holds the segment's lock, except for {@link #prefetch}. <b>Allocation.</b> Only its pages.
 */
final class CacheSegment {
    /** A record lies behind its key, and three lengths: of the key, of the record, and of the whole place. */
    private static final int HEADER_BYTES = 3 * Short.BYTES;

    private static final int RECORD_LENGTH_AT = Short.BYTES;
    private static final int PLACE_LENGTH_AT = 2 * Short.BYTES;

    /** An entry has a hash and a start. It is empty while its start is 0. */
    private static final int ENTRY_BYTES = 2 * Long.BYTES;

    /** With fewer entries in a bucket, or more of them in use, many keys would push each other out although the ring has room. */
    private static final int BUCKET_BYTES = 8 * ENTRY_BYTES;

    private static final int USED_ENTRIES_PER_PAGE = CachePages.BYTES / ENTRY_BYTES * 3 / 8;
    private static final int NONE = -1;
    private static final int CACHE_LINE_BYTES = 64;
    private static final int IN_PAGE = CachePages.BYTES - 1;

    /** The lower bits of a hash choose the segment. */
    private static final int BUCKET_SHIFT = Byte.SIZE;

    private static final int INDEX_PAGE_SHIFT =
            BUCKET_SHIFT + Integer.numberOfTrailingZeros(CachePages.BYTES / BUCKET_BYTES);

    /** The index keeps this share of the ring even beside large records, since small ones may follow. */
    private static final int RING_PAGES_PER_INDEX_PAGE = 16;

    /** The start of a key that was read, but has no record. */
    private static final long SEEN = -1;

    /** Where no entry is free to remember a key, one of so many is taken at its first read. */
    private static final int READS_PER_CHANCE = 8;

    private final CachePages pages;
    private final int maxPages;
    private final Page[] ring;
    private final Page[] index;
    private final StoredRecord found = new StoredRecord();

    private int ringPages = 1;
    private int indexPages = 1;
    private int entryCount;
    private int turnedAway;
    private int firstSpareAt;
    private boolean isFull;

    /** No record starts below one page. */
    private long end = CachePages.BYTES;

    CacheSegment(final CachePages pages, final int maxPages) {
        this.pages = pages;
        this.maxPages = maxPages;
        this.ring = new Page[maxPages];
        this.index = new Page[maxPages];
        ring[0] = take(pages);
        index[0] = take(pages);
    }

    private static Page take(final CachePages pages) {
        final Page page = pages.tryTake();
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
        final Page page = ringPageOf(start);
        final int at = offsetOf(page, start);
        final int recordAt = at + HEADER_BYTES + keyLength;
        return page.slab().getChar(at) == keyLength
                        && Arrays.equals(page.bytes(), at + HEADER_BYTES, recordAt, key, 0, keyLength)
                ? found.pointTo(page.slab(), recordAt, page.slab().getChar(at + RECORD_LENGTH_AT))
                : null;
    }

    /** The entry remembers its place, so that a key which is often written does not push the others out. */
    void evict(final long hash) {
        final Page page = indexPageOf(hash);
        final int entry = entryOf(page, hash);
        if (entry != NONE) {
            page.slab().putLong(entry + Long.BYTES, -Math.abs(startAt(page, entry)));
        }
    }

    /** Whether a read may add its record. A full segment only remembers a key at first, so keys that are read once push no others out. */
    boolean admits(final long hash) {
        if (!isFull) {
            return true;
        }
        final Page page = indexPageOf(hash);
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
        growIndex();
        final int length = HEADER_BYTES + keyLength + record.length();
        final Page indexPage = indexPageOf(hash);
        final long last = Math.abs(startOf(indexPage, hash));
        final long start = isIntact(last) && length <= placeLengthOf(last) ? last : append(length);
        final int own = entryOf(indexPage, hash);
        final int entry = own != NONE ? own : spareEntryOf(indexPage, hash);
        entryCount += startAt(indexPage, entry) == 0 ? 1 : 0;
        setEntry(indexPage, entry, hash, start);

        final Page page = ringPageOf(start);
        final int at = offsetOf(page, start);
        page.slab().putChar(at, (char) keyLength).putChar(at + RECORD_LENGTH_AT, (char) record.length());
        System.arraycopy(key, 0, page.bytes(), at + HEADER_BYTES, keyLength);
        record.copyTo(page.bytes(), at + HEADER_BYTES + keyLength);
    }

    /** Loads the first bytes of a record, and returns a sum that means nothing. Without the lock, it may not see a new page yet. */
    int prefetch(final long hash) {
        final Page indexPage = indexPageOf(hash);
        final long start = indexPage == null ? 0 : startOf(indexPage, hash);
        final Page page = start < CachePages.BYTES ? null : ringPageOf(start);
        return page == null
                ? 0
                : page.bytes()[offsetOf(page, start)] + page.bytes()[offsetOf(page, start + CACHE_LINE_BYTES)];
    }

    // ---- the ring

    /** Returns the start of a new place, which lies within one page. */
    private long append(final int length) {
        final int left = CachePages.BYTES - ((int) end & IN_PAGE);
        final long start = length > left ? end + left : end;
        if (!isFull && start >>> CachePages.SHIFT > ringPages && tryTake(ring, ringPages, 1)) {
            ringPages++;
        }
        end = start + length;
        final Page page = ringPageOf(start);
        page.slab().putChar(offsetOf(page, start) + PLACE_LENGTH_AT, (char) length);
        return start;
    }

    private boolean isIntact(final long start) {
        return start >= CachePages.BYTES && end - start <= (long) ringPages << CachePages.SHIFT;
    }

    private int placeLengthOf(final long start) {
        final Page page = ringPageOf(start);
        return page.slab().getChar(offsetOf(page, start) + PLACE_LENGTH_AT);
    }

    private Page ringPageOf(final long start) {
        return ring[(int) (((start >>> CachePages.SHIFT) - 1) % ringPages)];
    }

    private static int offsetOf(final Page page, final long start) {
        return page.at() + ((int) start & IN_PAGE);
    }

    /** Puts new pages into a table. If they are not to be had, the segment is full for good: a ring that has wrapped must not grow. */
    private boolean tryTake(final Page[] table, final int from, final int count) {
        isFull |= !hasRoomFor(count);
        for (int i = from; i < from + count && !isFull; i++) {
            table[i] = pages.tryTake();
            isFull = table[i] == null;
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
        if (isSmall && !isFull && hasRoomFor(indexPages) && tryTake(index, indexPages, indexPages)) {
            for (int number = 0; number < indexPages; number++) {
                split(index[number], index[number + indexPages]);
            }
            indexPages *= 2;
        }
    }

    /** Moves the entries whose next bit of the hash is set to the same offset in a new page. */
    private void split(final Page from, final Page to) {
        for (int offset = 0; offset < CachePages.BYTES; offset += ENTRY_BYTES) {
            final int entry = from.at() + offset;
            final long hash = from.slab().getLong(entry);
            if ((hash >>> INDEX_PAGE_SHIFT & indexPages) != 0) {
                setEntry(to, to.at() + offset, hash, startAt(from, entry));
                setEntry(from, entry, 0, 0);
            }
        }
    }

    private Page indexPageOf(final long hash) {
        return index[(int) (hash >>> INDEX_PAGE_SHIFT) & (indexPages - 1)];
    }

    private static long startOf(final Page page, final long hash) {
        final int entry = entryOf(page, hash);
        return entry == NONE ? 0 : startAt(page, entry);
    }

    private static int entryOf(final Page page, final long hash) {
        final int first = bucketOf(page, hash);
        for (int entry = first; entry < first + BUCKET_BYTES; entry += ENTRY_BYTES) {
            // An empty entry is all zeros, and must not pass for that of the hash 0.
            if (page.slab().getLong(entry) == hash && startAt(page, entry) != 0) {
                return entry;
            }
        }
        return NONE;
    }

    /** The entry of least worth in the bucket of a hash. Equal ones take turns, or two keys could keep replacing each other. */
    private int spareEntryOf(final Page page, final long hash) {
        final int first = bucketOf(page, hash);
        firstSpareAt = isFull ? (firstSpareAt + ENTRY_BYTES) % BUCKET_BYTES : 0;
        int spare = first;
        long leastWorth = Long.MAX_VALUE;
        for (int offset = 0; offset < BUCKET_BYTES; offset += ENTRY_BYTES) {
            final int entry = first + (firstSpareAt + offset) % BUCKET_BYTES;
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

    private static int bucketOf(final Page page, final long hash) {
        return page.at() + (((int) (hash >>> BUCKET_SHIFT) * BUCKET_BYTES) & IN_PAGE);
    }

    private static long startAt(final Page page, final int entry) {
        return page.slab().getLong(entry + Long.BYTES);
    }

    private static void setEntry(final Page page, final int entry, final long hash, final long start) {
        final ByteBuffer slab = page.slab();
        slab.putLong(entry, hash).putLong(entry + Long.BYTES, start);
    }
}
