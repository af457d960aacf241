package io.quorate.rocksdb.internal.folder;

import io.quorate.node.DiskOptions;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoredRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads everything in a store and tells what is damaged. One thread. */
public final class StoreCheck {
    private final StoreFolder folder;
    private final Consumer<String> problems;
    private boolean isDamaged;
    private long keys;

    public StoreCheck(final StoreFolder folder, final Consumer<String> problems) {
        this.folder = folder;
        this.problems = problem -> {
            isDamaged = true;
            problems.accept(problem);
        };
    }

    /** {@return the number of keys that are whole} */
    public long run() throws IOException {
        try (Verdict verdict = folder.prove(DiskOptions.DEFAULT_MEMORY_BYTES)) {
            final Inspection inspection = verdict.inspection();
            verdict.losses().forEach(problems);
            // File by file, since a scan ends at the first damaged one.
            inspection.verify(verdict.presentTables(), true).values().forEach(problems);
            final String unreadSummary = verdict.unreadSummary();
            final Database database = inspection.database();
            if (unreadSummary != null) {
                problems.accept(unreadSummary);
            } else if (database != null) {
                checkRecords(verdict, database);
            }
            inspection.requireNoFailedRead();
        }
        return keys;
    }

    private void checkRecords(final Verdict verdict, final Database database) throws IOException {
        final StoredRecord record = new StoredRecord();
        try (RocksIterator at = database.db().newIterator(database.uncached())) {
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
            problems.accept("the keys behind the " + keys + " read cannot be read: "
                    + verdict.inspection().damageIn(e));
        }
        if (!isDamaged && keys != verdict.keyCount()) {
            problems.accept("there are " + keys + " keys, but " + verdict.keyCount() + " were counted");
        }
    }
}
