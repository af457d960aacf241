package io.quorate.rocksdb.internal;

import io.quorate.node.DiskOptions;
import io.quorate.node.HashTree;
import io.quorate.node.NodeReply;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.StoreFacts;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.memory.KeyBatch;
import io.quorate.node.internal.memory.Prefetcher;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.CleanupReader;
import io.quorate.node.internal.store.FileRewriter;
import io.quorate.ring.KeyHash;
import io.quorate.ring.StoreCondition;
import io.quorate.rocksdb.internal.backup.BackupRequests;
import io.quorate.rocksdb.internal.backup.StoreBackup;
import io.quorate.rocksdb.internal.commit.BatchDecider;
import io.quorate.rocksdb.internal.commit.Committer;
import io.quorate.rocksdb.internal.commit.LogPadding;
import io.quorate.rocksdb.internal.commit.StoreQueue;
import io.quorate.rocksdb.internal.commit.TreeBuilder;
import io.quorate.rocksdb.internal.database.Damages;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreSummary;
import io.quorate.rocksdb.internal.database.Users;
import io.quorate.rocksdb.internal.folder.DiskWatch;
import io.quorate.rocksdb.internal.folder.FileWatch;
import io.quorate.rocksdb.internal.folder.FolderWatch;
import io.quorate.rocksdb.internal.folder.StoreFolder;
import io.quorate.rocksdb.internal.read.CachedTwins;
import io.quorate.rocksdb.internal.read.LookupPool;
import io.quorate.rocksdb.internal.read.NameFilter;
import io.quorate.rocksdb.internal.read.RangeScan;
import io.quorate.rocksdb.internal.read.RangesPass;
import io.quorate.rocksdb.internal.read.Reads;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.rocksdb.internal.space.CompactionGuard;
import io.quorate.rocksdb.internal.space.Compactor;
import io.quorate.rocksdb.internal.space.DiskSpace;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps keys in a RocksDB. {@link Reads} answers reads, and {@link Committer} does all stores.
 */
final class RocksEngine implements StorageEngine, Prefetcher, CleanupReader, FileRewriter {
    private static final Logger LOG = LoggerFactory.getLogger(RocksEngine.class);

    private static final long CLOSE_TIMEOUT_MS = 30_000;
    private static final long COPY_REQUESTS_MS = 250;
    private static final long WATCH_MS = 250;
    private static final long FILES_MS = 2_000;
    private static final int KEEPERS = 3;

    /** For a million names. Like the smallest record cache, it comes on top of the limit. */
    private static final long LEAST_FILTER_BYTES = 2 << 20;

    /** With this fraction of the cache's heap, the filter knows about ten times as many names as the cache has records. */
    private static final int FILTER_SHARE = 16;

    private final StoreFolder folder;
    private final Database database;
    private final KeyHash ringHash;
    private final StoreQueue queue;
    private final BatchDecider decider;
    private final Committer committer;
    private final Thread committing;
    private final Users users;
    private final Reads reads;
    private final Reads readAhead;
    private final NameFilter names;
    private final RecordCache cache;
    private final Damages damages;
    private final FolderWatch watch;
    private final ScheduledExecutorService keeper;
    private final DiskWatch stalls = new DiskWatch();
    private final ScheduledExecutorService stallTimer =
            Executors.newSingleThreadScheduledExecutor(threads("quorate-stall-watch"));
    private final TreeBuilder treeBuilder;
    private final Compactor compactor;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final DiskSpace space;
    private final CompactionGuard guard;

    /** Takes over an accepted folder and its open database, and closes both in the end. */
    @SuppressWarnings("FutureReturnValueIgnored") // repeated tasks report their failures themselves
    RocksEngine(
            final StoreFolder folder,
            final Database database,
            final StoreSummary summary,
            final KeyHash ringHash,
            final DiskOptions options,
            final Env env,
            final IntFunction<ByteBuffer> allocator,
            final LongSupplier freeBytes)
            throws IOException {
        this.folder = folder;
        this.database = database;
        this.ringHash = ringHash;
        this.space = new DiskSpace(folder.path(), database, freeBytes, options.memoryBytes());
        this.guard = new CompactionGuard(database, space);
        guard.adjust();
        this.users = new Users(this::closeNatives);
        this.damages = new Damages(database, folder.damageMark());
        this.watch = new FolderWatch(folder.path(), folder.database());
        folder.identity().guardBy(watch, stalls.facts);
        final long sharedBytes = (options.recordCacheBytes() - DiskOptions.LEAST_RECORD_CACHE_BYTES) / FILTER_SHARE;
        this.cache = new RecordCache(options.recordCacheBytes() - sharedBytes);
        this.names = new NameFilter(LEAST_FILTER_BYTES + sharedBytes, damages::isDamaged);
        final LookupPool lookups = new LookupPool(allocator);
        this.reads = new Reads(
                database, users, cache, names, lookups, damages, stalls.reads, env, threads("quorate-disk-read"));
        this.readAhead = new Reads(
                database, users, cache, names, lookups, damages, stalls.reads, env, threads("quorate-read-ahead"));
        final long batchBytes = options.memoryBytes() / 8;
        this.queue = new StoreQueue(readAhead, options.sync().equals(SyncMode.ALWAYS), batchBytes, allocator);
        this.decider = new BatchDecider(database, space, damages, cache, names, summary, batchBytes, allocator);
        this.committer = new Committer(
                database,
                queue,
                decider,
                new LogPadding(folder.database(), watch, allocator),
                options.sync(),
                space,
                watch,
                stalls,
                folder.damageMark(),
                folder.identity(),
                options.onFailure(),
                reads);
        this.committing = threads("quorate-commit").newThread(this::commit);
        // Several threads, so that neither a long backup nor a change of options delays the periodic sync.
        this.keeper = Executors.newScheduledThreadPool(KEEPERS, threads("quorate-store"));
        this.compactor =
                new Compactor(database, folder.database(), space, guard, decider.dead(), this::mayCompact, env);
        this.treeBuilder = new TreeBuilder(database, decider.tree().adder(ringHash), names, damages);
        users.enter();
        threads("quorate-upkeep").newThread(() -> keepUp(env)).start();
        users.enter();
        committing.start();
        if (!options.sync().equals(SyncMode.ALWAYS) && !options.sync().equals(SyncMode.NONE)) {
            final long everyNs = options.sync().intervalNs();
            keeper.scheduleWithFixedDelay(this::syncNow, everyNs, everyNs, TimeUnit.NANOSECONDS);
        }
        stallTimer.scheduleWithFixedDelay(stalls::tick, DiskWatch.TICK_MS, DiskWatch.TICK_MS, TimeUnit.MILLISECONDS);
        stallTimer.scheduleWithFixedDelay(reads::lookAfterReaders, WATCH_MS, WATCH_MS, TimeUnit.MILLISECONDS);
        stallTimer.scheduleWithFixedDelay(readAhead::lookAfterReaders, WATCH_MS, WATCH_MS, TimeUnit.MILLISECONDS);
        keeper.scheduleWithFixedDelay(this::lookAfterFolder, WATCH_MS, WATCH_MS, TimeUnit.MILLISECONDS);
        keeper.scheduleWithFixedDelay(this::lookAfterFiles, FILES_MS, FILES_MS, TimeUnit.MILLISECONDS);
        keeper.scheduleWithFixedDelay(
                () -> copyAsRequested(env), COPY_REQUESTS_MS, COPY_REQUESTS_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public long incarnationHigh() {
        return folder.identity().store().getMostSignificantBits();
    }

    @Override
    public long incarnationLow() {
        return folder.identity().store().getLeastSignificantBits();
    }

    @Override
    public boolean mayHaveAtomicKeys() {
        return folder.identity().allowsAtomicRecords();
    }

    @Override
    public StoreFacts facts() {
        return folder.identity();
    }

    @Override
    public boolean syncsInOrder() {
        return true;
    }

    @Override
    public void read(final ReplicaRequest request, final NodeReply reply) {
        if (committer.isFailed() || users.isShut()) {
            Reads.refuseAsClosed(reply);
            return;
        }
        final int length = request.keyLength();
        final byte[] key = reply.keyScratch(length);
        request.bytes().get(request.keyOffset(), key, 0, length);
        reads.read(ringHash.hash(key, 0, length), key, length, request.kind() == ReplicaRequest.READ, reply);
    }

    @Override
    public void prefetch(final KeyBatch keys) {
        final int count = keys.findTokens(ringHash);
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += cache.prefetchIndex(RecordCache.hashOf(keys.token(i), keys.lastByte(i)));
        }
        for (int i = 0; i < count; i++) {
            sum += cache.prefetchRecord(RecordCache.hashOf(keys.token(i), keys.lastByte(i)));
        }
        keys.keep(sum);
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        if (committer.isFailed()) {
            Reads.refuseAsClosed(reply);
            return;
        }
        final int length = request.keyLength();
        final byte[] key = reply.keyScratch(length);
        request.bytes().get(request.keyOffset(), key, 0, length);
        queue.submit(ringHash.hash(key, 0, length), key, request, reply);
    }

    @Override
    public void beginFrame() {
        queue.beginFrame();
        reads.beginFrame();
    }

    @Override
    public void endFrame() {
        reads.endFrame();
        queue.endFrame();
    }

    @Override
    public byte @Nullable [] scan(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Visitor visitor) {
        if (limitCount < 1) {
            throw new IllegalArgumentException("limitCount=" + limitCount + " must be 1 or more");
        }
        return scanBy(() -> RangeScan.run(database, start, end, limitCount, wantValues, visitor));
    }

    @Override
    public byte @Nullable [] scan(final List<Range> ranges, final boolean wantValues, final Visitor visitor) {
        return scanBy(() -> RangesPass.run(
                database, space.usedBytes(), new CachedTwins(cache, names), ranges, wantValues, visitor));
    }

    @Override
    public void lookUpVersion(final byte[] place, final Visitor visitor) {
        final byte[] key = RingPlace.keyOf(place);
        final NodeReply found = new NodeReply();
        if (reads.show(RingPlace.tokenOf(place), key, key.length, false, found) != RecordCache.HIT) {
            scan(place, Arrays.copyOf(place, place.length + 1), 1, false, visitor);
        } else if (found.result() != ReplicaReply.ABSENT) {
            visitor.visit(key, found);
        }
    }

    private byte @Nullable [] scanBy(final Supplier<byte @Nullable []> scan) {
        if (!users.enter()) {
            throw new IllegalStateException("the store is closed");
        }
        try {
            return scan.get();
        } catch (final IllegalStateException e) {
            damages.note(e.getCause());
            throw e;
        } finally {
            users.leave();
        }
    }

    @Override
    public CompletableFuture<Boolean> rewriteFiles() {
        return compactor.erasures().add();
    }

    @Override
    public @Nullable HashTree hashTree() {
        return treeBuilder.isDone() ? decider.tree() : null;
    }

    @Override
    public long entryCount() {
        return decider.keyCount();
    }

    /** {@return the size of the data's files and of what is not in them yet, in bytes} */
    @Override
    public long usedBytes() {
        return space.usedBytes();
    }

    @Override
    public long allowedBytes() {
        return space.allowedBytes();
    }

    /** A store that has failed, or takes no more writes, counts as stalled. A node inside an application keeps running with it. */
    @Override
    public StoreCondition condition() {
        final String failure = committer.failure();
        final String refusal = failure != null ? "it has stopped, because " + failure : space.blockage();
        return new StoreCondition(refusal != null ? refusal : stalls.stall(), damages.damage());
    }

    @Override
    public double cacheFill() {
        return cache.fillLevel();
    }

    @Override
    public long cacheMissCount() {
        return cache.missCount();
    }

    @Override
    public long tombstoneCount() {
        return decider.dead().tombstoneCount();
    }

    /** {@return how many batches were written; in the mode that always syncs, the number of syncs} */
    long commitCount() {
        return committer.commitCount();
    }

    @Override
    public void close() {
        closing.countDown();
        if (users.enter()) {
            compactor.cancel();
            users.leave();
        }
        queue.close();
        keeper.shutdown();
        stallTimer.shutdown();
        reads.finish();
        readAhead.finish();
        users.shut();
        if (Thread.currentThread() == committing) {
            // Called back from a store: the thread closes the rest when it has returned.
            return;
        }
        try {
            if (!users.awaitClosed(CLOSE_TIMEOUT_MS)) {
                LOG.warn("{} is still in use {} ms after it was closed", folder.path(), CLOSE_TIMEOUT_MS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** In this order, since the snapshot for the tree keeps dropped keys on disk. */
    private void keepUp(final Env env) {
        try {
            compactor.surveyFiles();
            treeBuilder.run(env, compactor::isUrgent, closing);
            if (treeBuilder.isDone()) {
                decider.dead().addTombstonesAtStart(treeBuilder.tombstoneCount());
                compactor.run(treeBuilder.liveBytes(), closing);
            }
        } catch (final InterruptedException e) {
            LOG.warn("the upkeep of a store is not to be interrupted: close the engine instead", e);
        } finally {
            compactor.erasures().close();
            users.leave();
        }
    }

    private boolean mayCompact() {
        return closing.getCount() > 0 && !committer.isFailed() && !damages.hasDamagedBlock() && watch.glance() == null;
    }

    private void commit() {
        try {
            committer.run();
        } finally {
            users.leave();
        }
    }

    /** Called once, when nobody uses the database any more. */
    private void closeNatives() {
        stopIfFolderIsLost();
        committer.syncNow();
        if (committer.isFailed()) {
            // Leave its files as they are: closing the database would write and sync again. So it stays open, and the
            // folder locked, until this process ends.
            return;
        }
        try {
            damages.contain();
            folder.identity().noteProgress(database.closeCleanly(), true);
        } catch (final RocksDBException e) {
            LOG.error("the last stores could not be moved to the sorted files; they are in the log", e);
        } catch (final IOException e) {
            LOG.warn("the clean stop could not be noted, so the next start needs the log", e);
        } finally {
            folder.close();
        }
    }

    /** Syncs what was acknowledged before. A sync may begin while the store closes, or later. */
    void syncNow() {
        if (users.enter()) {
            try {
                committer.syncNow();
            } finally {
                users.leave();
            }
        }
    }

    private void lookAfterFolder() {
        if (users.enter()) {
            try {
                if (!stopIfFolderIsLost()) {
                    damages.contain();
                    if (!committer.isFailed()) {
                        guard.adjust();
                    }
                }
            } catch (final Throwable e) {
                // An uncaught exception would cancel this periodic task.
                LOG.warn("the directory of the store cannot be looked at", e);
            } finally {
                users.leave();
            }
        }
    }

    private void lookAfterFiles() {
        if (!committer.isFailed() && users.enter()) {
            try {
                damages.noteLostFile(FileWatch.lossIn(folder.database(), database.db()));
            } catch (final Throwable e) {
                // Too many open files, for example, say nothing of the store. An uncaught exception would cancel this
                // periodic task.
                LOG.debug("the files of the store cannot be looked at", e);
            } finally {
                users.leave();
            }
        }
    }

    /** Returns whether it is lost. */
    private boolean stopIfFolderIsLost() {
        final String lost = watch.problem();
        if (lost == null) {
            return false;
        }
        committer.stop(lost);
        try {
            database.leaveFilesAlone();
        } catch (final RocksDBException e) {
            LOG.warn("RocksDB may keep writing to {}", folder.path(), e);
        }
        return true;
    }

    private void copyAsRequested(final Env env) {
        if (!committer.isFailed() && users.enter()) {
            try {
                BackupRequests.serve(folder.path(), target -> StoreBackup.ofOpen(folder, database, target, env));
            } catch (final Throwable e) {
                // An uncaught exception would cancel this periodic task, and no later request would be served.
                LOG.warn("requests for backups cannot be served", e);
            } finally {
                users.leave();
            }
        }
    }

    private static ThreadFactory threads(final String name) {
        return task -> {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
