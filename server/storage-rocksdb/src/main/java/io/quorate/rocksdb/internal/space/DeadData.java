package io.quorate.rocksdb.internal.space;

import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.transport.ReplicaReply;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts tombstones, and the bytes that have died since the last rewrite, before compression. A value that is replaced
 * by one of its size does not count: such writes make RocksDB compact by itself.
 *
 * <p><b>Threads.</b> One thread counts batches. Everything else is thread-safe.
 */
public final class DeadData {
    /** What RocksDB adds to each key. */
    public static final int KEY_TRAILER_BYTES = 8;

    private final AtomicLong tombstones = new AtomicLong();
    private final AtomicLong deletedBytes = new AtomicLong();

    /** Less what values have grown, so that overwrites of varying size cancel out. */
    private final AtomicLong shrunkBytes = new AtomicLong();

    private volatile boolean isCounted;
    private long batchTombstones;
    private long batchDeletedBytes;
    private long batchShrunkBytes;

    public void beginBatch() {
        batchTombstones = 0;
        batchDeletedBytes = 0;
        batchShrunkBytes = 0;
    }

    public void countWrite(final int placeLength, final StoredRecord before, final StoredRecord after) {
        final int was = before.state();
        final int is = after.state();
        batchTombstones += (is == ReplicaReply.TOMBSTONE ? 1 : 0) - (was == ReplicaReply.TOMBSTONE ? 1 : 0);
        if (was == ReplicaReply.VALUE && is == ReplicaReply.VALUE) {
            batchShrunkBytes += before.storedLength() - after.length();
        } else if (was == ReplicaReply.VALUE) {
            batchDeletedBytes += placeLength + KEY_TRAILER_BYTES + before.storedLength();
        }
    }

    public void countDrop(final int placeLength, final StoredRecord before) {
        batchTombstones -= before.state() == ReplicaReply.TOMBSTONE ? 1 : 0;
        // RocksDB's own marker of the drop has the key once more.
        batchDeletedBytes += 2L * (placeLength + KEY_TRAILER_BYTES) + before.storedLength();
    }

    /** The batch was written. */
    public void commitBatch() {
        if ((batchTombstones | batchDeletedBytes) != 0) {
            tombstones.addAndGet(batchTombstones);
            deletedBytes.addAndGet(batchDeletedBytes);
        }
        if (batchShrunkBytes != 0) {
            shrunkBytes.accumulateAndGet(batchShrunkBytes, (sum, more) -> Math.max(0, sum + more));
        }
    }

    public void addTombstonesAtStart(final long count) {
        tombstones.addAndGet(count);
        isCounted = true;
    }

    /** -1 until those of the start are counted. */
    public long tombstoneCount() {
        return isCounted ? tombstones.get() : -1;
    }

    long bytes() {
        return deletedBytes.get() + shrunkBytes.get();
    }

    void addBytes(final long bytes) {
        deletedBytes.addAndGet(bytes);
    }

    /** Returns the bytes, and counts from 0 again. */
    long takeBytes() {
        return deletedBytes.getAndSet(0) + shrunkBytes.getAndSet(0);
    }
}
