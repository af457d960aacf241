package io.quorate.rocksdb.internal.read;

import io.quorate.node.internal.memory.Slabs;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts the pages of a {@link RecordCache} out of {@link Slabs}, which it allocates when they are needed. A page is never given back.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CachePages {
    static final int SHIFT = 15;
    static final int BYTES = 1 << SHIFT;
    static final int LONGS = BYTES / Long.BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(CachePages.class);

    /** For records. It begins at {@code at} in its slab. */
    record RingPage(ByteBuffer slab, int at) {
        @SuppressWarnings("ByteBufferBackingArray") // a slab wraps a whole array
        byte[] bytes() {
            return slab.array();
        }
    }

    /** For an index, whose searches are far less work for the JIT compiler on a plain array. It is all zeros when it is taken. */
    @SuppressWarnings("ArrayRecordComponent") // pages are never compared
    record IndexPage(long[] slab, int at) {}

    private final long maxBytes;
    private final int firstPages;
    private final IntConsumer beforeAllocation;
    private ByteBuffer ringSlab = ByteBuffer.allocate(0);
    private long[] indexSlab = {};
    private int nextRingAt;
    private int nextIndexAt;
    private long ringBytes;
    private long indexBytes;
    /** Each further try could cost a full collection. */
    private boolean isHeapFull;

    /**
     * @param firstPages how many pages of each kind an empty cache needs; the first slabs have no more
     * @param beforeAllocation is told the bytes of each slab
     */
    CachePages(final long maxBytes, final int firstPages, final IntConsumer beforeAllocation) {
        this.maxBytes = maxBytes;
        this.firstPages = firstPages;
        this.beforeAllocation = beforeAllocation;
    }

    @Nullable
    RingPage tryTakeForRing() {
        return tryTake(CachePages::cutRingPage);
    }

    @Nullable
    IndexPage tryTakeForIndex() {
        return tryTake(CachePages::cutIndexPage);
    }

    private RingPage cutRingPage() {
        if (nextRingAt == ringSlab.capacity()) {
            ringSlab = ByteBuffer.allocate(nextSlabBytes(ringBytes));
            ringBytes += ringSlab.capacity();
            nextRingAt = 0;
        }
        nextRingAt += BYTES;
        return new RingPage(ringSlab, nextRingAt - BYTES);
    }

    private IndexPage cutIndexPage() {
        if (nextIndexAt == indexSlab.length) {
            indexSlab = new long[nextSlabBytes(indexBytes) / Long.BYTES];
            indexBytes += (long) indexSlab.length * Long.BYTES;
            nextIndexAt = 0;
        }
        nextIndexAt += LONGS;
        return new IndexPage(indexSlab, nextIndexAt - LONGS);
    }

    private int nextSlabBytes(final long bytesOfItsKind) {
        final long missingPages = firstPages - bytesOfItsKind / BYTES;
        // The last of the first pages gets a slab of its own. Otherwise the array's header would cost a further region.
        final int bytes = missingPages > 0
                ? (int) Math.max(1, missingPages - 1) * BYTES
                : Slabs.nextLargeBytes(ringBytes + indexBytes, maxBytes, BYTES);
        beforeAllocation.accept(bytes);
        return bytes;
    }

    /** Returns null if the heap is full. A cache that cannot grow must not fail a read or a commit. */
    private synchronized <P> @Nullable P tryTake(final Function<CachePages, P> cut) {
        if (isHeapFull) {
            return null;
        }
        try {
            return cut.apply(this);
        } catch (final OutOfMemoryError e) {
            isHeapFull = true;
            warnOfFullHeap();
            return null;
        }
    }

    @SuppressWarnings("EmptyCatch") // an error from here would stop the store
    private void warnOfFullHeap() {
        try {
            LOG.warn(
                    "the heap is full, so the record cache stays at {} MiB: give the JVM more heap",
                    (ringBytes + indexBytes) >> 20);
        } catch (final OutOfMemoryError ignored) {
            // The metric of the cache's fill tells it too.
        }
    }
}
