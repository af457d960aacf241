package io.quorate.rocksdb.internal.space;

import io.quorate.node.Reserve;
import io.quorate.node.RingPlace;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.time.Env;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the space of dead data back, by rewriting the store when the {@link RewriteSchedule} says so. RocksDB compacts
 * by the bytes that are written, and a tombstone has few, so it might keep a dead value for ever.
 *
 * <p>It also rewrites the files of older releases, whose filters and indexes are not partitioned. One thread.
 */
public final class Compactor {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
    private static final long LOOK_MS = 250;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int MAX_POLLS = 3_000;

    /** Space returns with each slice. But each also flushes, and compacts level 0, so they must not be small. */
    private static final long SLICE_BYTES = 1L << 30;

    private static final byte[] FIRST_PLACE = {0};

    private final Database database;
    private final DiskSpace space;
    private final CompactionGuard guard;
    private final DeadData dead;
    private final BooleanSupplier mayCompact;
    private final Env env;
    private final FileDivider divider;
    private final RewriteSchedule schedule;
    private final CompactRangeOptions options;
    private final Set<String> oldFiles = new HashSet<>();
    private long rawBytesAtStart;
    private long packedBytesAtStart;
    private boolean isStuck;

    public Compactor(
            final Database database,
            final DiskSpace space,
            final CompactionGuard guard,
            final DeadData dead,
            final BooleanSupplier mayCompact,
            final Env env) {
        this.database = database;
        this.space = space;
        this.guard = guard;
        this.dead = dead;
        this.mayCompact = mayCompact;
        this.env = env;
        this.divider = new FileDivider(database, guard, mayCompact);
        this.schedule = new RewriteSchedule(env.nowNs());
        this.options = database.own(new CompactRangeOptions())
                .setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)
                .setCanceled(false);
    }

    /** To be called right after the start. */
    public void surveyFiles() {
        try {
            database.db().getPropertiesOfAllTables().forEach((path, file) -> {
                rawBytesAtStart += file.getRawKeySize() + file.getRawValueSize();
                packedBytesAtStart += file.getDataSize();
                if (file.getIndexPartitions() == 0) {
                    oldFiles.add(FileDivider.nameOf(path));
                }
            });
        } catch (final RocksDBException e) {
            LOG.warn("what was deleted before the start may keep its space: {}", e.getMessage());
        }
    }

    /** Whether the store needs it so soon that nothing should delay it. */
    public boolean isUrgent() {
        return guard.isHolding() || RewriteSchedule.isNearlyFull(space.usedBytes(), space.roomBytes(Reserve.NONE));
    }

    /**
     * Works until the store closes.
     *
     * @param liveBytesAtStart of all records, before compression. The rest of what the files had is dead
     */
    public void run(final long liveBytesAtStart, final CountDownLatch closing) throws InterruptedException {
        if (rawBytesAtStart > liveBytesAtStart) {
            dead.addBytes((long) (packedBytesAtStart * (1 - (double) liveBytesAtStart / rawBytesAtStart)));
        }
        while (!closing.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
            try {
                if (schedule.mayTry(env.nowNs()) && divideFiles()) {
                    rewriteIfDue();
                }
            } catch (final RocksDBException e) {
                schedule.noteFailure(env.nowNs());
                if (mayCompact.getAsBoolean()) {
                    LOG.warn(
                            "deleted values keep their space until the next try: if the disk is full, delete more"
                                    + " keys or enlarge it. RocksDB says: {}",
                            e.getMessage());
                }
            }
        }
    }

    /** False if compactions must end. */
    private boolean divideFiles() throws RocksDBException {
        while (mayCompact.getAsBoolean()) {
            if (!divider.step()) {
                return mayCompact.getAsBoolean();
            }
        }
        return false;
    }

    private void rewriteIfDue() throws RocksDBException {
        final SpaceReading reading = space.measure();
        final long beganNs = env.nowNs();
        if (schedule.isDue(beganNs, reading, dead.bytes(), guard.isHolding() ? 0 : guard.upperBytes())) {
            if (mayFit(reading)) {
                final long expectedBytes = reading.usedBytes() - dead.bytes();
                freeDeadData();
                schedule.noteSuccess(beganNs, env.nowNs());
                schedule.noteLeft(Math.min(space.usedBytes(), reading.usedBytes()) - expectedBytes);
                isStuck = false;
            } else if (!isStuck && reading.roomBytes(Reserve.ALL) <= 0) {
                isStuck = true;
                LOG.warn(
                        "deletes are refused, since the disk is too full to rewrite a file: remove other files or enlarge it, until {} MiB are free",
                        Math.max(reading.reserveBytes(), 2 * guard.largestFileBytes()) >> 20);
            }
        } else if (!oldFiles.isEmpty() && !isUrgent()) {
            rewrite(true);
        }
    }

    /** A compaction that is too large for the disk may still fit, since it writes only what is alive. */
    private boolean mayFit(final SpaceReading reading) throws RocksDBException {
        final double liveShare = Math.max(0, 1 - (double) dead.bytes() / Math.max(1, reading.usedBytes()));
        final long spareBytes = reading.freeBytes() - 2 * SpaceReading.LAST_BYTES;
        return spareBytes > 0
                && (!guard.isHolding()
                        || (guard.largestFileBytes() * liveShare < spareBytes && !new Levels(database).isCompacting()));
    }

    private void freeDeadData() throws RocksDBException {
        // Before the rewrite, which may miss what dies while it runs.
        final long deadBytes = dead.takeBytes();
        try {
            rewrite(false);
        } catch (final RocksDBException e) {
            dead.addBytes(deadBytes);
            throw e;
        } finally {
            space.noteRewrite();
        }
    }

    private void rewrite(final boolean onlyOldFiles) throws RocksDBException {
        final long slices = 1 + database.fileBytes() / SLICE_BYTES;
        final long tokens = Long.divideUnsigned(-1, slices);
        for (long slice = 0; slice < slices; slice++) {
            final byte[] start = slice == 0 ? FIRST_PLACE : RingPlace.of(slice * tokens);
            final byte[] end = RingPlace.of((slice + 1) * tokens);
            if (onlyOldFiles && !hasOldFile(start, end)) {
                continue;
            }
            // A slice can take minutes. A flush writes by path, so it must not follow the loss of the folder.
            if (!mayCompact.getAsBoolean()) {
                return;
            }
            // The compaction would flush too, but then the divider would not see that file.
            database.flush();
            try {
                if (space.roomBytes(Reserve.NONE) <= 0 && mayCompact.getAsBoolean()) {
                    pauseOtherCompactions();
                }
                if (!divideFiles()) {
                    return;
                }
                database.db().compactRange(null, start, end, options);
            } finally {
                guard.resume();
            }
        }
        oldFiles.clear();
    }

    /**
     * A full disk has space for one compaction at a time. Another one could also move tombstones to a level that the rewrite skips, and
     * nothing would free their values afterwards.
     */
    private void pauseOtherCompactions() throws RocksDBException {
        guard.pause();
        for (int i = 0; i < MAX_POLLS && mayCompact.getAsBoolean() && new Levels(database).isCompacting(); i++) {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private boolean hasOldFile(final byte[] start, final byte[] end) {
        return database.db().getLiveFilesMetaData().stream()
                .anyMatch(file -> oldFiles.contains(FileDivider.nameOf(file.fileName()))
                        && Arrays.compareUnsigned(file.smallestKey(), end) <= 0
                        && Arrays.compareUnsigned(file.largestKey(), start) >= 0);
    }

    /** Ends a compaction that is under way. On any thread; the database must be open. */
    public void cancel() {
        options.setCanceled(true);
    }
}
