package io.quorate.rocksdb.internal.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * A sorted file that a database needs.
 *
 * @param name such as {@code 000012.sst}
 * @param level where it is in RocksDB's tree
 * @param bytes the size with which it was written
 */
record TableFile(String name, int level, long bytes) {
    static List<TableFile> allOf(final RocksDB db) {
        return db.getLiveFilesMetaData().stream()
                .map(file -> new TableFile(file.fileName().replace("/", ""), file.level(), file.size()))
                .toList();
    }

    long number() {
        return Long.parseLong(name.substring(0, name.indexOf('.')));
    }

    /** {@return what is wrong with it, as far as shows without opening it; null if nothing is} */
    @Nullable
    String lossIn(final Path database) throws IOException {
        final Path file = database.resolve(name);
        try {
            final long found = Files.size(file);
            return found == bytes ? null : file + " has " + found + " bytes instead of " + bytes;
        } catch (final NoSuchFileException e) {
            return file + " is missing";
        }
    }

    /** Verifies what leads to its blocks, and if wanted the blocks too. */
    void verify(final Path database, final boolean readsBlocks) throws RocksDBException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(database.resolve(name).toString());
            if (readsBlocks) {
                reader.verifyChecksum();
            }
        }
    }
}
