package io.quorate.rocksdb.internal.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;

/** Finds files that a running database has lost. It keeps reading those that are open, so nothing else would show the loss before the next start. */
public final class FileWatch {
    private FileWatch() {}

    /** {@return what is lost; null if nothing is} */
    public static @Nullable String lossIn(final Path database, final RocksDB db) throws IOException {
        for (final TableFile table : TableFile.allOf(db)) {
            final String loss = table.lossIn(database);
            // A compaction may have replaced it meanwhile.
            if (loss != null && TableFile.allOf(db).stream().anyMatch(live -> live.number() == table.number())) {
                return loss;
            }
        }
        try {
            final Path manifest = Manifest.find(database);
            // RocksDB names the next manifest before it deletes this one.
            return Files.notExists(manifest) && manifest.equals(Manifest.find(database))
                    ? manifest + " is missing"
                    : null;
        } catch (final NoSuchFileException e) {
            return e.getFile() + " is missing";
        }
    }
}
