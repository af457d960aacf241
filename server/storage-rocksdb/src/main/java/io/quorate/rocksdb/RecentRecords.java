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
    private static final int BYTES_PER_INDEX_ENTRY = 32;

    /** So that a few large values do not evict all others. */
    private static final int LEAST_RECORDS = 256;

    private final byte[] ring;
    private final ByteBuffer view;

    /** Where each record starts, counted like {@link #end}. */
    private final long[] starts;

    private final StoredRecord found = new StoredRecord();
    private final byte[] wanted;

    /** Counts all bytes that were ever added. It begins so high that a start of 0 is overwritten. */
    private long end;

    /** The size is a power of two, of at least 16 KiB. */
    RecentRecords(final int bytes) {
        ring = new byte[bytes];
        view = ByteBuffer.wrap(ring);
        starts = new long[bytes / BYTES_PER_INDEX_ENTRY];
        wanted = new byte[bytes / LEAST_RECORDS];
        end = 2L * bytes;
    }

    /** Returns null if it does not have the key. The result is valid until the next call. */
    @Nullable
    StoredRecord find(final long token, final ByteBuffer from, final int placeAt, final int placeLength) {
        final long start = starts[indexOf(token)];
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
        starts[indexOf(token)] = 0;
    }

    /** Adds a record that the database now has. Skips one that is large, or empty because its key was forgotten. */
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
        starts[indexOf(token)] = end;
        end += length;
    }

    private int indexOf(final long token) {
        return Long.hashCode(token) & (starts.length - 1);
    }

    private int offsetOf(final long position) {
        return (int) position & (ring.length - 1);
    }
}
