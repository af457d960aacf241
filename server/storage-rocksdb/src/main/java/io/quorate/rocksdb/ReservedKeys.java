package io.quorate.rocksdb;

import io.quorate.node.RingPlace;
import io.quorate.node.StoreOrigin;
import io.quorate.node.StoreRefusedException;
import io.quorate.ring.AtomicNames;
import io.quorate.transport.ReplicaReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plain keys that a release without atomic keys has stored under {@linkplain AtomicNames names that are now reserved}.
 * Today's hash gives them other tokens, so no read would find them.
 */
final class ReservedKeys {
    private static final Logger LOG = LoggerFactory.getLogger(ReservedKeys.class);

    private ReservedKeys() {}

    /**
     * Reads all keys, if such a release was the last to use the folder. Changes nothing.
     *
     * @return the places of those that were deleted
     * @throws StoreRefusedException if one has a value
     */
    static List<byte[]> requireDeleted(final StoreFolder folder, final long memoryBytes) throws IOException {
        final List<byte[]> places = new ArrayList<>();
        if (folder.identity().allowsAtomicRecords()
                || !StoreOrigin.of(folder.identity()).predatesAtomicKeys()) {
            return places;
        }
        LOG.info("{} is of an earlier release: checking the names of its keys, once", folder.path());
        final StoredRecord record = new StoredRecord();
        try (Database database = Database.open(folder.database(), Database.Access.READ_ONLY, memoryBytes);
                ReadOptions options = new ReadOptions().setFillCache(false);
                RocksIterator at = database.db().newIterator(options)) {
            for (at.seek(new byte[Long.BYTES]); at.isValid(); at.next()) {
                final byte[] place = at.key();
                if (AtomicNames.isReserved(place, Long.BYTES, place.length - Long.BYTES)) {
                    if (record.check(ByteBuffer.wrap(place), ByteBuffer.wrap(at.value()))
                                    .state()
                            == ReplicaReply.VALUE) {
                        throw refusal(folder, RingPlace.keyOf(place));
                    }
                    places.add(place);
                }
            }
            at.status();
        } catch (final RocksDBException | DamagedRecordException e) {
            // A node with a damaged block still serves its other keys.
            LOG.warn("not all names in {} can be checked: {}", folder.path(), e.getMessage());
        }
        return places;
    }

    private static StoreRefusedException refusal(final StoreFolder folder, final byte[] key) {
        return new StoreRefusedException(folder.path() + " has the key --key-hex "
                + HexFormat.of().formatHex(key) + ", which this release would not find, since its last 8 bytes are now"
                + " reserved for atomic keys: start the earlier release again, copy the key to another name, delete it"
                + " with a --write-quorum of all replicas, then upgrade. 'quorate cluster restore --dry-run --accept-loss "
                + folder.path() + "' lists all such keys");
    }

    /** Removes tombstones that no purge would find, and that scans would list out of order. */
    static void remove(final List<byte[]> places, final Database database)
            throws RocksDBException, DamagedRecordException {
        if (places.isEmpty()) {
            return;
        }
        final StoreSummary before = StoreSummary.read(database.db());
        try (WriteBatch batch = new WriteBatch()) {
            for (final byte[] place : places) {
                batch.delete(place);
            }
            new StoreSummary(before.bootCount(), before.keyCount() - places.size()).addTo(batch);
            database.db().write(database.synced(), batch);
        }
    }
}
