package io.quorate.rocksdb.internal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.folder.FolderLock;
import io.quorate.rocksdb.internal.folder.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a request for a backup, whatever happens to those who make it and serve it. */
class BackupRequestsTest {
    @TempDir
    private Path temp;

    @Test
    void shouldNotTakeTheAnswerToAnEarlierProcessForItsOwn() throws Exception {
        final Path data = temp.resolve("data");
        final Path backup = temp.resolve("backup");
        try (Stores store = Stores.open(data)) {
            Files.createFile(data.resolve("backup-" + ProcessHandle.current().pid() + ".done"));
            store.store("k", "v", 1);

            new RocksEngines().backup(data, backup);

            assertTrue(Files.exists(backup.resolve(StoreIdentity.FILE)), "no backup, but no error either");
        }
    }

    @Test
    void shouldAnswerWhenABackupEndsWithAnError() throws Exception {
        Files.writeString(temp.resolve("backup-1.request"), "/backup");

        BackupRequests.serve(temp, target -> {
            throw new OutOfMemoryError("no memory for " + target);
        });

        assertTrue(Files.readString(temp.resolve("backup-1.done")).contains("no memory for /backup"));
    }

    @Test
    void shouldGiveUpWhenTheNodeDoesNotBegin() throws Exception {
        try (FolderLock hanging = FolderLock.take(temp)) {
            hanging.sign();

            final IOException failure =
                    assertThrows(IOException.class, () -> BackupRequests.ask(temp, temp.resolve("backup"), 0));

            assertTrue(failure.getMessage().contains("has not begun the backup"), failure::getMessage);
        }
        try (Stream<Path> left = Files.list(temp)) {
            assertEquals(List.of(temp.resolve(FolderLock.FILE)), left.toList());
        }
    }
}
