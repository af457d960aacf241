package io.quorate.rocksdb.internal.space;

import io.quorate.rocksdb.internal.database.Database;
import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.CompactionOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/**
 * Divides compactions that no longer fit on the disk into steps that do. They come from files that were written when
 * there was more space, or by an older release. One thread.
 */
final class FileDivider {
    private static final int FILES_PER_MERGE = 8;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int MAX_POLLS = 200;

    private final Database database;
    private final CompactionGuard guard;
    private final BooleanSupplier mayCompact;

    /** Files of a single block, for example. */
    private final Set<String> indivisible = new HashSet<>();

    FileDivider(final Database database, final CompactionGuard guard, final BooleanSupplier mayCompact) {
        this.database = database;
        this.guard = guard;
        this.mayCompact = mayCompact;
    }

    /** Does one step. False if none is needed, or none is possible now. */
    boolean step() throws RocksDBException {
        // Gets that began before the last step may still use its inputs.
        for (int i = 0; i < MAX_POLLS && guard.isHolding() && database.fileBytes() > database.liveFileBytes(); i++) {
            LockSupport.parkNanos(POLL_NS);
        }
        // The folder may have been replaced during that wait, and what follows writes by path.
        if (!mayCompact.getAsBoolean()) {
            return false;
        }
        database.deleteObsoleteFiles();
        final SpaceReading reading = guard.adjust();
        final long roomBytes = CompactionGuard.roomBytes(reading);
        if (!guard.isHolding() && !isBulky(guard.largestFileBytes(), roomBytes)) {
            return false;
        }
        final Levels levels = new Levels(database);
        final long spareBytes = reading.freeBytes() - 2 * SpaceReading.LAST_BYTES;
        return !levels.isCompacting()
                && (cutFile(levels, roomBytes, spareBytes)
                        || (guard.isHolding()
                                && (drainTop(levels, roomBytes, spareBytes) || mergeNewest(levels, roomBytes))));
    }

    /** Such a file must be cut while there is still space for its copy. */
    private boolean isBulky(final long fileBytes, final long roomBytes) {
        return fileBytes > 3 * database.sizes().fileBytes() && fileBytes > roomBytes / 4;
    }

    /** Cuts a file that is large, or draws too many others into its compaction. */
    private boolean cutFile(final Levels levels, final long roomBytes, final long spareBytes) throws RocksDBException {
        for (int level = levels.last(); level >= levels.base(); level--) {
            for (final SstFileMetaData file : levels.files(level)) {
                final long bytes = levels.compactionBytes(level, file);
                final int countBelow = levels.below(level, file).size();
                final boolean isWide = bytes > roomBytes && countBelow > 2;
                if ((isWide || isBulky(file.size(), roomBytes))
                        && file.size() < spareBytes
                        && !indivisible.contains(nameOf(file.fileName()))) {
                    final long pieceCount = Math.min(countBelow, 3 * bytes / Math.max(1, roomBytes)) + 1;
                    final List<String> pieces = compact(List.of(file), level, file.size() / pieceCount);
                    if (pieces.size() == 1) {
                        indivisible.add(nameOf(pieces.get(0)));
                    }
                    return true;
                }
            }
        }
        return false;
    }

    /** Moves one file out of level 0 or the base level, which RocksDB would compact all at once. */
    private boolean drainTop(final Levels levels, final long roomBytes, final long spareBytes) throws RocksDBException {
        final int base = levels.base();
        if (levels.bytes(0) + levels.bytes(base) <= roomBytes) {
            return false;
        }
        final List<SstFileMetaData> top = levels.files(0);
        if (!top.isEmpty()) {
            final SstFileMetaData oldest = top.get(top.size() - 1);
            final boolean isBaseSmall = levels.bytes(base) < roomBytes / 4;
            if (oldest.size() + levels.bytes(base) < (isBaseSmall ? spareBytes : roomBytes)) {
                compact(List.of(oldest), base, Long.MAX_VALUE);
                return true;
            }
        }
        for (final SstFileMetaData file : levels.files(base)) {
            if (base < levels.last() && levels.compactionBytes(base, file) < spareBytes) {
                compact(List.of(file), base + 1, Long.MAX_VALUE);
                return true;
            }
        }
        return false;
    }

    /** Keeps the renewals of leases from piling up in level 0, for as long as nothing else fits. */
    private boolean mergeNewest(final Levels levels, final long roomBytes) throws RocksDBException {
        final List<SstFileMetaData> top = levels.files(0);
        int count = 0;
        while (count < top.size() && Levels.bytesOf(top.subList(0, count + 1)) < roomBytes / 2) {
            count++;
        }
        if (count < FILES_PER_MERGE) {
            return false;
        }
        compact(top.subList(0, count), 0, Long.MAX_VALUE);
        return true;
    }

    /** RocksDB adds the files of the target level that overlap. */
    private List<String> compact(final List<SstFileMetaData> files, final int level, final long pieceBytes)
            throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()) {
            options.setCompression(Database.COMPRESSION)
                    .setOutputFileSizeLimit(
                            Math.min(pieceBytes, database.sizes().fileBytes()));
            return database.db()
                    .compactFiles(
                            options,
                            files.stream().map(SstFileMetaData::fileName).toList(),
                            level,
                            0,
                            null);
        }
    }

    static String nameOf(final String path) {
        return new File(path).getName();
    }
}
