package io.quorate.transport.grpc.internal.client;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The places of a stream's calls: a pool of free ones, and a queue of those waiting to be written.
 *
 * <p><b>Threads.</b> Lock-free. Any thread may take, release and enqueue; only one thread at a time may dequeue.
 *
 * <p><b>Allocation.</b> Only places, created on first use, lowest index first, and then reused.
 */
final class StreamCalls {
    private static final int NONE = -1;
    private static final long INDEX_MASK = 0xFFFF_FFFFL;
    private static final long TAG_UNIT = 1L << 32;

    private final AtomicReferenceArray<@Nullable StreamCall> places;

    /** Number of places ever used. */
    private final AtomicInteger made = new AtomicInteger();

    /** Link of the free list, by index. */
    private final AtomicIntegerArray nextFree;

    /** Index + 1 of the first free place, 0 for none, with a tag that changes on every take (prevents the ABA problem). */
    private final AtomicLong free;

    /**
     * Index + 1, 0 for empty. There are more slots than places, because one place can be in the queue twice: it may be added again between the
     * last look at it and its removal.
     */
    private final AtomicIntegerArray queue;

    private final int mask;
    private final AtomicLong tail = new AtomicLong();
    private long head;

    StreamCalls(final int limit) {
        this.places = new AtomicReferenceArray<>(limit);
        this.nextFree = new AtomicIntegerArray(limit);
        for (int i = 0; i < limit - 1; i++) {
            nextFree.setPlain(i, i + 2);
        }
        this.free = new AtomicLong(1);
        final int size = Integer.highestOneBit(limit) << 1;
        this.queue = new AtomicIntegerArray(size);
        this.mask = size - 1;
    }

    /** The upper bound of used indices. */
    int made() {
        return made.get();
    }

    /** The place at an index; null if it was never used or does not exist. */
    @Nullable
    StreamCall place(final int index) {
        return index < places.length() ? places.get(index) : null;
    }

    /** Takes the most recently released place; null if there is none. */
    @Nullable
    StreamCall take() {
        while (true) {
            final long top = free.get();
            final int index = (int) (top & INDEX_MASK) - 1;
            if (index == NONE) {
                return null;
            }
            final StreamCall known = places.get(index);
            // Before the index is taken: it would be lost if there were no memory for the place.
            final StreamCall taken = known == null ? new StreamCall(index) : known;
            if (free.compareAndSet(top, (top & ~INDEX_MASK) + TAG_UNIT | nextFree.get(index))) {
                if (known == null) {
                    places.set(index, taken);
                    made.accumulateAndGet(index + 1, Math::max);
                }
                return taken;
            }
        }
    }

    /** Releases a place that is not in the queue and has no owner. */
    void give(final StreamCall place) {
        place.clear();
        while (true) {
            final long top = free.get();
            nextFree.setOpaque(place.index(), (int) (top & INDEX_MASK));
            if (free.compareAndSet(top, (top & ~INDEX_MASK) | (place.index() + 1))) {
                return;
            }
        }
    }

    /** Adds a place to the queue. Has the effect of a volatile write: the caller's next reads happen after the place is visible in the queue. */
    void enqueue(final StreamCall place) {
        queue.set((int) tail.getAndIncrement() & mask, place.index() + 1);
    }

    /** The first place in the queue, without removing it; null if there is none, or if it is just being added. */
    @Nullable
    StreamCall peek() {
        final int found = queue.get((int) head & mask);
        return found == 0 ? null : places.get(found - 1);
    }

    /** Removes the place that {@link #peek} returned. */
    void dequeue() {
        // Release is enough: the next writer of this slot owns a place that was released after this write.
        queue.setRelease((int) head & mask, 0);
        head++;
    }
}
