package io.quorate.rocksdb.internal.space;

import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.FileSizes;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps RocksDB's own compactions from filling the disk, which would fail deletes and leases too. It adjusts the
 * {@link FileSizes}, and holds compactions back while older files are too large for the space. Thread-safe.
 */
public final class CompactionGuard {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionGuard.class);

    private final Database database;
    private final DiskSpace space;
    private long seenFileBytes = -1;
    private long largestCompactionBytes;
    private boolean isPaused;
    private volatile long largestFileBytes;
    private volatile long upperBytes;
    private volatile boolean isHolding;

    public CompactionGuard(final Database database, final DiskSpace space) {
        this.database = database;
        this.space = space;
    }

    /** What one compaction may take. The rest is for the writes that come meanwhile. */
    static long roomBytes(final SpaceReading reading) {
        return Math.max(0, reading.freeBytes() - SpaceReading.LAST_BYTES) / 4 * 3;
    }

    /** Waits for the disk. Returns the space that it found. */
    public synchronized SpaceReading adjust() {
        final SpaceReading reading = space.measure();
        if (reading.freeBytes() < SpaceReading.LAST_BYTES) {
            // To change an option, RocksDB writes a file.
            return reading;
        }
        final FileSizes sizes = FileSizes.of(reading.freeBytes(), reading.reserveBytes());
        try {
            // The sizes decide which level is the base. They may also make a compaction due, so that must wait.
            final boolean isResized = !sizes.equals(database.sizes());
            if (isResized) {
                database.limit(sizes, isPaused || !sizes.isAmple());
            }
            if (!sizes.isAmple() && (isResized || isPaused || reading.fileBytes() != seenFileBytes)) {
                final Levels levels = new Levels(database);
                seenFileBytes = reading.fileBytes();
                largestCompactionBytes = levels.largestCompactionBytes();
                largestFileBytes = levels.largestFileBytes();
                upperBytes = levels.upperBytes();
            }
            isHolding = !sizes.isAmple() && largestCompactionBytes > roomBytes(reading);
            database.limit(sizes, isPaused || isHolding);
        } catch (final RocksDBException e) {
            LOG.debug("compactions cannot be adjusted to the free space; the next call tries again", e);
        }
        return reading;
    }

    /** While paused, RocksDB starts no compaction by itself, even one that would fit. */
    synchronized void pause() {
        isPaused = true;
        adjust();
    }

    /** Takes effect with the next adjustment, which never comes in a store that has failed. */
    synchronized void resume() {
        isPaused = false;
    }

    boolean isHolding() {
        return isHolding;
    }

    /** Current only while space is not ample. */
    long largestFileBytes() {
        return largestFileBytes;
    }

    /** See {@link Levels#upperBytes}. Current only while space is not ample. */
    long upperBytes() {
        return upperBytes;
    }
}
