package io.quorate.rocksdb.internal;

/**
 * How much memory a {@link RecordCache} takes. It lies in the heap, while the memory of a store is otherwise native, so both limit it.
 *
 * @param ringBytes the space for records; a power of two
 */
record CacheSize(int ringBytes) {
    static final CacheSize SMALLEST = new CacheSize(4 << 20);

    private static final int LARGEST_RING_BYTES = 1 << 30;
    private static final int SHARE_OF_MEMORY = 16;

    /** Small, since a JVM may run many nodes. */
    private static final int SHARE_OF_HEAP = 64;

    private static final int RING_BYTES_PER_INDEX_WORD = 32;

    static CacheSize of(final long memoryBytes) {
        return of(memoryBytes, Runtime.getRuntime().maxMemory());
    }

    static CacheSize of(final long memoryBytes, final long heapBytes) {
        final long bytes =
                Math.min(LARGEST_RING_BYTES, Math.min(memoryBytes / SHARE_OF_MEMORY, heapBytes / SHARE_OF_HEAP));
        return new CacheSize(Math.max(SMALLEST.ringBytes, Integer.highestOneBit((int) bytes)));
    }

    int indexWords() {
        return ringBytes / RING_BYTES_PER_INDEX_WORD;
    }

    long bytes() {
        return ringBytes + (long) Long.BYTES * indexWords();
    }

    /** What RocksDB's block cache gives up for it. The smallest cache comes on top, so that a store with little memory keeps all of that. */
    long bytesFromBlockCache() {
        return bytes() - SMALLEST.bytes();
    }
}
