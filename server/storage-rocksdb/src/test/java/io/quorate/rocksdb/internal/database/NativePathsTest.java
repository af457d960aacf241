package io.quorate.rocksdb.internal.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@EnabledIfSystemProperty(named = "sun.jnu.encoding", matches = "UTF-8")
class NativePathsTest {
    private static final String EMOJI = "Backups " + Character.toString(0x1F4E6);

    @TempDir
    private Path temp;

    @Test
    void shouldCallABackupWholeWhenItLiesBelowAnEmoji() throws Exception {
        try (Stores store = Stores.open(temp.resolve("données"))) {
            store.store("k", "v", 1);
        }
        final Path backup = temp.resolve(EMOJI).resolve("backup");

        new RocksEngines().backup(temp.resolve("données"), backup);

        assertEquals(1, new RocksEngines().check(backup, problem -> fail(problem)));
    }

    @Test
    void shouldNameThePathAndWorkByALinkWhenRocksDbWouldWriteBelowAnEmoji() throws Exception {
        final Path folder = Files.createDirectory(temp.resolve(EMOJI));
        final Path link = Files.createSymbolicLink(temp.resolve("plain"), folder);

        final String said = assertThrows(StoreRefusedException.class, () -> Stores.open(folder.resolve("data")))
                .getMessage();

        assertTrue(said.contains("because of a character in that path"), said);
        assertFalse(Files.exists(folder.resolve("data")));
        try (Stores store = Stores.open(link.resolve("data"))) {
            store.store("k", "v", 1);
            final String ofBackup = assertThrows(StoreRefusedException.class, () -> new RocksEngines()
                            .backup(link.resolve("data"), folder.resolve("backup")))
                    .getMessage();
            assertTrue(ofBackup.contains("symbolic link"), ofBackup);
            new RocksEngines().backup(link.resolve("data"), link.resolve("backup"));
        }
        assertEquals(1, new RocksEngines().check(folder.resolve("backup"), problem -> fail(problem)));
    }
}
