package io.quorate.rocksdb.internal.commit;

import io.quorate.rocksdb.internal.database.LogSync;
import io.quorate.rocksdb.internal.database.WriteAheadLog;
import io.quorate.rocksdb.internal.folder.FolderWatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.IntFunction;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps zeros ahead of RocksDB in its log, so that a sync has only data to write. One thread.
 *
 * <p>To sync a file that has grown, the file system must also write its size and its new blocks, one after the other or through its journal.
 * RocksDB writes its log from an offset of its own, so it overwrites the zeros, and the file grows only once in many syncs. RocksDB's own
 * preallocation leaves the size as it is, and its recycled logs have another format, with old writes behind the new ones.
 *
 * <p><b>Why nothing can be lost.</b>
 *
 * <ul>
 *   <li>The zeros are appended, so they never replace a write, whichever log gets them and whenever. A wrong estimate or a failure here costs only
 *       time.
 *   <li>The order on the disk stays: RocksDB writes a batch, syncs it, and only then is it read or acknowledged. The zeros need no sync of their
 *       own, since that sync covers the whole file.
 *   <li>RocksDB takes zeros for preallocated space, and skips them. So it would also skip writes that damage has turned into zeros. But zeros are
 *       damage to {@code WriteAheadLogs}, which refuses a store that has a write behind them, or misses one before the next log. That check is only
 *       for stores that sync each write, so only those are padded.
 *   <li>A power loss may leave any sectors of the last write, with zeros between them. No write begins behind them, so that is a torn tail.
 * </ul>
 */
public final class LogPadding {
    private static final Logger LOG = LoggerFactory.getLogger(LogPadding.class);

    /** Few enough that the sync which carries them is hardly slower. */
    static final int STEP_BYTES = 8 * WriteAheadLog.BLOCK_BYTES;

    /** Each byte of a padded log reaches the disk twice. For larger writes that costs more than it saves. */
    private static final int LARGEST_MEAN_BYTES = 8 << 10;

    /** Elsewhere it is not known how RocksDB writes to a file that another has made longer. */
    static final boolean IS_SUPPORTED = "Linux".equals(System.getProperty("os.name"));

    private final Path database;
    private final FolderWatch watch;
    private final ByteBuffer zeros;

    /** About how much can be written until the next step is due. */
    private long leftBytes;

    // Since the last step.
    private long writtenBytes;
    private long writes;

    public LogPadding(final Path database, final FolderWatch watch, final IntFunction<ByteBuffer> allocator) {
        this.database = database;
        this.watch = watch;
        this.zeros = allocator.apply(WriteAheadLog.BLOCK_BYTES);
    }

    /** Whether zeros can stand in for the end of a batch that a full disk has cut off, so that recovery finds it whole. */
    static boolean canComplete(final WriteBatch batch) throws RocksDBException {
        final byte[] bytes = batch.data();
        return IS_SUPPORTED && bytes[bytes.length - 1] == 0;
    }

    /** Pads the log for a batch that is about to be written and synced. Never throws. */
    void prepare(final long batchBytes) {
        final long bytes = WriteAheadLog.HEADER_BYTES + batchBytes;
        writtenBytes += bytes;
        writes++;
        leftBytes -= bytes;
        if (leftBytes < 0) {
            final boolean pays = writtenBytes <= writes * LARGEST_MEAN_BYTES;
            leftBytes = IS_SUPPORTED && pays ? pad() - bytes : STEP_BYTES;
            writtenBytes = 0;
            writes = 0;
        }
    }

    /** Appends zeros to the newest log. Returns after how many bytes to come again. */
    private long pad() {
        try {
            if (watch.glance() != null) {
                // The folder was moved or replaced, so its path may now lead to another store's log.
                return STEP_BYTES;
            }
            final List<Path> logs = LogSync.logsOf(database);
            return logs.isEmpty() ? STEP_BYTES : pad(logs.get(logs.size() - 1));
        } catch (final IOException | RuntimeException | OutOfMemoryError e) {
            // The write needs no padding. If the disk is full or fails, that write tells.
            LOG.debug("the log in {} cannot be padded", database, e);
            return STEP_BYTES;
        }
    }

    private long pad(final Path log) throws IOException {
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.APPEND)) {
            final long size = file.size();
            if (size == 0) {
                // A log of nothing but zeros looks like one that has lost all its writes.
                return 0;
            }
            // Up to the end of a block: RocksDB takes a few bytes at the end of a shorter one for a torn header.
            final long count = STEP_BYTES - size % WriteAheadLog.BLOCK_BYTES;
            long left = count;
            while (left > 0) {
                left -= file.write(zeros.clear().limit((int) Math.min(left, zeros.capacity())));
            }
            return count;
        }
    }
}
