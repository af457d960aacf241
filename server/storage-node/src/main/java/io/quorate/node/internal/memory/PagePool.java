package io.quorate.node.internal.memory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.agrona.collections.IntArrayList;

/**
 * Hands out pages of large arrays, the slabs. It prefers the first slabs, so that the last ones drain when the store
 * shrinks, and it leaves empty ones to the collector.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only slabs.
 */
final class PagePool {
    static final int PAGE_SHIFT = 12;
    static final int PAGE_BYTES = 1 << PAGE_SHIFT;

    /** A page's number is that of its slab, followed by so many bits for its position there. */
    private static final int POSITION_BITS = Integer.numberOfTrailingZeros(Slabs.MAX_BYTES / PAGE_BYTES);

    private static final int CACHE_LINE_BYTES = 64;
    private static final int NONE = -1;
    private static final byte[] RELEASED = {};

    private final long maxBytes;
    private final List<IntArrayList> freePages = new ArrayList<>();
    private final BitSet hasFreePages = new BitSet();

    private volatile byte[][] slabs = {RELEASED};
    private volatile long slabBytes;
    private volatile long takenBytes;

    /** One empty slab is kept, or a store at the border of a slab would allocate it over and over. */
    private int emptySlab = NONE;

    PagePool(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** For a page that is no longer the caller's, this may be another array, or an empty one. */
    byte[] slabOf(final int page) {
        return slabs[page >>> POSITION_BITS];
    }

    static int offsetOf(final int page) {
        return (page & ((1 << POSITION_BITS) - 1)) << PAGE_SHIFT;
    }

    /** Loads a byte of each cache line of some records, and returns their sum, which means nothing. */
    int prefetch(final int[] pages, final int[] positions, final int[] sizes, final int count) {
        final byte[][] all = slabs;
        if (all[0].length == 0) {
            return 0;
        }
        int sum = 0;
        // First only the headers: the fewer instructions, the more records the processor fetches at once.
        for (int i = 0; i < count; i++) {
            sum += all[pages[i] >>> POSITION_BITS][offsetOf(pages[i]) + (positions[i] & (PAGE_BYTES - 1))];
        }
        for (int i = 0; i < count; i++) {
            final byte[] slab = all[pages[i] >>> POSITION_BITS];
            final int first = offsetOf(pages[i]) + (positions[i] & (PAGE_BYTES - 1));
            final int last = Math.min(first + sizes[i], slab.length) - 1;
            sum += slab[last]
                    + slab[Math.max(first, last - CACHE_LINE_BYTES)]
                    + slab[Math.max(first, last - 2 * CACHE_LINE_BYTES)];
            for (int at = last - 3 * CACHE_LINE_BYTES; at > first; at -= CACHE_LINE_BYTES) {
                sum += slab[at];
            }
        }
        return sum;
    }

    long slabBytes() {
        return slabBytes;
    }

    synchronized int take() {
        final int slab = hasFreePages.isEmpty() ? addSlab() : hasFreePages.nextSetBit(0);
        final IntArrayList free = freePages.get(slab);
        hasFreePages.set(slab, free.size() > 1);
        emptySlab = slab == emptySlab ? NONE : emptySlab;
        takenBytes += PAGE_BYTES;
        return free.popInt();
    }

    /** Allocates nothing. */
    synchronized void give(final int page) {
        final int slab = page >>> POSITION_BITS;
        final IntArrayList free = freePages.get(slab);
        free.pushInt(page);
        takenBytes -= PAGE_BYTES;
        hasFreePages.set(slab);
        if (free.size() == slabs[slab].length >> PAGE_SHIFT) {
            if (emptySlab != NONE) {
                release(Math.max(slab, emptySlab));
            }
            emptySlab = emptySlab == NONE ? slab : Math.min(slab, emptySlab);
        }
    }

    boolean isSparse() {
        return takenBytes < slabBytes / 4 * 3;
    }

    /** Swaps a page for one with the same content in an earlier slab, if one is free. Allocates nothing. */
    synchronized int moveDown(final int page) {
        if (hasFreePages.isEmpty() || hasFreePages.nextSetBit(0) >= page >>> POSITION_BITS) {
            return page;
        }
        final int lower = take();
        System.arraycopy(slabOf(page), offsetOf(page), slabOf(lower), offsetOf(lower), PAGE_BYTES);
        give(page);
        return lower;
    }

    private synchronized void release(final int slab) {
        slabBytes -= slabs[slab].length;
        slabs[slab] = RELEASED;
        freePages.get(slab).clear();
        hasFreePages.clear(slab);
    }

    private synchronized int addSlab() {
        int slab = 0;
        while (slab < slabs.length && slabs[slab].length > 0) {
            slab++;
        }
        final int pages = Slabs.nextBytes(slabBytes, maxBytes, PAGE_BYTES) >> PAGE_SHIFT;
        if (slab == slabs.length) {
            final byte[][] more = Arrays.copyOf(slabs, 2 * slab);
            Arrays.fill(more, slab, more.length, RELEASED);
            slabs = more;
        }
        if (slab == freePages.size()) {
            freePages.add(new IntArrayList(pages, NONE));
        }
        freePages.get(slab).ensureCapacity(pages);
        final byte[] added = new byte[pages << PAGE_SHIFT];
        hasFreePages.set(slab);
        slabs[slab] = added;
        slabBytes += slabs[slab].length;
        for (int position = pages - 1; position >= 0; position--) {
            freePages.get(slab).pushInt(slab << POSITION_BITS | position);
        }
        return slab;
    }
}
