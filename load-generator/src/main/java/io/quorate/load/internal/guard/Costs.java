package io.quorate.load.internal.guard;

import org.agrona.BitUtil;

/** The most bytes that a request takes on a server. Lengths are those of key and value together. */
final class Costs {

    /** What fits into the buffer that a connection has anyway. */
    static final long FREE_BYTES = 16 << 10;

    /** A server's buffers come and go by so much. */
    static final long NOISE_BYTES = 128 << 10;

    /** Allocators round sizes up by as much. */
    private static final double ROUNDING = 1.25;

    private static final int SIZES_PER_DOUBLING = 4;
    private static final int BYTES_PER_REQUEST = 32;
    private static final int BYTES_PER_RECORD = 128;

    private Costs() {}

    static long stored(final double length) {
        return (long) (ROUNDING * length) + BYTES_PER_RECORD;
    }

    /** What jemalloc, the allocator of Redis, takes for a long value. */
    static int allocated(final int length) {
        final int withHeader = length + BYTES_PER_REQUEST;
        return BitUtil.align(withHeader, Integer.highestOneBit(withHeader) / SIZES_PER_DOUBLING);
    }

    static long buffered(final double length) {
        return (long) (ROUNDING * (length + BYTES_PER_REQUEST));
    }

    static long written(final double length) {
        return buffered(length) + stored(length);
    }

    /** What may be in flight. The other half of the room is for errors of these estimates, and for other users. */
    static long allowedIn(final long roomBytes) {
        return Math.max(FREE_BYTES, roomBytes / 2);
    }
}
