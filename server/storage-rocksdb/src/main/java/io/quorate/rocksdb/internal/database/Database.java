package io.quorate.rocksdb.internal.database;

import io.quorate.node.internal.FileBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.PerfLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/** An open RocksDB with everything native that belongs to it. Thread-safe but for {@link #close()}, after which no call may follow. */
public final class Database implements AutoCloseable {
    public static final CompressionType COMPRESSION = CompressionType.LZ4_COMPRESSION;

    private static final int COPY_TRIES = 5;

    private static final int BLOOM_BITS = 10;
    private static final int LOG_FILES = 3;
    private static final long LOG_FILE_BYTES = 1 << 20;
    private static final long MANIFEST_BYTES = 1 << 20;
    private static final long BYTES_PER_SYNC = 1 << 20;
    private static final int DEFAULT_SHARDS = -1;

    /** Filters and indexes may fill this share of the cache before data can push them out. */
    private static final double HIGH_PRIORITY_SHARE = 0.6;

    /** Of a write buffer. Its filter spares a key that is not there the search of the skip list. */
    private static final double BUFFER_FILTER_SHARE = 0.02;

    private final Deque<AutoCloseable> natives = new ArrayDeque<>();
    private final LookupCounts lookups = new LookupCounts();
    private final RocksDB db;
    private final LogSync logs;
    private final ReadOptions everywhere;
    private final ReadOptions cached;
    private final ReadOptions uncached;
    private final WriteOptions synced;
    private final WriteOptions unsynced;

    private final long memoryBytes;

    private volatile boolean compacts;
    private volatile FileSizes sizes;

    /** Whether compactions wait for space. */
    private boolean isHeld;

    /** False after a failed change, which RocksDB may or may not have applied. */
    private boolean areOptionsKnown = true;

    /** What to do with a folder. */
    public enum Access {
        /** Make a database where there must be none. */
        CREATE,
        /** Read and write one that must be there, so that lost files never pass for an empty store. */
        OPEN,
        /** The same for one with a damaged block, which no compaction may meet. */
        OPEN_DAMAGED,
        /** Change nothing. */
        READ_ONLY
    }

    private Database(
            final Path folder,
            final Access access,
            final long memoryBytes,
            final long blockCacheBytes,
            final long freeBytes)
            throws RocksDBException {
        boolean ok = false;
        logs = new LogSync(folder);
        compacts = access != Access.OPEN_DAMAGED;
        this.memoryBytes = memoryBytes;
        sizes = FileSizes.of(freeBytes, DiskReserve.bytesFor(freeBytes, memoryBytes));
        // Until the CompactionGuard has seen the files. By then the log has a write, without which a StoreProof could
        // not tell the torn edit of a compaction from that of a flush.
        isHeld = access == Access.OPEN || !sizes.isAmple();
        try {
            everywhere = own(new ReadOptions());
            cached = own(new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER));
            uncached = own(new ReadOptions().setFillCache(false));
            synced = own(new WriteOptions().setSync(true));
            unsynced = own(new WriteOptions());
            final Options options = options(access, blockCacheBytes);
            db = own(
                    access == Access.READ_ONLY
                            ? RocksDB.openReadOnly(options, folder.toString())
                            : RocksDB.open(options, folder.toString()));

            ok = true;
        } finally {
            if (!ok) {
                close();
            }
        }
    }

    /** Opens or creates a database. */
    public static Database open(final Path folder, final Access access, final long memoryBytes)
            throws IOException, RocksDBException {
        return open(folder, access, memoryBytes, memoryBytes, folder.toFile().getUsableSpace());
    }

    public static Database open(
            final Path folder,
            final Access access,
            final long memoryBytes,
            final long blockCacheBytes,
            final long freeBytes)
            throws IOException, RocksDBException {
        NativeLibrary.load(folder);
        return new Database(folder, access, memoryBytes, blockCacheBytes, freeBytes);
    }

    private Options options(final Access access, final long blockCacheBytes) {
        // The cache is charged for everything else, so its size bounds the whole.
        final Cache cache = own(new LRUCache(blockCacheBytes, DEFAULT_SHARDS, false, HIGH_PRIORITY_SHARE));
        final BlockBasedTableConfig table = new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                // In partitions of 4 KiB, so that a cache miss does not read the whole filter or index of a file.
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setPinTopLevelIndexAndFilter(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setFilterPolicy(own(new BloomFilter(BLOOM_BITS)));
        final Options options = own(new Options());
        sizes.applyTo(options, memoryBytes);
        if (access == Access.READ_ONLY) {
            options.setLogger(own(new SilentLogger()));
        }
        return options.setCreateIfMissing(access == Access.CREATE)
                .setErrorIfExists(access == Access.CREATE)
                .setParanoidChecks(true)
                .setDisableAutoCompactions(!compacts || isHeld)
                // Each new log takes the space of a whole write buffer at once, which a small reserve cannot spare.
                .setAllowFAllocate(sizes.isAmple())
                // It grows with each flush, by default to 1 GiB. RocksDB raises this limit for a store of many files.
                .setMaxManifestFileSize(MANIFEST_BYTES)
                // A crash may tear the log's last write, which was never acknowledged. WriteAheadLogs detects damage
                // earlier in the log.
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setWriteBufferManager(own(new WriteBufferManager(memoryBytes / 4, cache)))
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(BUFFER_FILTER_SHARE)
                .setTableFormatConfig(table)
                .setCompressionType(COMPRESSION)
                .setMaxOpenFiles(FileBudget.ofThisProcess().tableFiles())
                .setMaxBackgroundJobs(2)
                .setBytesPerSync(BYTES_PER_SYNC)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(LOG_FILES)
                .setMaxLogFileSize(LOG_FILE_BYTES)
                .setStatsDumpPeriodSec(0);
    }

    public RocksDB db() {
        return db;
    }

    /** By default, RocksDB counts each comparison of two keys, which takes a tenth of an insert or a lookup. */
    public void stopCountingOnThisThread() {
        db.setPerfLevel(PerfLevel.DISABLE);
    }

    /** Times this thread's reads of files, which slows its lookups. */
    public void beginTiming() {
        db.getPerfContext().reset();
        db.setPerfLevel(PerfLevel.ENABLE_TIME_EXCEPT_FOR_MUTEX);
    }

    /** {@return how long this thread has read files since {@link #beginTiming}, in nanoseconds} */
    public long endTiming() {
        stopCountingOnThisThread();
        return db.getPerfContext().getBlockReadTime();
    }

    public LookupCounts lookups() {
        return lookups;
    }

    public long fileBytes() {
        return size("rocksdb.total-sst-files-size");
    }

    /** Without the files that a compaction has replaced, and that are about to go. */
    public long liveFileBytes() {
        return size("rocksdb.live-sst-files-size");
    }

    public long writeBufferBytes() {
        return size("rocksdb.cur-size-all-mem-tables");
    }

    /** {@return the changes in the write buffer that takes the next ones} */
    public long writeBufferEntries() {
        return size("rocksdb.num-entries-active-mem-table");
    }

    /** {@return the number of the last change} */
    public long sequence() {
        return db.getLatestSequenceNumber();
    }

    private long size(final String property) {
        try {
            return db.getLongProperty(property);
        } catch (final RocksDBException e) {
            throw new IllegalStateException("RocksDB does not tell its size", e);
        }
    }

    /** Reads from memory or disk. */
    public ReadOptions everywhere() {
        return everywhere;
    }

    /** Reads from memory only; what would need the disk ends as {@code Incomplete}. */
    public ReadOptions cached() {
        return cached;
    }

    /** Reads that leave the block cache as it is. */
    public ReadOptions uncached() {
        return uncached;
    }

    /** Writes that are synced before they can be read. */
    public WriteOptions synced() {
        return synced;
    }

    /** Writes that reach the operating system. */
    public WriteOptions unsynced() {
        return unsynced;
    }

    boolean compacts() {
        return compacts;
    }

    /** Lets RocksDB begin compactions, or not. Without them, it does not hold writes back for them either. */
    public synchronized void setCompacting(final boolean isWanted) throws RocksDBException {
        compacts = isWanted;
        applyOptions();
    }

    public FileSizes sizes() {
        return sizes;
    }

    /** Sets the sizes of new files, and whether RocksDB's own compactions wait for space. */
    public synchronized void limit(final FileSizes newSizes, final boolean holds) throws RocksDBException {
        if (!areOptionsKnown || holds != isHeld || !newSizes.equals(sizes)) {
            sizes = newSizes;
            isHeld = holds;
            applyOptions();
        }
    }

    private void applyOptions() throws RocksDBException {
        final var options = MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!compacts || isHeld);
        sizes.applyTo(options, memoryBytes);
        areOptionsKnown = false;
        db.setOptions(options.build());
        areOptionsKnown = true;
    }

    /** If a get was the last to use a file, RocksDB deletes it only with its next job. On a full disk, that job may lack just this space. */
    public void deleteObsoleteFiles() throws RocksDBException {
        if (db.getLongProperty("rocksdb.obsolete-sst-files-size") > 0) {
            // These calls nest, so a backup that is under way keeps its files.
            db.disableFileDeletions();
            db.enableFileDeletions();
        }
    }

    /** Moves everything to the sorted files. */
    public void flush() throws RocksDBException {
        try (FlushOptions options = new FlushOptions().setWaitForFlush(true)) {
            db.flush(options);
        }
    }

    /** Keeps RocksDB from making and deleting files, whose names may lead into another store by now. Waits for what it is doing. */
    public void leaveFilesAlone() throws RocksDBException {
        db.disableFileDeletions();
        db.pauseBackgroundWork();
    }

    /** Syncs what was written by {@link #unsynced()}. */
    public void syncLogs() throws IOException {
        logs.run();
    }

    /** Copies the database as it is now; files that never change again are linked where the file system can. */
    public void copyTo(final Path target) throws RocksDBException, IOException {
        for (int triesLeft = COPY_TRIES - 1; ; triesLeft--) {
            try (Checkpoint checkpoint = Checkpoint.create(db)) {
                checkpoint.createCheckpoint(target.toString());
            }
            // RocksDB copies a log up to the size that it had, and takes a size of 0 for "all of it". Such a copy runs
            // on into the padding, and may find later writes behind zeros, which is damage.
            final List<Path> logs = LogSync.logsOf(target);
            final WriteAheadLog newest = logs.isEmpty() ? null : WriteAheadLog.read(logs.get(logs.size() - 1));
            if (newest == null || newest.damagedAt() < 0 || (triesLeft == 0 && !newest.hasWritesBehindDamage())) {
                return;
            }
            if (triesLeft == 0) {
                throw new IOException("each of " + COPY_TRIES + " copies to " + target
                        + " had a damaged log: check the store with 'quorate node check'");
            }
            Folders.deleteAll(target);
        }
    }

    /** Moves everything to the sorted files, so that the next start has no log to read, and closes. Returns the last change's number. */
    public long closeCleanly() throws RocksDBException {
        try {
            flush();
            return sequence();
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        while (!natives.isEmpty()) {
            try {
                natives.pop().close();
            } catch (final Exception e) {
                throw new IllegalStateException("RocksDB cannot be closed", e);
            }
        }
    }

    /** Closes something native together with the database. One thread at a time. */
    public <T extends AutoCloseable> T own(final T created) {
        natives.push(created);
        return created;
    }
}
