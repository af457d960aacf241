package io.quorate.rocksdb.internal.space;

import io.quorate.node.Reserve;

/**
 * The space of a store and its disk at one moment, and who may use what is free. Half of the reserve is meant for
 * compactions, whose old files stay until the new ones are complete.
 *
 * @param fileBytes the sorted files
 * @param bufferBytes writes that are not in these yet
 * @param freeBytes what the disk has free
 * @param reserveBytes free space below which new data is refused
 * @param borrowedBytes how much the store has grown into the half for compactions, since it was last rewritten
 */
record SpaceReading(long fileBytes, long bufferBytes, long freeBytes, long reserveBytes, long borrowedBytes) {
    /** No write may take these: they are for the facts, the log's padding, and the next start. */
    static final long LAST_BYTES = 2L << 20;

    long usedBytes() {
        return fileBytes + bufferBytes;
    }

    /** How much may still be written; 0 or less if nothing. */
    long roomBytes(final Reserve reserve) {
        // A tombstone takes space before it frees any. So a flood of deletes must wait for the rewrite, or that might
        // never fit again.
        final long all = Math.min(
                freeBytes - bufferBytes - LAST_BYTES,
                Math.max(freeBytes - reserveBytes / 2, freeBytes / 3 - borrowedBytes));
        return switch (reserve) {
            case NONE -> Math.min(all, freeBytes - reserveBytes);
            case PART -> Math.min(all, freeBytes - reserveBytes * 5 / 8);
            case ALL -> all;
        };
    }
}
