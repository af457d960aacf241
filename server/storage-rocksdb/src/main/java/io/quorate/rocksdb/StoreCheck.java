package io.quorate.rocksdb;

import io.quorate.node.DiskOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;

/** Reads everything in a store and tells what is damaged. One thread. */
final class StoreCheck {
    private final StoreFolder folder;
    private final Consumer<String> problems;
    private boolean isDamaged;
    private long keys;

    StoreCheck(final StoreFolder folder, final Consumer<String> problems) {
        this.folder = folder;
        this.problems = problem -> {
            isDamaged = true;
            problems.accept(problem);
        };
    }

    /** {@return the number of keys that are whole} */
    long run() throws IOException {
        folder.checkLogs(problems);
        try (Database database =
                Database.open(folder.database(), Database.Access.READ_ONLY, DiskOptions.DEFAULT_MEMORY_BYTES)) {
            checkFiles(database.db());
            checkRecords(database);
        } catch (final RocksDBException e) {
            problems.accept("the database cannot be opened: " + e.getMessage());
        }
        return keys;
    }

    /** File by file, since a scan ends at the first damaged one. */
    private void checkFiles(final RocksDB db) {
        for (final LiveFileMetaData file : db.getLiveFilesMetaData()) {
            final String path = file.path() + file.fileName();
            try (Options options = new Options();
                    SstFileReader reader = new SstFileReader(options)) {
                reader.open(path);
                reader.verifyChecksum();
            } catch (final RocksDBException e) {
                problems.accept(path + ": " + e.getMessage());
            }
        }
    }

    private void checkRecords(final Database database) throws RocksDBException {
        final StoredRecord record = new StoredRecord();
        final long expected;
        try {
            final StoreSummary summary = StoreSummary.read(database.db());
            expected = summary.keyCount();
            if (summary.bootCount() < folder.identity().bootCount()) {
                problems.accept(StoreFolder.olderThanIdentity(folder.path(), summary.bootCount()));
            }
        } catch (final DamagedRecordException e) {
            problems.accept("the record " + e.getMessage());
            return;
        }
        try (ReadOptions options = new ReadOptions().setFillCache(false);
                RocksIterator at = database.db().newIterator(options)) {
            for (at.seek(new byte[Long.BYTES]); at.isValid(); at.next()) {
                final byte[] place = at.key();
                try {
                    record.check(ByteBuffer.wrap(place), ByteBuffer.wrap(at.value()));
                    keys++;
                } catch (final DamagedRecordException e) {
                    problems.accept("the record at " + HexFormat.of().formatHex(place) + " " + e.getMessage());
                }
            }
            at.status();
        } catch (final RocksDBException e) {
            problems.accept("the keys behind the " + keys + " read cannot be read: " + e.getMessage());
        }
        if (!isDamaged && keys != expected) {
            problems.accept("there are " + keys + " keys, but " + expected + " were counted");
        }
    }
}
