package io.quorate.rocksdb.internal.folder;

import io.quorate.node.NodeConfig;
import io.quorate.node.RingPlace;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.rocksdb.RocksDBException;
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
     * Reads all keys, if an earlier release was the last to use the folder. Changes nothing.
     *
     * @return the places of those that were deleted
     * @throws StoreRefusedException if another one has a value, and the last release could read it
     */
    static List<byte[]> requireDeleted(final StoreFolder folder, final Database database, final NodeConfig config)
            throws IOException {
        final List<byte[]> places = new ArrayList<>();
        if (folder.identity().areNamesChecked()) {
            return places;
        }
        LOG.info("checking the names of the keys in {}", folder.path());
        try (RocksReader reader = RocksReader.of(folder, database)) {
            reader.seek(new byte[0], (first, last, problem) -> {
                // A node with a damaged block still serves its other keys.
                LOG.warn("not all names in {} can be checked: {}", folder.path(), problem);
                folder.identity().noteUnreadNames();
            });
            for (PeerEntry entry = reader.next(); entry != null; entry = reader.next()) {
                final byte[] key = entry.key();
                if (AtomicNames.isReserved(key, 0, key.length)
                        && reader.isMisplaced(config.placement().hash().hash(key, 0, key.length))) {
                    if (entry.tombstone()) {
                        places.add(RingPlace.of(reader.token(), key, key.length));
                    } else {
                        refuseOrWarn(folder, key);
                    }
                }
            }
        }
        return places;
    }

    private static void refuseOrWarn(final StoreFolder folder, final byte[] key) throws StoreRefusedException {
        final String found =
                folder.path() + " has the key --key-hex " + HexFormat.of().formatHex(key)
                        + ", which this release does not find, since its last 8 bytes are now reserved for atomic keys";
        final StoreOrigin origin = StoreOrigin.of(folder.identity());
        if (folder.identity().allowsAtomicRecords() || !origin.predatesAtomicKeys()) {
            // Only warn: the previous release could not find the key either, and a downgrade may no longer be possible.
            LOG.warn("{}: only release 2 reads it, from a directory or backup of format 1", found);
            return;
        }
        throw new StoreRefusedException(found
                + ": start the earlier release again, here and on every upgraded node, copy"
                + " the key to another name, delete it with a --write-quorum of all replicas, then upgrade."
                + " A node that no longer owns the key drops its copy when its --reclaim-after has passed."
                + " 'quorate cluster restore --dry-run --accept-loss DIRECTORY' lists all such keys");
    }

    /** Removes records that no purge would find, and that scans would list out of order. */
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
