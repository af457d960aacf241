package io.quorate.rocksdb;

import io.quorate.node.RingPlace;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the space of dropped keys back. RocksDB compacts only as writes come, so a quiet store would keep it for ever.
 *
 * <p>It rewrites the store when a tenth of the keys are gone and no more are going. So a dropped key costs at most nine rewritten ones.
 *
 * <p>It also rewrites the files of older releases, whose filters and indexes are not partitioned.
 */
final class Compactor {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
    private static final long QUIET_S = 2;
    private static final long AGAIN_S = 600;
    private static final int KEPT_PER_DROPPED = 9;
    /** The old files of a slice stay until the new ones are complete. */
    private static final long SLICE_BYTES = 256L << 20;
    /** RocksDB's limit for one compaction, with a margin. A small file may span the ring, and draws the files below it into a slice. */
    private static final long LARGEST_COMPACTION_BYTES = 2L << 30;

    private final Database database;
    private final Committer committer;
    private final Damages damages;
    private final LongSupplier spareBytes;
    private final CompactRangeOptions options;
    private final Set<String> oldFiles = new HashSet<>();

    Compactor(
            final Database database, final Committer committer, final Damages damages, final LongSupplier spareBytes) {
        this.damages = damages;
        this.spareBytes = spareBytes;
        this.database = database;
        this.committer = committer;
        this.options = database.own(new CompactRangeOptions())
                .setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)
                .setCanceled(false);
    }

    void run(final CountDownLatch closing) throws InterruptedException {
        long compacted = 0;
        for (final Map.Entry<String, TableProperties> file : filesAtStart().entrySet()) {
            compacted -= file.getValue().getNumDeletions();
            if (file.getValue().getIndexPartitions() == 0) {
                oldFiles.add(nameOf(file.getKey()));
            }
        }
        long seen = 0;

        long pauseS = QUIET_S;
        while (!closing.await(pauseS, TimeUnit.SECONDS) && !committer.isFailed() && !damages.hasDamagedBlock()) {
            final long dropped = committer.droppedCount();
            pauseS = QUIET_S;
            try {
                if (dropped == seen && (dropped - compacted) * KEPT_PER_DROPPED > committer.keyCount()) {
                    compact(false);
                    compacted = dropped;
                } else if (!oldFiles.isEmpty()) {
                    compact(true);
                }
                oldFiles.clear();
            } catch (final RocksDBException | IOException e) {
                LOG.warn("dropped keys keep their space for now, and files their layout: {}", e.getMessage());
                pauseS = AGAIN_S;
            }
            seen = dropped;
        }
    }

    private Map<String, TableProperties> filesAtStart() {
        try {
            return database.db().getPropertiesOfAllTables();
        } catch (final RocksDBException e) {
            LOG.warn("keys that were dropped before the start may keep their space: {}", e.getMessage());
            return Map.of();
        }
    }

    private void compact(final boolean onlyOldFiles) throws RocksDBException, IOException {
        final long bytes = database.db().getLongProperty("rocksdb.total-sst-files-size");
        final long slices = 1 + bytes / SLICE_BYTES;
        final long tokens = Long.divideUnsigned(-1, slices);
        final long neededBytes = Math.min(2 * bytes, LARGEST_COMPACTION_BYTES);
        for (long slice = 0; slice < slices; slice++) {
            final byte[] start = RingPlace.of(slice * tokens);
            final byte[] end = RingPlace.of((slice + 1) * tokens);
            if (onlyOldFiles && !hasOldFile(start, end)) {
                continue;
            }
            if (damages.hasDamagedBlock()) {
                throw new IOException("a rewrite would meet the damaged block");
            }
            if (spareBytes.getAsLong() < neededBytes) {
                throw new IOException("the disk needs " + neededBytes + " spare bytes to rewrite their files");
            }
            database.db().compactRange(null, start, end, options);
        }
    }

    private boolean hasOldFile(final byte[] start, final byte[] end) {
        return database.db().getLiveFilesMetaData().stream()
                .anyMatch(file -> oldFiles.contains(nameOf(file.fileName()))
                        && Arrays.compareUnsigned(file.smallestKey(), end) <= 0
                        && Arrays.compareUnsigned(file.largestKey(), start) >= 0);
    }

    private static String nameOf(final String path) {
        return new File(path).getName();
    }

    /** Ends a compaction that is under way. The database must be open. */
    void cancel() {
        options.setCanceled(true);
    }
}
