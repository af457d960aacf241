package io.quorate.rocksdb.internal.space;

import io.quorate.node.Reserve;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.DiskReserve;
import io.quorate.rocksdb.internal.database.WriteErrors;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a store and its disk, and adds what was written since. Thread-safe; only measuring waits, for the file
 * system and for RocksDB's lock.
 */
public final class DiskSpace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);
    private static final long MIB = 1 << 20;

    /** More than any disk has, and still safe to add to. */
    private static final long UNLIMITED_BYTES = 1L << 60;

    /** Some seconds: RocksDB looks every five whether it can write again. */
    private static final int MEASUREMENTS_AFTER_REFUSAL = 24;

    private record Measured(SpaceReading reading, long writtenBytes) {}

    private final Path folder;
    private final Database database;
    private final LongSupplier freeBytes;
    private final long memoryBytes;

    /** A write buffer's filter and first block, which are no data. */
    private final long emptyBufferBytes;

    private final AtomicLong writtenBytes = new AtomicLong();
    private final AtomicLong measurementCount = new AtomicLong();
    private volatile Measured last = new Measured(new SpaceReading(0, 0, 0, 0, 0), 0);
    private volatile long refusesUntilCount;
    private volatile @Nullable String blockage;
    private long borrowsFromBytes = Long.MAX_VALUE;

    public DiskSpace(final Path folder, final Database database, final LongSupplier freeBytes, final long memoryBytes) {
        this.folder = folder;
        this.database = database;
        this.freeBytes = freeBytes;
        this.memoryBytes = memoryBytes;
        this.emptyBufferBytes = database.writeBufferBytes();
        measure();
    }

    /** Tells the free bytes on the disk of a folder. */
    public static LongSupplier gaugeOf(final Path folder) {
        try {
            final FileStore disk = Files.getFileStore(folder);
            return () -> freeBytesOf(disk);
        } catch (final IOException e) {
            // The table of mounts may lack the disk, as it does in a chroot.
            return folder.toFile()::getUsableSpace;
        }
    }

    private static long freeBytesOf(final FileStore disk) {
        try {
            return Math.min(UNLIMITED_BYTES, disk.getUsableSpace());
        } catch (final IOException e) {
            // Assume that there is space: if the disk is full, the write itself fails.
            return UNLIMITED_BYTES;
        }
    }

    /** The database must be open. */
    synchronized SpaceReading measure() {
        final long written = writtenBytes.get();
        final long buffer = Math.max(0, database.writeBufferBytes() - emptyBufferBytes);
        final long files = database.fileBytes();
        final long free = freeBytes.getAsLong();
        final long used = files + buffer;
        final long reserve = DiskReserve.bytesFor(used + free, memoryBytes);
        final long live = database.liveFileBytes() + buffer;
        borrowsFromBytes = free >= reserve / 2 ? live : Math.min(borrowsFromBytes, live);
        final SpaceReading reading = new SpaceReading(files, buffer, free, reserve, live - borrowsFromBytes);
        last = new Measured(reading, written);
        measurementCount.incrementAndGet();
        return reading;
    }

    /** Measures if so much was written that the estimate may be far off. */
    public void measureIfStale() {
        final Measured known = last;
        if (writtenSince(known) > known.reading.freeBytes() / 16) {
            measure();
        }
    }

    /** A rewrite has freed what it can, so that deletes have nothing to wait for. */
    synchronized void noteRewrite() {
        borrowsFromBytes = Long.MAX_VALUE;
        measure();
    }

    /** Only for the thread that writes. */
    public void noteWritten(final long bytes) {
        writtenBytes.setRelease(writtenBytes.getPlain() + bytes);
        if (refusesUntilCount != 0) {
            refusesUntilCount = 0;
        }
    }

    /** The disk refused a write although there seemed to be space. Only for the thread that writes. */
    public void noteRefusal() {
        measure();
        refusesUntilCount = measurementCount.get() + MEASUREMENTS_AFTER_REFUSAL;
    }

    /** The disk has {@linkplain WriteErrors#isRefusedAppend refused a write for good}. Reads go on. */
    public void block(final RocksDBException cause) {
        blockage = WriteErrors.refusal(folder, cause);
        LOG.error("this store takes no more writes, because {}", blockage);
    }

    /** {@return why the store takes no writes before its next start, and what to do; null if it does} */
    public @Nullable String blockage() {
        return blockage;
    }

    /** See {@link SpaceReading#roomBytes}. */
    public long roomBytes(final Reserve reserve) {
        final Measured known = last;
        return known.reading.roomBytes(reserve) - writtenSince(known);
    }

    public long usedBytes() {
        final Measured known = last;
        return known.reading.usedBytes() + writtenSince(known);
    }

    public long allowedBytes() {
        final SpaceReading reading = last.reading;
        final long room = reading.roomBytes(Reserve.NONE);
        return Math.max(0, reading.usedBytes() + (hasRefused() ? Math.min(0, room) : room));
    }

    /** Why a write is refused, and what to do. */
    public String problem(final Reserve reserve) {
        final Measured known = last;
        final String figures = "the disk of " + folder + " is full: the store takes " + usedBytes() / MIB + " MiB, "
                + Math.max(0, known.reading.freeBytes() - writtenSince(known)) / MIB + " MiB are free, and ";
        if (hasRefused() || reserve == Reserve.ALL) {
            return figures + (hasRefused() ? "it refused a write" : "compaction needs these")
                    + ": try again, and if that does not help, remove other files or enlarge the disk";
        }
        return figures + "new data must leave " + known.reading.reserveBytes() / MIB
                + " MiB: delete keys, or enlarge the disk";
    }

    private boolean hasRefused() {
        return blockage != null || measurementCount.get() < refusesUntilCount;
    }

    private long writtenSince(final Measured known) {
        return writtenBytes.get() - known.writtenBytes;
    }
}
