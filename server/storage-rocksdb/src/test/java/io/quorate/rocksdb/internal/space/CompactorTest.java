package io.quorate.rocksdb.internal.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.node.DiskOptions;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.testkit.FakeEnv;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An empty folder takes the place of the store's amid a rewrite. RocksDB writes by path, and must put nothing there. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "open files cannot be moved")
@Timeout(60)
class CompactorTest {
    private static final long MEMORY_BYTES = DiskOptions.LEAST_MEMORY_BYTES;
    private static final long AMPLE_BYTES = 1L << 40;

    /** Too little for new data, and enough for a rewrite. */
    private static final long SCARCE_BYTES = 24L << 20;

    private final CountDownLatch lost = new CountDownLatch(1);

    @TempDir
    private Path temp;

    private Path folder;
    private Database database;
    private DiskSpace space;
    private CompactionGuard guard;
    private long freeBytes = AMPLE_BYTES;
    private BooleanSupplier isLostAtMeasurement = () -> false;
    private BooleanSupplier isLostAtCheck = () -> false;

    /** With one key in both a file and the write buffer, so that a flush and a compaction each have something to write. */
    @BeforeEach
    void open() throws Exception {
        folder = Files.createDirectory(temp.resolve("db"));
        database = Database.open(folder, Database.Access.CREATE, MEMORY_BYTES, MEMORY_BYTES, freeBytes);
        database.db().put(Stores.bytes("k"), Stores.bytes("old"));
        database.flush();
        database.db().put(Stores.bytes("k"), Stores.bytes("new"));
        space = new DiskSpace(folder, database, this::measureFreeBytes, MEMORY_BYTES);
        guard = new CompactionGuard(database, space);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void shouldNotFlushWhenTheFolderIsLostBeforeASlice() throws Exception {
        // The first measurement is the divider's. The second finds that a rewrite is due.
        final AtomicInteger measurements = new AtomicInteger();
        isLostAtMeasurement = () -> measurements.incrementAndGet() == 2;

        rewriteUntilLost();

        assertNothingWritten();
    }

    @Test
    void shouldWriteNoOptionsWhenTheFolderOfAFullStoreIsLostRightAfterTheFlush() throws Exception {
        freeBytes = SCARCE_BYTES;
        isLostAtMeasurement = afterNextFlush();
        isLostAtCheck = afterNextFlush();

        rewriteUntilLost();

        assertNothingWritten();
    }

    @Test
    void shouldNotCompactWhenTheFolderIsLostDuringTheDividersLastStep() throws Exception {
        isLostAtMeasurement = afterNextFlush();

        rewriteUntilLost();

        assertNothingWritten();
    }

    @Test
    void shouldWriteNoOptionsWhenTheFolderIsLostBeforeTheDividerHasWaited() throws Exception {
        // Less space calls for smaller files, and RocksDB writes each change of its options to a file.
        freeBytes = SCARCE_BYTES;
        replaceFolderIf(() -> true);

        assertFalse(new FileDivider(database, guard, this::mayCompact).step());

        assertNothingWritten();
    }

    private BooleanSupplier afterNextFlush() {
        final long before = database.fileBytes();
        return () -> database.fileBytes() > before;
    }

    private void rewriteUntilLost() throws InterruptedException {
        final FakeEnv env = new FakeEnv();
        final DeadData dead = new DeadData();
        dead.addBytes(space.usedBytes());
        final Compactor compactor = new Compactor(database, folder, space, guard, dead, this::mayCompact, env);
        env.advanceNs(TimeUnit.HOURS.toNanos(1));
        compactor.run(0, lost);
    }

    private long measureFreeBytes() {
        replaceFolderIf(isLostAtMeasurement);
        return freeBytes;
    }

    private boolean mayCompact() {
        replaceFolderIf(isLostAtCheck);
        return lost.getCount() > 0;
    }

    private void replaceFolderIf(final BooleanSupplier isDue) {
        if (lost.getCount() > 0 && isDue.getAsBoolean()) {
            try {
                Files.move(folder, temp.resolve("away"));
                Files.createDirectory(folder);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            lost.countDown();
        }
    }

    private void assertNothingWritten() {
        assertEquals(Set.of(), Set.of(folder.toFile().list()));
    }
}
