package io.quorate.rocksdb.internal.database;

/** How much of its disk a store keeps free of new data. The {@link FileSizes} follow from it. */
public final class DiskReserve {
    private static final long SMALLEST_BYTES = 32L << 20;

    /** Files have their largest size from here on, so compactions need no more. */
    private static final long AMPLE_BYTES = 1L << 30;

    private static final int SHARE = 16;

    private DiskReserve() {}

    /** The reserve of a store that could grow to this size. */
    public static long bytesFor(final long capacityBytes, final long memoryBytes) {
        return Math.max(Math.max(SMALLEST_BYTES, memoryBytes / 4), Math.min(AMPLE_BYTES, capacityBytes / SHARE));
    }
}
