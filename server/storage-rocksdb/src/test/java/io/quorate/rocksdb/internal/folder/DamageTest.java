package io.quorate.rocksdb.internal.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.DiskOptions;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.LogSync;
import io.quorate.testkit.internal.SeededRandom;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;

/** What was stored is found, or an error is: never "absent". */
class DamageTest {
    private static final int KEYS = 200;

    @TempDir
    private Path temp;

    /** A store whose last writes are in the log, each in a commit of its own. */
    private Path killed(final SyncMode sync) throws Exception {
        final Path killed = temp.resolve("killed");
        try (Stores store = Stores.open(temp.resolve("data"), sync)) {
            for (int i = 0; i < KEYS; i++) {
                store.store("key-" + i, "value-" + i, i + 1);
            }
            return Stores.crashed(temp.resolve("data"), killed);
        }
    }

    private static List<String> problemsOf(final Path folder) throws IOException {
        final List<String> problems = new ArrayList<>();
        new RocksEngines().check(folder, problems::add);
        return problems;
    }

    @Test
    void shouldHaveEveryAcknowledgedStoreWhenKilled() throws Exception {
        final Path killed = killed(SyncMode.ALWAYS);
        assertEquals(List.of(), problemsOf(killed));
        try (Stores store = Stores.open(killed)) {
            for (int i = 0; i < KEYS; i++) {
                assertEquals("value-" + i, store.read("key-" + i));
            }
            assertEquals(KEYS, store.engine.entryCount());
        }
    }

    @Test
    void shouldDropOnlyTheLastWriteWhenItIsTorn() throws Exception {
        final Path killed = killed(SyncMode.ALWAYS);
        final Path log = Stores.newest(killed, ".log");
        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), Stores.endOfWrites(log) - 5));

        try (Stores store = Stores.open(killed)) {
            assertEquals("absent", store.read("key-" + (KEYS - 1)));
            for (int i = 0; i < KEYS - 1; i++) {
                assertEquals("value-" + i, store.read("key-" + i));
            }
            assertEquals(KEYS - 1, store.engine.entryCount());
        }
    }

    @Test
    void shouldRefuseTheStoreWhenItsLogIsDamagedBeforeOtherWrites() throws Exception {
        final Path killed = killed(SyncMode.ALWAYS);
        final Path log = Stores.newest(killed, ".log");
        final byte[] whole = Files.readAllBytes(log);
        final SeededRandom random = new SeededRandom(1);
        for (int i = 0; i < 20; i++) {
            // The last write is what a crash may tear; it has some 100 bytes.
            Stores.flip(log, random.below(Stores.endOfWrites(log) - 200));

            final StoreRefusedException refusal = assertThrows(StoreRefusedException.class, () -> Stores.open(killed));

            assertTrue(refusal.getMessage().contains(log.toString()), refusal::getMessage);
            assertTrue(!problemsOf(killed).isEmpty());
            Files.write(log, whole);
        }
        Stores.open(killed).close();
    }

    @Test
    void shouldReportAnOlderLogWhoseEndIsDamaged() throws Exception {
        final Path data = temp.resolve("data");
        final Path killed = temp.resolve("killed");
        try (Database database = Database.open(data, Database.Access.CREATE, DiskOptions.LEAST_MEMORY_BYTES);
                FlushOptions flush = new FlushOptions()) {
            database.db().disableFileDeletions();
            // The second one is larger than a block.
            for (final int size : new int[] {100, 100_000, 100}) {
                database.db().put(database.synced(), Stores.bytes("k" + size), new byte[size]);
            }
            database.db().flush(flush);
            database.db().put(database.synced(), Stores.bytes("last"), new byte[100]);
            Stores.crashed(data, killed);
        }
        final Path older;
        try (Stream<Path> files = Files.list(killed)) {
            older = files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
        final byte[] whole = Files.readAllBytes(older);
        assertEquals(0, problemsOfLogs(killed).size());

        // Part of a write that a crash or a full disk has ended, and that has no successor in this log.
        Files.write(older, Arrays.copyOf(whole, whole.length + 50));
        assertEquals(0, problemsOfLogs(killed).size());

        for (final int lost : new int[] {1, 110, 150, 60_000, whole.length - 50}) {
            Files.write(older, Arrays.copyOf(whole, whole.length - lost));
            final List<String> problems = problemsOfLogs(killed);
            assertEquals(1, problems.size(), () -> lost + " bytes are lost: " + problems);
            assertTrue(problems.get(0).startsWith("the log " + older + " is damaged at byte "), problems::toString);
        }
    }

    private static List<String> problemsOfLogs(final Path database) throws IOException {
        final List<String> problems = new ArrayList<>();
        WriteAheadLogs.check(LogSync.logsOf(database), 1, true, problems::add);
        return problems;
    }

    @Test
    void shouldOpenWhenWritesWereLostThatNobodySynced() throws Exception {
        final Path killed = killed(SyncMode.NONE);
        final Path log = Stores.newest(killed, ".log");
        Stores.flip(log, Files.size(log) / 2);

        try (Stores store = Stores.open(killed)) {
            assertEquals("value-0", store.read("key-0"));
            assertEquals("absent", store.read("key-" + (KEYS - 1)));
        }
    }

    @Test
    void shouldFailReadsAndStoresOfADamagedKey() throws Exception {
        final Path data = temp.resolve("data");
        final String marked = "0vK2xQ9pZ";
        try (Stores store = Stores.open(data)) {
            // So many that others have blocks of their own.
            for (int i = 0; i < 500; i++) {
                store.store("key-" + i, "value-" + i, 1);
            }
            store.store("k", marked, 1);
        }
        final Path sorted = Stores.newest(data, ".sst");
        final String content = new String(Files.readAllBytes(sorted), StandardCharsets.ISO_8859_1);
        assertTrue(content.contains(marked), "the value is not in the file as it is");
        Stores.flip(sorted, content.indexOf(marked) + 3);

        final List<String> problems = problemsOf(data);
        assertTrue(problems.get(0).contains(sorted.getFileName().toString()), problems::toString);
        try (Stores store = Stores.open(data)) {
            assertTrue(store.read("k").contains("the record of this key cannot be read"), store.read("k"));
            final AssertionError refused = assertThrows(AssertionError.class, () -> store.store("k", "new", 2));
            assertTrue(refused.getMessage().contains("the record of this key cannot be read"), refused::getMessage);
            assertThrows(
                    IllegalStateException.class,
                    () -> store.engine.scan(new byte[0], new byte[0], 1_000, true, (key, entry) -> true));
            store.store("other", "works", 1);
            assertEquals("works", store.read("other"));
            assertTrue(store.node.condition().isDamaged() && store.node.notReady() == null);
        }
    }

    @Test
    void shouldRefuseARepeatedStoreWhenTheRecentCopyOnDiskIsDamaged() throws Exception {
        final Path data = temp.resolve("data");
        final String marked = "0vK2xQ9pZ";
        try (Stores store = Stores.open(data)) {
            store.store("k", marked, 1);
            store.database().flush();
            final Path sorted = Stores.newest(data, ".sst");
            Stores.flip(
                    sorted,
                    Files.readString(sorted, StandardCharsets.ISO_8859_1).indexOf(marked));

            final AssertionError refused = assertThrows(AssertionError.class, () -> store.store("k", marked, 1));

            assertTrue(refused.getMessage().contains("the record of this key cannot be read"), refused::getMessage);
        }
    }
}
