package io.quorate.rocksdb.internal.database;

import java.nio.ByteBuffer;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * A record in the database that counts its keys and the starts of its node. It is written together with what it counts. Its place is shorter than a
 * token, so no key can have it, and no scan from a token meets it.
 *
 * @param bootCount starts of the node
 * @param keyCount keys, tombstones included
 */
public record StoreSummary(long bootCount, long keyCount) {
    private static final int BYTES = 2 * Long.BYTES;
    private static final byte[] PLACE = {0};

    /** Reads it; zeros if there is none. */
    public static StoreSummary read(final RocksDB db) throws RocksDBException, DamagedRecordException {
        final byte[] found = db.get(PLACE);
        if (found == null) {
            return new StoreSummary(0, 0);
        }
        if (found.length != BYTES) {
            throw new DamagedRecordException("that counts the keys has " + found.length + " bytes, not " + BYTES);
        }
        final ByteBuffer bytes = ByteBuffer.wrap(found);
        return new StoreSummary(bytes.getLong(), bytes.getLong());
    }

    /** Writes it, synced. */
    public void write(final Database database) throws RocksDBException {
        database.db().put(database.synced(), PLACE, bytes());
    }

    public void addTo(final WriteBatch batch) throws RocksDBException {
        batch.put(PLACE, bytes());
    }

    private byte[] bytes() {
        return ByteBuffer.allocate(BYTES).putLong(bootCount).putLong(keyCount).array();
    }

    public static ByteBuffer newPlace() {
        return ByteBuffer.allocateDirect(PLACE.length).put(0, PLACE);
    }

    public static ByteBuffer newBytes() {
        return ByteBuffer.allocateDirect(BYTES);
    }
}
