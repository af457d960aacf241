package io.quorate.rocksdb.internal;

import io.quorate.node.internal.memory.Slabs;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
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

    private static final Logger LOG = LoggerFactory.getLogger(CachePages.class);

    /** It begins at {@code at} in its slab, and is all zeros when it is taken. */
    record Page(ByteBuffer slab, int at) {
        @SuppressWarnings("ByteBufferBackingArray") // a slab wraps a whole array
        byte[] bytes() {
            return slab.array();
        }
    }

    private final long maxBytes;
    private final IntFunction<byte[]> allocator;
    private ByteBuffer slab = ByteBuffer.allocate(0);
    private int nextAt;
    private long slabBytes;
    /** Each further try could cost a full collection. */
    private boolean isHeapFull;

    CachePages(final long maxBytes, final IntFunction<byte[]> allocator) {
        this.maxBytes = maxBytes;
        this.allocator = allocator;
    }

    /** Returns null if the heap is full. A cache that cannot grow must not fail a read or a commit. */
    synchronized @Nullable Page tryTake() {
        if (isHeapFull) {
            return null;
        }
        try {
            if (nextAt == slab.capacity()) {
                slab = ByteBuffer.wrap(allocator.apply(Slabs.nextBytes(slabBytes, maxBytes, BYTES)));
                slabBytes += slab.capacity();
                nextAt = 0;
            }
            final Page page = new Page(slab, nextAt);
            nextAt += BYTES;
            return page;
        } catch (final OutOfMemoryError e) {
            isHeapFull = true;
            LOG.warn("the heap is full, so the record cache stays at {} MiB: give the JVM more heap", slabBytes >> 20);
            return null;
        }
    }
}
