package io.quorate.node.internal.memory;

/** Sizes the large arrays from which stores and caches cut their pages, so that the garbage collector need not copy them. */
public final class Slabs {
    /** No slab is larger. */
    static final int MAX_BYTES = 32 << 20;

    private static final int G1_REGIONS = 2_048;
    private static final long SMALLEST_G1_REGION_BYTES = 1 << 20;

    /** G1 never copies an array that fills a region, and wastes nothing beside it. This is how it sizes regions. */
    private static final long REGION_BYTES = Math.max(
            SMALLEST_G1_REGION_BYTES,
            Long.highestOneBit(2 * (Runtime.getRuntime().maxMemory() / G1_REGIONS) - 1));

    /** A new slab adds at most this share to those before it, so a small store stays small. */
    private static final int GROWTH_SHARE = 2;

    /** With a smaller share, an owner of 24 MiB would have no slab that G1 leaves in place, and one pause would copy them all. */
    private static final int LIMIT_SHARE = 16;

    private Slabs() {}

    /** The length of the next slab, in whole pages, for an owner that has so many bytes of slabs and may have {@code maxBytes}. */
    public static int nextBytes(final long presentBytes, final long maxBytes, final int pageBytes) {
        return fittedBytes(presentBytes / GROWTH_SHARE, maxBytes, pageBytes);
    }

    /**
     * The same for an owner that takes the largest slabs at once, since one pause would copy all smaller ones together. The last slabs are cut
     * short, so the total stays within the limit plus a sixteenth.
     */
    public static int nextLargeBytes(final long presentBytes, final long maxBytes, final int pageBytes) {
        final long leftPages = (maxBytes + maxBytes / LIMIT_SHARE - presentBytes) / pageBytes;
        return (int) Math.min(fittedBytes(MAX_BYTES, maxBytes, pageBytes), Math.max(1, leftPages) * pageBytes);
    }

    private static int fittedBytes(final long wantedBytes, final long maxBytes, final int pageBytes) {
        final long largestBytes = Math.min(maxBytes / LIMIT_SHARE, Math.min(REGION_BYTES, MAX_BYTES));
        final long bytes = Long.highestOneBit(Math.min(wantedBytes, largestBytes));
        // One page less than a power of two leaves space for the array's header.
        return Math.max(1, (int) (bytes / pageBytes) - 1) * pageBytes;
    }
}
