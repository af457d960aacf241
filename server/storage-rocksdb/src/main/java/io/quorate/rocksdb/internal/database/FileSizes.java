package io.quorate.rocksdb.internal.database;

import org.rocksdb.MutableColumnFamilyOptionsInterface;

/**
 * How large RocksDB may make its files and compactions, so that these fit on the disk. With 16 GiB free, they are its
 * defaults. Powers of two, so that they seldom change.
 *
 * @param fileBytes a sorted file. It follows the reserve, since it may still be there when the disk is full
 * @param unitBytes the measure of all that is short-lived. It follows the free space
 */
public record FileSizes(long fileBytes, long unitBytes) {
    private static final long MIB = 1 << 20;
    private static final long DEFAULT_BYTES = 64 * MIB;
    private static final FileSizes AMPLE = new FileSizes(DEFAULT_BYTES, 4 * DEFAULT_BYTES);

    public static FileSizes of(final long freeBytes, final long reserveBytes) {
        return new FileSizes(
                Math.min(AMPLE.fileBytes, Long.highestOneBit(reserveBytes / 16)),
                Math.min(AMPLE.unitBytes, Long.highestOneBit(Math.max(MIB, freeBytes / 64))));
    }

    public boolean isAmple() {
        return equals(AMPLE);
    }

    /** RocksDB takes this as a guide, and may read twice as much. */
    long compactionBytes() {
        return Math.min(25 * DEFAULT_BYTES, Math.max(2 * fileBytes, 8 * unitBytes));
    }

    void applyTo(final MutableColumnFamilyOptionsInterface<?> options, final long memoryBytes) {
        final long bufferBytes = Math.min(Math.min(DEFAULT_BYTES, unitBytes), memoryBytes / 8);
        options.setWriteBufferSize(bufferBytes);
        // RocksDB derives this only when it opens, and a buffer of one block would be flushed at once.
        options.setArenaBlockSize(Math.min(MIB, Long.highestOneBit(bufferBytes / 8)));
        options.setTargetFileSizeBase(fileBytes);
        options.setMaxCompactionBytes(compactionBytes());
        // One compaction takes all of level 0 and of the level below it, whatever the limit. With small buffers, a
        // smaller level would be rewritten for less. But a further level costs each lookup more than that saves.
        options.setMaxBytesForLevelBase(4 * Math.min(DEFAULT_BYTES, unitBytes));
        final boolean isTight = unitBytes <= bufferBytes;
        options.setLevel0SlowdownWritesTrigger(isTight ? 12 : 20);
        options.setLevel0StopWritesTrigger(isTight ? 16 : 36);
    }
}
