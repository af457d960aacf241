package io.quorate.rocksdb.internal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.DiskOptions;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.LogSync;
import io.quorate.rocksdb.internal.database.WriteAheadLog;
import io.quorate.rocksdb.internal.folder.Catalog;
import io.quorate.rocksdb.internal.folder.FolderWatch;
import io.quorate.rocksdb.internal.folder.WriteAheadLogs;
import io.quorate.testkit.internal.SeededRandom;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The zeros ahead of a log's writer save time, and change nothing else. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class LogPaddingTest {
    private static final int BLOCK = WriteAheadLog.BLOCK_BYTES;
    private static final int SECTOR = 512;
    private static final String VALUE = "v".repeat(2_000);

    @TempDir
    private Path temp;

    @Test
    void shouldGrowTheLogOnceForManySyncsWhenWritesAreSmall() throws Exception {
        final Path data = temp.resolve("data");
        final Set<Long> sizes = new HashSet<>();
        try (Stores store = Stores.open(data)) {
            for (int i = 0; i < 300; i++) {
                store.store("key-" + i, VALUE, 1);
                sizes.add(Files.size(Stores.newest(data, ".log")));
            }
            Stores.crashed(data, temp.resolve("killed"));
        }

        final long step = LogPadding.STEP_BYTES;
        assertEquals(Set.of(step, 2 * step, 3 * step), sizes);
        try (Stores store = Stores.open(temp.resolve("killed"))) {
            for (int i = 0; i < 300; i++) {
                assertEquals(VALUE, store.read("key-" + i));
            }
        }
    }

    @Test
    void shouldNotPadWhenWritesAreLarge() throws Exception {
        assertNotPadded(SyncMode.ALWAYS, "v".repeat(20_000));
    }

    @Test
    void shouldNotPadWhenWritesAreNotSynced() throws Exception {
        assertNotPadded(SyncMode.NONE, "v");
    }

    private void assertNotPadded(final SyncMode sync, final String value) throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data, sync)) {
            for (int i = 0; i < 30; i++) {
                store.store("key-" + i, value, 1);
            }
            final Path log = Stores.newest(data, ".log");
            assertEquals(Files.size(log), Stores.endOfWrites(log));
        }
    }

    /** RocksDB by itself would skip the block. */
    @Test
    void shouldRefuseTheStoreWhenAcknowledgedWritesHaveBecomeZeros() throws Exception {
        final Path killed = temp.resolve("killed");
        try (Stores store = Stores.open(temp.resolve("data"))) {
            for (int i = 0; i < 60; i++) {
                store.store("key-" + i, VALUE, 1);
            }
            Stores.crashed(temp.resolve("data"), killed);
        }
        final Path log = Stores.newest(killed, ".log");
        final byte[] whole = Files.readAllBytes(log);
        for (final int from : new int[] {0, BLOCK, BLOCK + SECTOR}) {
            final byte[] damaged = whole.clone();
            Arrays.fill(damaged, from, from + BLOCK, (byte) 0);
            Files.write(log, damaged);

            final StoreRefusedException refusal = assertThrows(StoreRefusedException.class, () -> Stores.open(killed));

            assertTrue(refusal.getMessage().contains("acknowledged stores behind it"), refusal::getMessage);
        }
    }

    @Test
    void shouldDropOnlyTheLastWriteWhenAnyOfItsSectorsAreMissing() throws Exception {
        final long seed = System.nanoTime();
        System.out.println("seed " + seed);
        final SeededRandom random = new SeededRandom(seed);
        final Path data = temp.resolve("data");
        final int from;
        try (Stores store = Stores.open(data)) {
            store.store("first", VALUE, 1);
            from = Stores.endOfWrites(Stores.newest(data, ".log"));
            store.store("last", "v".repeat(3 * BLOCK), 1);
            Stores.crashed(data, temp.resolve("killed"));
        }
        // The sector with the write's header, one with the header of a later fragment, and any.
        for (final int lost : new int[] {from, BLOCK, 3 * BLOCK, from + random.below(3 * BLOCK)}) {
            final Path torn = Stores.crashed(
                    temp.resolve("killed"), Files.createTempDirectory(temp, "").resolve("torn"));
            final Path log = Stores.newest(torn, ".log");
            final byte[] bytes = Files.readAllBytes(log);
            final int sector = lost - lost % SECTOR;
            Arrays.fill(bytes, Math.max(from, sector), sector + SECTOR, (byte) 0);
            Files.write(log, bytes);

            try (Stores store = Stores.open(torn)) {
                assertEquals(VALUE, store.read("first"), "seed " + seed);
                assertEquals("absent", store.read("last"), "seed " + seed);
            }
        }
    }

    @Test
    void shouldTellPaddingFromLostWritesWhenAnotherLogFollows() throws Exception {
        final Path data = temp.resolve("data");
        final Path killed = temp.resolve("killed");
        try (Database database = Database.open(data, Database.Access.CREATE, DiskOptions.LEAST_MEMORY_BYTES);
                FlushOptions flush = new FlushOptions()) {
            database.db().disableFileDeletions();
            final LogPadding padding = paddingOf(data);
            put(database, padding, 1);
            assertEquals(Files.size(oldestLog(data)), Stores.endOfWrites(oldestLog(data)), "an empty log was padded");
            put(database, padding, 2);
            final byte[] padded = Files.readAllBytes(oldestLog(data));
            assertEquals(LogPadding.STEP_BYTES, padded.length);
            database.db().flush(flush);
            put(database, padding, 3);
            Stores.crashed(data, killed);
            // RocksDB cuts the zeros off when it closes a log, but a crash may come first.
            Files.write(oldestLog(killed), padded);
        }
        assertEquals(List.of(), problemsOf(killed, 1));

        final byte[] bytes = Files.readAllBytes(oldestLog(killed));
        final int end = Stores.endOfWrites(oldestLog(killed));
        Arrays.fill(bytes, end / 2, end, (byte) 0);
        Files.write(oldestLog(killed), bytes);
        assertEquals(1, problemsOf(killed, 1).size());
    }

    /** A copy that went on into the zeros could find later writes behind them. */
    @RepeatedTest(10)
    @Tag("slow")
    @Tag("full")
    void shouldCopyNoPaddingWhenABackupIsMadeUnderLoad() throws Exception {
        final Path data = temp.resolve("data");
        try (Database database = Database.open(data, Database.Access.CREATE, DiskOptions.LEAST_MEMORY_BYTES)) {
            final LogPadding padding = paddingOf(data);
            final AtomicLong acknowledged = new AtomicLong();
            final CompletableFuture<List<Long>> copies = CompletableFuture.supplyAsync(() -> {
                final List<Long> before = new ArrayList<>();
                for (int i = 0; i < 10; i++) {
                    before.add(acknowledged.get());
                    try {
                        database.copyTo(temp.resolve("copy-" + i));
                    } catch (final RocksDBException | IOException e) {
                        throw new IllegalStateException(e);
                    }
                }
                return before;
            });
            while (!copies.isDone()) {
                // As if a step were always due, so that every new log gets zeros at once.
                put(database, acknowledged.get() % 2 == 0 ? paddingOf(data) : padding, acknowledged.get() + 1);
                acknowledged.incrementAndGet();
            }
            for (int i = 0; i < 10; i++) {
                final Path copy = temp.resolve("copy-" + i);
                assertEquals(List.of(), problemsOf(copy, Catalog.read(copy).flushedSequence() + 1));
                final List<Path> logs = LogSync.logsOf(copy);
                if (!logs.isEmpty()) {
                    final Path newest = logs.get(logs.size() - 1);
                    assertEquals(Files.size(newest), Stores.endOfWrites(newest));
                }
                try (Database read = Database.open(copy, Database.Access.READ_ONLY, DiskOptions.LEAST_MEMORY_BYTES)) {
                    assertTrue(
                            read.db().getLatestSequenceNumber() >= copies.get().get(i));
                }
            }
        }
    }

    @Test
    void shouldKnowThatACutWriteCanComeBackWhenItEndsInZeros() throws Exception {
        for (final byte last : new byte[] {0, 1}) {
            final Path data = temp.resolve("data-" + last);
            final Path killed = temp.resolve("killed-" + last);
            final byte[] value = new byte[6_000];
            value[value.length - 1] = last;
            try (Database database = Database.open(data, Database.Access.CREATE, DiskOptions.LEAST_MEMORY_BYTES);
                    WriteBatch batch = new WriteBatch()) {
                batch.put(Stores.bytes("key"), value);
                database.db().write(database.synced(), batch);
                Stores.crashed(data, killed);
                // As a full disk leaves it.
                Files.write(oldestLog(killed), Arrays.copyOf(Files.readAllBytes(oldestLog(killed)), 4_096));
                new LogPadding(killed, new FolderWatch(temp, data), ByteBuffer::allocate).prepare(100);

                try (Database read = Database.open(killed, Database.Access.READ_ONLY, DiskOptions.LEAST_MEMORY_BYTES)) {
                    assertEquals(last == 0, read.db().get(Stores.bytes("key")) != null);
                }
                assertEquals(last == 0, LogPadding.canComplete(batch));
            }
        }
    }

    @Test
    void shouldPadOnlyItsOwnLogWhenAnotherFileEndsInLog() throws Exception {
        final Path data = temp.resolve("data");
        try (Database database = Database.open(data, Database.Access.CREATE, DiskOptions.LEAST_MEMORY_BYTES)) {
            final Path log = oldestLog(data);
            final Path other = Files.writeString(data.resolve("quorate.log"), "text");
            final LogPadding padding = paddingOf(data);

            put(database, padding, 1);
            put(database, padding, 2);

            assertEquals(4, Files.size(other));
            assertEquals(LogPadding.STEP_BYTES, Files.size(log));
        }
    }

    @Test
    void shouldWriteWithoutPaddingWhenMemoryIsShort() throws Exception {
        final Path data = temp.resolve("data");
        final Path unlistable = (Path) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Path.class}, (path, method, arguments) -> {
                    if (method.getName().equals("toString")) {
                        return data.toString();
                    }
                    throw new OutOfMemoryError("as the test wants");
                });
        try (Database database = Database.open(data, Database.Access.CREATE, DiskOptions.LEAST_MEMORY_BYTES)) {
            put(database, new LogPadding(unlistable, new FolderWatch(temp, data), ByteBuffer::allocate), 1);

            assertEquals(1, database.db().getLatestSequenceNumber());
        }
    }

    private LogPadding paddingOf(final Path database) throws IOException {
        return new LogPadding(database, new FolderWatch(temp, database), ByteBuffer::allocate);
    }

    private static void put(final Database database, final LogPadding padding, final long number)
            throws RocksDBException {
        padding.prepare(100);
        database.db().put(database.synced(), Stores.bytes("key-" + number), Stores.bytes("v".repeat(80)));
    }

    private static Path oldestLog(final Path database) throws IOException {
        return LogSync.logsOf(database).get(0);
    }

    private static List<String> problemsOf(final Path database, final long firstNumber) throws IOException {
        final List<String> problems = new ArrayList<>();
        WriteAheadLogs.check(LogSync.logsOf(database), firstNumber, true, problems::add);
        return problems;
    }
}
