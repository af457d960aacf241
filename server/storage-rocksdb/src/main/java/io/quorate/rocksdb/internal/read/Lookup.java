package io.quorate.rocksdb.internal.read;

import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoredRecord;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Reads single keys through reused direct buffers. Larger records come through the heap, since only a garbage collection frees a direct
 * buffer, and their number does not cause one. Not thread-safe.
 */
public final class Lookup {
    /**
     * The record cache holds what is read often, and the neighbours of a key in its block are of no use. So only one of so many lookups pays
     * for filling the block cache. That is enough to bring indexes and filters in, and to keep blocks of data from pushing them out.
     */
    private static final int LOOKUPS_PER_FILL = 8;

    private final StoredRecord record = new StoredRecord();
    private final IntFunction<ByteBuffer> allocator;
    private final int maxDirectBytes;
    private ByteBuffer place;
    private ByteBuffer found;
    private int lookupsUntilFill;

    /**
     * Creates one that aims at nothing.
     *
     * @param allocator allocates direct buffers
     * @param maxDirectBytes the largest record for which its buffer grows
     */
    public Lookup(final IntFunction<ByteBuffer> allocator, final int maxDirectBytes) {
        this.maxDirectBytes = maxDirectBytes;
        this.allocator = allocator;
        this.place = allocator.apply(1 << 9);
        this.found = allocator.apply(1 << 12);
    }

    /** Sets the key to read. */
    Lookup aimAt(final long token, final byte[] key, final int length) {
        placeBuffer(Long.BYTES + length).putLong(token).put(key, 0, length);
        return this;
    }

    /** Sets the place (token and key) to read, without moving the position of {@code bytes}. */
    public Lookup aimAt(final ByteBuffer bytes, final int at, final int length) {
        placeBuffer(length).put(0, bytes, at, length);
        return this;
    }

    /**
     * Reads and checks what the database holds.
     *
     * @return the record, valid until the next call
     */
    public StoredRecord read(final Database database) throws RocksDBException, DamagedRecordException {
        database.lookups().count();
        final boolean fills = lookupsUntilFill == 0;
        final StoredRecord result = read(database.db(), fills ? database.everywhere() : database.uncached());
        // Large records have no other cache, and seldom come alone.
        lookupsUntilFill =
                result.length() > RecordCache.MAX_ENTRY_BYTES ? 0 : (lookupsUntilFill + 1) % LOOKUPS_PER_FILL;
        return result;
    }

    private StoredRecord read(final RocksDB db, final ReadOptions options)
            throws RocksDBException, DamagedRecordException {
        int size = get(db, options);
        while (size > found.capacity()) {
            if (size > maxDirectBytes) {
                return readIntoHeap(db, options);
            }
            // At least twice the size, so that all buffers which it has outgrown take less than the present one.
            found = allocator.apply((int) Math.min(maxDirectBytes, Math.max(size, 2L * found.capacity())));
            size = get(db, options);
        }
        return size == RocksDB.NOT_FOUND ? record.pointNowhere() : record.check(place.position(0), found);
    }

    private StoredRecord readIntoHeap(final RocksDB db, final ReadOptions options)
            throws RocksDBException, DamagedRecordException {
        final byte[] bytes = db.get(options, place());
        // A record of its own, or this lookup would keep the bytes for as long as it waits in a pool.
        return bytes == null
                ? record.pointNowhere()
                : new StoredRecord().check(place.position(0), ByteBuffer.wrap(bytes));
    }

    /** Like {@link #read(Database)}, but null if that would need the disk. RocksDB tells that by an exception, which costs more than the read of a block. */
    @Nullable
    StoredRecord readCached(final Database database) throws RocksDBException, DamagedRecordException {
        database.lookups().count();
        try {
            return read(database.db(), database.cached());
        } catch (final RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                throw e;
            }
            return null;
        }
    }

    /** {@return the place aimed at, as a copy} */
    private byte[] place() {
        final byte[] copy = new byte[place.limit()];
        place.get(0, copy);
        return copy;
    }

    private int get(final RocksDB db, final ReadOptions options) throws RocksDBException {
        return db.get(options, place.position(0), found.clear());
    }

    private ByteBuffer placeBuffer(final int length) {
        if (place.capacity() < length) {
            place = allocator.apply(length);
        }
        return place.clear().limit(length);
    }
}
