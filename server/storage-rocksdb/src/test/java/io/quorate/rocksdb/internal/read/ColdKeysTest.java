package io.quorate.rocksdb.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A store that is larger than its cache. */
class ColdKeysTest {
    @Test
    void shouldPartitionItsFilesWhenAnOlderReleaseWroteThem(@TempDir final Path folder) throws Exception {
        try (Stores stores = Stores.open(folder)) {
            stores.store("key", "value", 1);
        }
        try (Options options = new Options();
                RocksDB db = RocksDB.open(options, folder.resolve("db").toString());
                CompactRangeOptions all = new CompactRangeOptions()
                        .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)) {
            db.compactRange(null, null, null, all);
        }
        assertEquals(Set.of(false), arePartitioned(folder));
        final Path old = Stores.newest(folder, ".sst");

        try (Stores stores = Stores.open(folder)) {
            Poll.until("the file is rewritten", () -> !Files.exists(old));
            assertEquals("value", stores.read("key"));
        }

        assertEquals(Set.of(true), arePartitioned(folder));
    }

    @Test
    void shouldTimeOnlyTheReadsOfFilesWhenALookupIsTimed(@TempDir final Path folder) throws Exception {
        final byte[] inFile = {1};
        final byte[] inBuffer = {2};
        try (Database database = Database.open(folder, Database.Access.CREATE, 16 << 20)) {
            database.db().put(inFile, inFile);
            database.flush();
            database.db().put(inBuffer, inBuffer);

            database.beginTiming();
            database.db().get(database.uncached(), inFile);
            assertTrue(database.endTiming() > 0);

            database.beginTiming();
            database.db().get(database.uncached(), inBuffer);
            assertEquals(0, database.endTiming());
        }
    }

    private static Set<Boolean> arePartitioned(final Path folder) throws RocksDBException {
        try (RocksDB db = RocksDB.openReadOnly(folder.resolve("db").toString())) {
            return db.getPropertiesOfAllTables().values().stream()
                    .map(file -> file.getIndexPartitions() > 0)
                    .collect(Collectors.toSet());
        }
    }
}
