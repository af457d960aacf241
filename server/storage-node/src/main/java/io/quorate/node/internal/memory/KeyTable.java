package io.quorate.node.internal.memory;

import io.quorate.node.NodeRequest;
import io.quorate.node.RingPlace;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * One stripe of a {@code MemoryEngine}: a hash table with linear probing.
 *
 * <p><b>Threads.</b> {@link #find} is lock-free on any thread; call the other methods under this table's monitor.
 */
public final class KeyTable {
    /*
     * A slot never becomes empty again: a removed entry leaves a mark. So a reader which walks an array from an entry's
     * place to the first empty slot meets every entry that was added before it loaded that array. A slot is written
     * with release and read with acquire, which publishes the entry's final fields and first value. Resizing copies
     * into a new array and publishes that with release. A reader that still walks the old one can only miss keys that
     * are being added at the same time as it reads, or find a dropped one, which is absent.
     */
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(MemoryEntry[].class);
    private static final int INITIAL_SLOTS = 16;
    private static final int PREFETCH_PROBES = 8;
    private static final int MAX_SLOTS = 1 << 30;
    private static final MemoryEntry REMOVED = new MemoryEntry(0, RingPlace.of(0), new NodeRequest());

    private volatile @Nullable MemoryEntry[] slots = new MemoryEntry[INITIAL_SLOTS];
    private int count;
    private int removedCount;

    @Nullable
    public MemoryEntry find(final int hash, final byte[] key, final int offset, final int length) {
        final @Nullable MemoryEntry[] current = slots;
        final int mask = current.length - 1;
        int at = hash & mask;
        while (true) {
            final MemoryEntry entry = (MemoryEntry) SLOT.getAcquire(current, at);
            if (entry == null || (entry.hasKey(hash, key, offset, length) && entry != REMOVED)) {
                return entry;
            }
            at = (at + 1) & mask;
        }
    }

    /** The first step of a prefetch: loads the entry where a lookup starts. Returns a sum of what it has loaded. */
    public int prefetchEntry(final int hash) {
        final MemoryEntry entry = entryAt(hash);
        return entry == null ? 0 : entry.prefetchFields();
    }

    /** The second step: loads the arrays of the first entry with this hash. */
    public int prefetchArrays(final int hash, final boolean withValue) {
        for (int probe = 0; probe < PREFETCH_PROBES; probe++) {
            final MemoryEntry entry = entryAt(hash + probe);
            if (entry == null) {
                break;
            }
            if (entry.hash() == hash) {
                return entry.prefetchArrays(withValue);
            }
        }
        return 0;
    }

    private @Nullable MemoryEntry entryAt(final int position) {
        final @Nullable MemoryEntry[] current = slots;
        return (MemoryEntry) SLOT.getAcquire(current, position & (current.length - 1));
    }

    /** Resizes the table if needed, so that {@link #add} cannot fail. */
    public void ensureCapacity() {
        final @Nullable MemoryEntry[] current = slots;
        // At a load factor of two thirds, a miss probes 5 slots on average.
        if (3L * (count + removedCount + 1) <= 2L * current.length) {
            return;
        }
        // At most a third full afterwards.
        final long size = Math.max(INITIAL_SLOTS, Long.highestOneBit(3L * count) << 1);
        if (size > MAX_SLOTS) {
            throw new IllegalStateException("a stripe of the store is full, keys: " + count);
        }
        final @Nullable MemoryEntry[] resized = new MemoryEntry[(int) size];
        for (final MemoryEntry entry : current) {
            if (entry != null && entry != REMOVED) {
                resized[slotOf(resized, entry.hash(), null)] = entry;
            }
        }
        slots = resized;
        removedCount = 0;
    }

    /** Adds an entry whose key is not in the table. */
    public void add(final MemoryEntry entry) {
        final @Nullable MemoryEntry[] current = slots;
        SLOT.setRelease(current, slotOf(current, entry.hash(), null), entry);
        count++;
    }

    /** Removes an entry that is in the table. */
    public void remove(final MemoryEntry entry) {
        final @Nullable MemoryEntry[] current = slots;
        SLOT.setRelease(current, slotOf(current, entry.hash(), entry), REMOVED);
        count--;
        removedCount++;
    }

    /** The slot of an entry, or the first empty one for null. */
    private static int slotOf(final @Nullable MemoryEntry[] table, final int hash, final @Nullable MemoryEntry entry) {
        final int mask = table.length - 1;
        int at = hash & mask;
        while (table[at] != entry) {
            at = (at + 1) & mask;
        }
        return at;
    }
}
