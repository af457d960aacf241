package io.quorate.node.internal.memory;

import static io.quorate.node.internal.memory.PagePool.PAGE_BYTES;
import static io.quorate.node.internal.memory.PagePool.PAGE_SHIFT;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A growing array of bytes that is made of pages. Longs lie at multiples of 8, so they never cross a border.
 *
 * <p><b>Threads.</b> Not thread-safe. A read that overlaps a change gets wrong bytes, or an {@link IndexOutOfBoundsException}.
 */
class PagedBytes {
    static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    /** A usual segment needs no more. */
    private static final int FIRST_PAGES = 48;

    final PagePool pool;
    private int[] pages = new int[FIRST_PAGES];
    private int pageCount;

    PagedBytes(final PagePool pool) {
        this.pool = pool;
    }

    /** Takes or returns pages, to have just enough for a length. Changes nothing if memory runs out. */
    final void resize(final int length) {
        final int wanted = (length + PAGE_BYTES - 1) >>> PAGE_SHIFT;
        if (wanted > pages.length) {
            pages = Arrays.copyOf(pages, wanted + FIRST_PAGES);
        }
        final int before = pageCount;
        try {
            for (; pageCount < wanted; pageCount++) {
                pages[pageCount] = pool.take();
            }
        } finally {
            final int kept = pageCount < wanted ? before : wanted;
            while (pageCount > kept) {
                pool.give(pages[--pageCount]);
            }
        }
    }

    /** Moves to the pool's first slabs while much of it is free, or a few pages would keep every slab alive. */
    final void leaveSparseSlabs() {
        for (int i = 0; i < pageCount && pool.isSparse(); i++) {
            pages[i] = pool.moveDown(pages[i]);
        }
    }

    /** The array that holds the byte at a position. */
    final byte[] arrayAt(final int at) {
        return pool.slabOf(pages[at >>> PAGE_SHIFT]);
    }

    /** Where that byte lies in the array. */
    final int offsetAt(final int at) {
        return offsetAt(pageAt(at), at);
    }

    static int offsetAt(final int page, final int at) {
        return PagePool.offsetOf(page) + (at & (PAGE_BYTES - 1));
    }

    final int pageAt(final int at) {
        return pages[at >>> PAGE_SHIFT];
    }

    static int restOfPage(final int at) {
        return PAGE_BYTES - (at & (PAGE_BYTES - 1));
    }

    final long getLong(final int at) {
        return (long) LONGS.get(arrayAt(at), offsetAt(at));
    }

    final void putLong(final int at, final long value) {
        LONGS.set(arrayAt(at), offsetAt(at), value);
    }

    final void get(final int at, final byte[] target, final int length) {
        for (int done = 0; done < length; ) {
            final int piece = Math.min(length - done, restOfPage(at + done));
            System.arraycopy(arrayAt(at + done), offsetAt(at + done), target, done, piece);
            done += piece;
        }
    }

    final void put(final int at, final ByteBuffer source, final int offset, final int length) {
        for (int done = 0; done < length; ) {
            final int piece = Math.min(length - done, restOfPage(at + done));
            source.get(offset + done, arrayAt(at + done), offsetAt(at + done), piece);
            done += piece;
        }
    }

    final boolean matches(final int at, final byte[] other, final int offset, final int length) {
        for (int done = 0; done < length; ) {
            final int piece = Math.min(length - done, restOfPage(at + done));
            final int from = offsetAt(at + done);
            if (!Arrays.equals(arrayAt(at + done), from, from + piece, other, offset + done, offset + done + piece)) {
                return false;
            }
            done += piece;
        }
        return true;
    }

    /** Copies to other bytes, or to a lower position of these. */
    final void copy(final int from, final PagedBytes target, final int to, final int length) {
        for (int done = 0; done < length; ) {
            final int piece = Math.min(length - done, Math.min(restOfPage(from + done), restOfPage(to + done)));
            System.arraycopy(
                    arrayAt(from + done),
                    offsetAt(from + done),
                    target.arrayAt(to + done),
                    target.offsetAt(to + done),
                    piece);
            done += piece;
        }
    }
}
