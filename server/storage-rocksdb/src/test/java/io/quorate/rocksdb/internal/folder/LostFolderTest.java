package io.quorate.rocksdb.internal.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.SyncMode;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.Folders;
import io.quorate.testkit.TestRequest;
import io.quorate.version.Version;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store acknowledges nothing that its next start would not find. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "open files cannot be deleted or moved")
class LostFolderTest {
    @TempDir
    private Path temp;

    private static void assertStops(final Stores store, final String reason) throws Exception {
        final Object answer = store.ask(TestRequest.store(Stores.bytes("late"), Stores.bytes("v"), new Version(2, 1)));
        assertInstanceOf(String.class, answer, "the write was acknowledged");
        final String said = store.failure.get(60, TimeUnit.SECONDS);
        assertTrue(said.contains(reason), said);
        assertTrue(String.valueOf(store.node.condition().stall()).contains(reason), store.node::notReady);
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "false, ''", "true, db"})
    void shouldAcknowledgeNoWriteWhenTheFolderIsDeleted(final boolean syncs, final String part) throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data, syncs ? SyncMode.ALWAYS : SyncMode.NONE)) {
            store.store("k", "v", 1);

            Folders.deleteAll(data.resolve(part));

            assertStops(store, data + " was deleted, moved or unmounted: put the directory back");
        }
        assertFalse(Files.exists(data.resolve(part)));
    }

    @Test
    void shouldHaveItsKeysWhenAMovedFolderIsPutBack() throws Exception {
        final Path data = temp.resolve("data");
        final Path away = temp.resolve("away");
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);

            Files.move(data, away);

            assertStops(store, "put the directory back and start the node again");
        }
        // A copy, since a store that has failed stays locked until its process ends.
        try (Stores store = Stores.open(Stores.crashed(away, temp.resolve("back")))) {
            assertEquals("v", store.read("k"));
        }
    }

    @Test
    void shouldLeaveABackupAloneWhenItIsPutInPlaceOfTheOpenFolder() throws Exception {
        final Path data = temp.resolve("data");
        final Path backup = temp.resolve("backup");
        final Map<String, String> before;
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);
            new RocksEngines().backup(data, backup);
            before = Stores.contentOf(backup);

            Files.move(data, temp.resolve("away"));
            Files.move(backup, data);

            assertThrows(UncheckedIOException.class, () -> store.engine.facts().remember("voted", "yes"));
            assertStops(store, "its directory " + data);
        }
        assertEquals(before, Stores.contentOf(data));
    }

    @Test
    void shouldStopWithoutAWriteWhenItsLockIsAnotherFile() throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            final Path lock = data.resolve("db/LOCK");
            final Path copy = Files.copy(lock, temp.resolve("LOCK"), StandardCopyOption.COPY_ATTRIBUTES);

            Files.move(copy, lock, StandardCopyOption.ATOMIC_MOVE);

            assertTrue(store.failure.get(60, TimeUnit.SECONDS).contains(data + " was replaced"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {StoreIdentity.FILE, ".log"})
    void shouldStopWhenAFileIsDeletedThatTheNextStartNeeds(final String name) throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);

            Files.delete(name.startsWith(".") ? Stores.newest(data, name) : data.resolve(name));

            final String said = store.failure.get(60, TimeUnit.SECONDS);
            assertTrue(said.contains(name) && said.contains("with an empty directory"), said);
        }
    }

    @Test
    void shouldGoOnWhenItsFilesAreOnlyTouched() throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            Files.setLastModifiedTime(data.resolve("db/LOCK"), FileTime.fromMillis(1_000));

            store.store("k", "v", 1);

            assertFalse(store.failure.isDone());
        }
    }

    @Test
    void shouldAcknowledgeNoWriteWhenWhatIsInPlaceOfTheFolderCannotBeEntered() throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            Files.move(data, temp.resolve("away"));
            Files.createFile(data);

            assertStops(store, "its directory " + data);
        }
    }
}
