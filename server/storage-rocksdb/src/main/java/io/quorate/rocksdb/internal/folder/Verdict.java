package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreErrors;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link StoreProof} has found.
 *
 * @param inspection has the database open for reading, if it opens; closed with the verdict
 * @param losses why keys may be missing or out of date anywhere in the store
 * @param presentTables the table files that are there, at their size
 * @param lostTables the other table files that the manifest names
 * @param unreadSummary why the record that counts keys and starts cannot be read, without which no node starts; null if it can
 * @param keyCount how many keys the database has counted
 * @param tornEnds what must be mended before RocksDB opens a whole store for writing
 */
public record Verdict(
        Inspection inspection,
        List<String> losses,
        List<TableFile> presentTables,
        List<TableFile> lostTables,
        @Nullable String unreadSummary,
        long keyCount,
        TornEnds tornEnds)
        implements AutoCloseable {

    /** Refuses a store that no node may start from. Returns its database, open for reading. */
    public Database requireWhole() throws IOException {
        inspection.requireNoFailedRead();
        final String problem = losses.isEmpty() ? unreadSummary : losses.get(0);
        if (problem != null) {
            throw StoreErrors.damaged(inspection.folder(), problem, null);
        }
        return Objects.requireNonNull(inspection.database(), "a database that does not open is a loss");
    }

    @Override
    public void close() {
        inspection.close();
    }
}
