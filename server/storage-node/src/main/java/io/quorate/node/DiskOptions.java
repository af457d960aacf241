package io.quorate.node;

import java.util.function.Consumer;

/**
 * How a disk engine works.
 *
 * @param sync how durable a write is when it is acknowledged
 * @param memoryBytes {@link #LEAST_MEMORY_BYTES} or more; write buffers take up to a quarter of it
 * @param blockCacheBytes memory outside the heap for blocks of the files and for the write buffers; at least a third of {@code memoryBytes}
 * @param recordCacheBytes the heap up to which the record cache grows; {@link #LEAST_RECORD_CACHE_BYTES} or more
 * @param onFailure called once, on any thread, when the disk has failed or the folder is gone: the engine refuses
 *     everything from then on, and the process should end. The text has cause and advice, and continues the sentence
 *     "the node stopped because". Must not block
 */
public record DiskOptions(
        SyncMode sync, long memoryBytes, long blockCacheBytes, long recordCacheBytes, Consumer<String> onFailure) {
    /** Default memory, in bytes: 256 MiB. */
    public static final long DEFAULT_MEMORY_BYTES = 256L << 20;

    /** Minimum memory, in bytes: 8 MiB. */
    public static final long LEAST_MEMORY_BYTES = 8L << 20;

    /** The smallest record cache, in bytes: 5 MiB. */
    public static final long LEAST_RECORD_CACHE_BYTES = 5L << 20;

    private static final int MODEST_SHARE_OF_MEMORY = 13;
    private static final int MODEST_SHARE_OF_HEAP = 50;

    /** Checks the ranges. */
    public DiskOptions {
        if (memoryBytes < LEAST_MEMORY_BYTES) {
            throw new IllegalArgumentException(
                    "memoryBytes=" + memoryBytes + " must be " + LEAST_MEMORY_BYTES + " or more");
        }
        if (recordCacheBytes < LEAST_RECORD_CACHE_BYTES) {
            throw new IllegalArgumentException(
                    "recordCacheBytes=" + recordCacheBytes + " must be " + LEAST_RECORD_CACHE_BYTES + " or more");
        }
        if (blockCacheBytes < memoryBytes / 3) {
            throw new IllegalArgumentException("blockCacheBytes=" + blockCacheBytes + " must be a third of memoryBytes="
                    + memoryBytes + " or more");
        }
    }

    /**
     * Creates the options of a node that shares its JVM. Its record cache takes at most a thirteenth of the memory, and 2% of the heap.
     *
     * @param sync how durable a write is when it is acknowledged
     * @param memoryBytes bounds all caches and write buffers, except for the smallest record cache
     * @param onFailure called when the disk has failed
     */
    public DiskOptions(final SyncMode sync, final long memoryBytes, final Consumer<String> onFailure) {
        this(
                sync,
                memoryBytes,
                blockCacheBeside(modestRecordCache(memoryBytes), memoryBytes),
                modestRecordCache(memoryBytes),
                onFailure);
    }

    /**
     * Lets the record cache grow, in addition to {@link #memoryBytes()}.
     *
     * @param bytes of heap, {@link #LEAST_RECORD_CACHE_BYTES} or more
     * @return the changed options
     * @since 0.10.0
     */
    public DiskOptions withRecordCache(final long bytes) {
        return new DiskOptions(sync, memoryBytes, memoryBytes, bytes, onFailure);
    }

    /**
     * Lets the record cache grow, but within {@link #memoryBytes()}, of which it gets at most five eighths.
     *
     * @param bytes of heap, {@link #LEAST_RECORD_CACHE_BYTES} or more
     * @return the changed options
     * @since 0.10.0
     */
    public DiskOptions withRecordCacheWithinMemory(final long bytes) {
        final long records = Math.min(bytes, memoryBytes / 8 * 5);
        return new DiskOptions(sync, memoryBytes, blockCacheBeside(records, memoryBytes), records, onFailure);
    }

    private static long modestRecordCache(final long memoryBytes) {
        final long heapBytes = Runtime.getRuntime().maxMemory();
        return Math.max(
                LEAST_RECORD_CACHE_BYTES,
                Math.min(memoryBytes / MODEST_SHARE_OF_MEMORY, heapBytes / MODEST_SHARE_OF_HEAP));
    }

    /** The smallest record cache comes on top, so that a store with little memory keeps all of that for its blocks. */
    private static long blockCacheBeside(final long recordCacheBytes, final long memoryBytes) {
        return memoryBytes - (recordCacheBytes - LEAST_RECORD_CACHE_BYTES);
    }
}
