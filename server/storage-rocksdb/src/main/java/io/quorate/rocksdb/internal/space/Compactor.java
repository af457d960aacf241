package io.quorate.rocksdb.internal.space;

import io.quorate.node.Reserve;
import io.quorate.node.RingPlace;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.time.Env;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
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

    private static final int ERASURE_TRIES = 3;

    static final byte[] FIRST_PLACE = {0};

    private enum Purpose {
        OLD_FILES,
        SPACE,
        ERASURE
    }

    private final Database database;
    private final Path folder;
    private final ErasureRequests erasures = new ErasureRequests();
    private final DiskSpace space;
    private final CompactionGuard guard;
    private final DeadData dead;
    private final BooleanSupplier mayCompact;
    private final Env env;
    private final FileDivider divider;
    private final RewriteSchedule schedule;
    private final CompactRangeOptions options;
    private final CompactRangeOptions erasureOptions;
    private final Set<String> oldFiles = new HashSet<>();
    private long rawBytesAtStart;
    private long packedBytesAtStart;
    private boolean isStuck;

    public Compactor(
            final Database database,
            final Path folder,
            final DiskSpace space,
            final CompactionGuard guard,
            final DeadData dead,
            final BooleanSupplier mayCompact,
            final Env env) {
        this.database = database;
        this.folder = folder;
        this.space = space;
        this.guard = guard;
        this.dead = dead;
        this.mayCompact = mayCompact;
        this.env = env;
        this.divider = new FileDivider(database, guard, mayCompact);
        this.schedule = new RewriteSchedule(env.nowNs());
        this.options = optionsOf(database, BottommostLevelCompaction.kForceOptimized);
        // The optimised way skips old files that lie behind a new one.
        this.erasureOptions = optionsOf(database, BottommostLevelCompaction.kForce);
    }

    private static CompactRangeOptions optionsOf(final Database database, final BottommostLevelCompaction lowestLevel) {
        return database.own(new CompactRangeOptions())
                .setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(lowestLevel)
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

    public ErasureRequests erasures() {
        return erasures;
    }

    /** Whether the store or an operator needs it so soon that nothing should delay it. */
    public boolean isUrgent() {
        return !erasures.isEmpty()
                || guard.isHolding()
                || RewriteSchedule.isNearlyFull(space.usedBytes(), space.roomBytes(Reserve.NONE));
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
            final CompletableFuture<Boolean> request = erasures.take();
            if (request != null) {
                serve(request);
            }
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

    private void serve(final CompletableFuture<Boolean> request) {
        try {
            erase();
            request.complete(true);
        } catch (final RocksDBException | IOException | RuntimeException | OutOfMemoryError e) {
            request.completeExceptionally(mayCompact.getAsBoolean() ? e : new IOException(ErasureRequests.STOPPED, e));
        }
    }

    private void erase() throws RocksDBException, IOException {
        for (int i = 0; i < ERASURE_TRIES && divideFiles(); i++) {
            if (!mayFit(space.measure())) {
                throw new IOException("its disk is too full to rewrite a file: remove other files or enlarge it");
            }
            // A flush writes by path, so it must not follow the loss of the folder.
            if (!mayCompact.getAsBoolean()) {
                break;
            }
            final ErasureProof proof = new ErasureProof(database, folder);
            if (freeDeadData(Purpose.ERASURE) && proof.areLiveFilesClean()) {
                proof.awaitDeletions(mayCompact);
                return;
            }
        }
        throw new IOException(
                "RocksDB has left some files as they were: repeat the command when the node has fewer writes");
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
                freeDeadData(Purpose.SPACE);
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
            rewrite(Purpose.OLD_FILES);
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

    private boolean freeDeadData(final Purpose purpose) throws RocksDBException {
        // Before the rewrite, which may miss what dies while it runs.
        final long deadBytes = dead.takeBytes();
        boolean isDone = false;
        try {
            isDone = rewrite(purpose);
            return isDone;
        } finally {
            dead.addBytes(isDone ? 0 : deadBytes);
            space.noteRewrite();
        }
    }

    /** Returns whether it has rewritten every slice, and for an erasure, whether no other compaction ran meanwhile. */
    private boolean rewrite(final Purpose purpose) throws RocksDBException {
        final long slices = 1 + database.fileBytes() / SLICE_BYTES;
        final long tokens = Long.divideUnsigned(-1, slices);
        for (long slice = 0; slice < slices; slice++) {
            final byte[] start = slice == 0 ? FIRST_PLACE : RingPlace.of(slice * tokens);
            final byte[] end = RingPlace.of((slice + 1) * tokens);
            if (purpose == Purpose.OLD_FILES && !hasOldFile(start, end)) {
                continue;
            }
            // A slice can take minutes. A flush writes by path, so it must not follow the loss of the folder.
            if (!mayCompact.getAsBoolean()) {
                return false;
            }
            // The compaction would flush too, but then the divider would not see that file.
            database.flush();
            try {
                if ((purpose == Purpose.ERASURE || space.roomBytes(Reserve.NONE) <= 0) && mayCompact.getAsBoolean()) {
                    pauseOtherCompactions();
                }
                if (!divideFiles() || (purpose == Purpose.ERASURE && new Levels(database).isCompacting())) {
                    return false;
                }
                database.db().compactRange(null, start, end, purpose == Purpose.ERASURE ? erasureOptions : options);
            } finally {
                guard.resume();
            }
        }
        oldFiles.clear();
        return true;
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
        erasureOptions.setCanceled(true);
    }
}
