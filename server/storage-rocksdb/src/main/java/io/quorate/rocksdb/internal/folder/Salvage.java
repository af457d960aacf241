package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.Database;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * What is left of a database: all but the table files that cannot be opened. The folder stays as it is.
 *
 * @param database open for reading until the verdict is closed; null if nothing is left
 * @param losses those of the verdict, and those that were found since
 */
record Salvage(@Nullable Database database, List<String> losses) {

    static Salvage of(final Verdict verdict) throws IOException {
        final Inspection inspection = verdict.inspection();
        final Map<TableFile, String> damaged = inspection.verify(verdict.presentTables(), false);
        final List<String> losses = new ArrayList<>(verdict.losses());
        losses.addAll(damaged.values());
        final List<TableFile> lostTables = new ArrayList<>(verdict.lostTables());
        lostTables.addAll(damaged.keySet());
        if (!lostTables.isEmpty()) {
            inspection.closeDatabase();
            inspection.view().leaveOut(lostTables);
            try {
                inspection.open();
            } catch (final RocksDBException e) {
                losses.add("the rest of the database cannot be opened: " + inspection.damageIn(e));
            }
        }
        return new Salvage(inspection.database(), losses);
    }
}
