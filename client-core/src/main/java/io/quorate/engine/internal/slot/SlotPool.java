package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The slots of an engine: created on demand up to a limit, and reused last-in first-out, so that a few stay warm in the cache.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. <b>Allocation.</b> None once there are enough slots for the peak load.
 *
 * @param <S> the kind of slot
 */
public final class SlotPool<S extends Slot> {

    /*
     * The free list is a Treiber stack over slot indices. The head packs the index of the top slot (plus one, 0 = empty) with a tag that grows
     * on every change, which prevents the ABA problem: a head read before another thread's pop and push never compares equal. It also covers a
     * link that was read while its slot was being handed out, because the head has changed by then.
     */

    private static final int TAG_SHIFT = 32;
    private static final long INDEX_MASK = (1L << TAG_SHIFT) - 1;

    /** A plain array, since a slot reaches its shard through a queue. Others read only its id, which is safe at any time. */
    private final Slot[] slots;

    private final AtomicInteger made;

    /** Of the slots that this pool makes. Threads that race can exceed it by one each. */
    private final int limit;

    private final AtomicInteger ownCount = new AtomicInteger();

    private final AtomicLong head = new AtomicLong();

    private @Nullable IntFunction<S> factory;

    public SlotPool(final int capacity) {
        if (capacity > Correlation.MAX_SLOTS) {
            throw new IllegalArgumentException("maxInFlight plus maxLingering = " + capacity + " is more than "
                    + Correlation.MAX_SLOTS + ": lower one of them");
        }
        this.slots = new Slot[capacity];
        this.made = new AtomicInteger();
        this.limit = capacity;
    }

    /** A pool for up to {@code limit} slots of another kind. They share the indices of {@code first}, which finds them too. */
    public SlotPool(final SlotPool<?> first, final int limit) {
        this.slots = first.slots;
        this.made = first.made;
        this.limit = limit;
    }

    /**
     * Sets what makes the slot of an index. Call it once, before the pool is shared. The constructor cannot take it,
     * because slots know their pool.
     */
    public void makeSlotsWith(final IntFunction<S> newFactory) {
        factory = newFactory;
    }

    /** Acquires a free slot, or returns null if all are in use. */
    public @Nullable S acquire() {
        while (true) {
            final long top = head.get();
            final int index = (int) (top & INDEX_MASK) - 1;
            if (index < 0) {
                return make();
            }
            final S slot = getOwn(index);
            final long next = nextTag(top) | (slot.nextFree & INDEX_MASK);
            if (head.compareAndSet(top, next)) {
                return slot;
            }
        }
    }

    /** Returns a slot to the pool that has made it. */
    public void release(final Slot slot) {
        slot.free();
        Objects.requireNonNull(slot.pool).push(slot);
    }

    private void push(final Slot slot) {
        while (true) {
            final long top = head.get();
            slot.nextFree = (int) (top & INDEX_MASK);
            if (head.compareAndSet(top, nextTag(top) | (slot.index + 1))) {
                return;
            }
        }
    }

    /** The slot of an untrusted id; null unless it has that operation now. */
    @Nullable
    Slot findOperation(final long operationId) {
        final Slot slot = find(Correlation.slot(operationId));
        return slot != null && slot.id() == operationId && operationId != Slot.FREE ? slot : null;
    }

    /** The id that an operation has now, or {@link Slot#FREE} if it has ended. Leaving a stuck shard changes the id. */
    long presentId(final long operationId) {
        final Slot slot = find(Correlation.slot(operationId));
        final long id = slot == null ? Slot.FREE : slot.id();
        return Correlation.isSameOperation(id, operationId) ? id : Slot.FREE;
    }

    /** The slot of an id that was handed out earlier. */
    Slot get(final int index) {
        return slots[index];
    }

    /** A slot that this pool has handed out. */
    @SuppressWarnings("unchecked") // the factory has made it
    S getOwn(final int index) {
        return (S) slots[index];
    }

    /** The slot of an untrusted index; null if there is none. */
    public @Nullable Slot find(final int index) {
        return index < slots.length ? get(index) : null;
    }

    public int capacity() {
        return slots.length;
    }

    /** The number of slots, for iteration. Slots still under construction read as null. */
    public int size() {
        return made.get();
    }

    /** How many of them this pool has made. */
    public int ownCount() {
        return ownCount.get();
    }

    private @Nullable S make() {
        final int index = made.get();
        if (index >= slots.length || ownCount.get() >= limit) {
            return null;
        }
        // Before the index is taken: it would be lost if there were no memory for the slot.
        final S slot = Objects.requireNonNull(factory).apply(index);
        if (!made.compareAndSet(index, index + 1)) {
            return acquire();
        }
        ownCount.incrementAndGet();
        slot.pool = this;
        VarHandle.releaseFence();
        slots[index] = slot;
        return slot;
    }

    private static long nextTag(final long head) {
        return ((head >>> TAG_SHIFT) + 1) << TAG_SHIFT;
    }
}
