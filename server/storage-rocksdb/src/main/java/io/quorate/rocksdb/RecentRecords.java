package io.quorate.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the records that were written last. It spares the next store of such a key its search of the memtable.
 * Only the {@link Committer} writes the database, and only it uses this, so no read ever sees it.
 *
 * <p>Records lie in a ring, each behind two lengths and its place. An index by token says where. New ones overwrite the
 * oldest. Not thread-safe; allocates nothing.
 */
final class RecentRecords {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int CACHE_LINE_BYTES = 64;
    private static final int BYTES_PER_INDEX_WORD = 32;

    /** A bucket has two entries, each a token and a start. */
    private static final int WORDS_PER_BUCKET = 4;

    /** So that a few large values do not evict all others. */
    private static final int MIN_RECORDS = 256;

    private final byte[] ring;
    private final ByteBuffer view;

    /** Where each record starts, counted like {@link #end}. A token has at most one entry that is in use. */
    private final long[] index;

    @SuppressWarnings("unused") // keeps the compiler from dropping the loads
    private int prefetched;

    private final StoredRecord found = new StoredRecord();
    private final byte[] wanted;

    /** Counts all bytes that were ever added. It begins so high that a start of 0 is overwritten. */
    private long end;

    /** The size is a power of two, of at least 16 KiB. */
    RecentRecords(final int bytes) {
        ring = new byte[bytes];
        view = ByteBuffer.wrap(ring);
        index = new long[bytes / BYTES_PER_INDEX_WORD];
        wanted = new byte[bytes / MIN_RECORDS];
        end = 2L * bytes;
    }

    /** Returns null if it does not have the key. The result is valid until the next call. */
    @Nullable
    StoredRecord find(final long token, final ByteBuffer from, final int placeAt, final int placeLength) {
        final long start = startOf(token);
        final int at = offsetOf(start);
        if (end - start > ring.length || view.getInt(at) != placeLength) {
            return null;
        }
        from.get(placeAt, wanted, 0, placeLength);
        final int recordAt = at + HEADER_BYTES + placeLength;
        return Arrays.equals(ring, at + HEADER_BYTES, recordAt, wanted, 0, placeLength)
                ? found.pointTo(view, recordAt, view.getInt(at + Integer.BYTES))
                : null;
    }

    /** Must precede every write of a key, so that the cache is right whether or not that succeeds. */
    void evict(final long token) {
        final int entry = entryOf(token);
        if (index[entry] == token) {
            index[entry + 1] = 0;
        }
    }

    /** Adds a record that the database now has. Skips one that is large, or empty because its key was dropped. */
    void add(
            final long token,
            final ByteBuffer from,
            final int placeAt,
            final int placeLength,
            final int recordAt,
            final int recordLength) {
        final int length = HEADER_BYTES + placeLength + recordLength;
        if (recordLength == 0 || length > wanted.length) {
            return;
        }
        if (offsetOf(end) + length > ring.length) {
            end += ring.length - offsetOf(end);
        }
        final int at = offsetOf(end);
        view.putInt(at, placeLength).putInt(at + Integer.BYTES, recordLength);
        from.get(placeAt, ring, at + HEADER_BYTES, placeLength);
        from.get(recordAt, ring, at + HEADER_BYTES + placeLength, recordLength);
        final int entry = entryOf(token);
        index[entry] = token;
        index[entry + 1] = end;
        end += length;
    }

    /** Touches what {@link #find} will read. In a loop of its own, the cache misses of many tokens overlap. */
    void prefetch(final long token) {
        final long start = startOf(token);
        prefetched += ring[offsetOf(start)] + ring[offsetOf(start + CACHE_LINE_BYTES)];
    }

    private long startOf(final long token) {
        final int entry = entryOf(token);
        return index[entry] == token ? index[entry + 1] : 0;
    }

    /** The token's entry, or else the older one of its bucket. */
    private int entryOf(final long token) {
        final int first = (Long.hashCode(token) * WORDS_PER_BUCKET) & (index.length - 1);
        final int second = first + 2;
        if (index[first] == token) {
            return first;
        }
        return index[second] == token || index[second + 1] < index[first + 1] ? second : first;
    }

    private int offsetOf(final long position) {
        return (int) position & (ring.length - 1);
    }
}
