package io.quorate.node;

import java.util.function.Consumer;

/**
 * How a disk engine works.
 *
 * @param sync how durable a write is when it is acknowledged
 * @param memoryBytes memory for caches and for writes that are not yet in the sorted files, in bytes,
 *     {@link #LEAST_MEMORY_BYTES} or more; all but at most a thirteenth of it lies outside the heap
 * @param onFailure called once, on any thread, when the disk has failed or the folder is gone: the engine refuses
 *     everything from then on, and the process should end. The text has cause and advice, and continues the sentence
 *     "the node stopped because". Must not block
 */
public record DiskOptions(SyncMode sync, long memoryBytes, Consumer<String> onFailure) {
    /** Default memory, in bytes: 256 MiB. */
    public static final long DEFAULT_MEMORY_BYTES = 256L << 20;

    /** Minimum memory, in bytes: 8 MiB. */
    public static final long LEAST_MEMORY_BYTES = 8L << 20;

    /** Checks the range. */
    public DiskOptions {
        if (memoryBytes < LEAST_MEMORY_BYTES) {
            throw new IllegalArgumentException(
                    "memoryBytes=" + memoryBytes + " must be " + LEAST_MEMORY_BYTES + " or more");
        }
    }
}
