package io.quorate.node.internal.memory;

/**
 * Finds the records of one segment: open addressing with linear probing. An entry is a key's hash, and its record's
 * position and rough size. Agrona's maps cannot serve here, since equal hashes need entries of their own, and readers take no lock.
 *
 * <p><b>Threads.</b> Not thread-safe. A lookup that overlaps a change still ends, with any result.
 */
final class HashIndex {
    static final int MAX_SLOTS = 1 << 10;
    static final int MAX_ENTRIES = MAX_SLOTS / 4 * 3;

    private static final int MIN_SLOTS = 8;
    private static final long EMPTY = 0;

    /** Positions are multiples of 8, so this bit is free to tell an entry from an empty slot. */
    private static final long USED = 1;

    /** The bits of an entry above these hold the size, so that a prefetch need not wait for the record's header. */
    private static final int HASH_BITS = 25;

    private static final int HASH_MASK = (1 << HASH_BITS) - 1;
    private static final int SIZE_SHIFT = Integer.SIZE + HASH_BITS;

    /** Beyond that, the processor sees by itself that an array is being read. */
    private static final int LARGEST_SIZE = ((1 << (Long.SIZE - SIZE_SHIFT)) - 1) * Long.BYTES;

    /** The highest bits of a hash are a tag from the token. So the scan of a narrow range reads only the records within. */
    private static final int TAG_BITS = 12;

    private static final int SECRET_BITS = HASH_BITS - TAG_BITS;

    /** The tag lies below the bits of a token that choose the segment. */
    private static final int TAG_SHIFT = Integer.SIZE;

    private static final int ENTRY_TAG_SHIFT = Integer.SIZE + SECRET_BITS;
    private static final long ENTRY_TAG_MASK = ((1L << TAG_BITS) - 1) << ENTRY_TAG_SHIFT;

    private long[] slots = new long[MIN_SLOTS];
    private int count;

    static int hashFor(final long token, final int secretHash) {
        return (int) (token >>> TAG_SHIFT) << SECRET_BITS | (secretHash & ((1 << SECRET_BITS) - 1));
    }

    /** The first slot from this one on whose record may have a token in a range, both ends included; {@link #slotCount} for none. */
    int nextWithin(final int fromSlot, final long firstToken, final long lastToken) {
        final long[] table = slots;
        final long first = firstToken >>> TAG_SHIFT;
        final long firstTag = first << ENTRY_TAG_SHIFT;
        final long width = Math.min((lastToken >>> TAG_SHIFT) - first, (1 << TAG_BITS) - 1) << ENTRY_TAG_SHIFT;
        // Every dead key costs such a search, so the loop has one branch that is rarely taken.
        for (int slot = fromSlot; slot < table.length; slot++) {
            if (((table[slot] - firstTag) & ENTRY_TAG_MASK) <= width && table[slot] != EMPTY) {
                return slot;
            }
        }
        return table.length;
    }

    int count() {
        return count;
    }

    int slotCount() {
        return slots.length;
    }

    /** Returns whether the key has a record, whose header is then in the lookup. */
    boolean find(final Lookup key, final Records records) {
        final long[] table = slots;
        for (int probe = 0; probe < table.length; probe++) {
            final long entry = table[(key.hash + probe) & (table.length - 1)];
            if (entry == EMPTY) {
                break;
            }
            if (hasHash(entry, key.hash) && records.load(positionOf(entry), records.pageAt(positionOf(entry)), key)) {
                return true;
            }
        }
        return false;
    }

    /** The first slot with this hash, or the empty one at which the search ends. */
    int likelySlot(final int hash) {
        final long[] table = slots;
        final int home = hash & (table.length - 1);
        int slot = home;
        while (table[slot] != EMPTY && !hasHash(table[slot], hash)) {
            slot = (slot + 1) & (table.length - 1);
            if (slot == home) {
                break;
            }
        }
        return slot;
    }

    int prefetch(final int hash) {
        final long[] table = slots;
        return (int) table[hash & (table.length - 1)];
    }

    /** Negative for an empty slot. */
    int positionIn(final int slot) {
        return slots[slot] == EMPTY ? Segment.NOT_FOUND : positionOf(slots[slot]);
    }

    /** How much of a record is worth prefetching. */
    int roughSizeIn(final int slot) {
        return (int) (slots[slot] >>> SIZE_SHIFT) * Long.BYTES;
    }

    int hashIn(final int slot) {
        return hashOf(slots[slot]);
    }

    /** The slot of a record that is in the index. */
    int slotOf(final int home, final int position) {
        int slot = home & (slots.length - 1);
        while (positionIn(slot) != position) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    /** Makes sure that {@link #add} allocates nothing up to so many entries. */
    void reserve(final int entries) {
        if (4 * entries > 3 * slots.length) {
            resizeFor(entries);
        }
    }

    void shrinkIfSparse() {
        if (4 * count < slots.length && slots.length > MIN_SLOTS) {
            resizeFor(count);
        }
    }

    private void resizeFor(final int entries) {
        final long[] table = new long[Math.min(MAX_SLOTS, Math.max(MIN_SLOTS, Integer.highestOneBit(3 * entries)))];
        for (final long entry : slots) {
            if (entry != EMPTY) {
                place(table, entry);
            }
        }
        slots = table;
    }

    void add(final int hash, final int position, final int size) {
        place(slots, entryOf(hash, position, size));
        count++;
    }

    void move(final int slot, final int position, final int size) {
        slots[slot] = entryOf(hashIn(slot), position, size);
    }

    /** Moves later entries of the chain back, so that removals leave no marks that slow lookups down. */
    void remove(final int slot) {
        final int mask = slots.length - 1;
        int hole = slot;
        for (int next = (slot + 1) & mask; slots[next] != EMPTY; next = (next + 1) & mask) {
            if (((next - hashIn(next)) & mask) >= ((next - hole) & mask)) {
                slots[hole] = slots[next];
                hole = next;
            }
        }
        slots[hole] = EMPTY;
        count--;
    }

    private static void place(final long[] table, final long entry) {
        int slot = hashOf(entry) & (table.length - 1);
        while (table[slot] != EMPTY) {
            slot = (slot + 1) & (table.length - 1);
        }
        table[slot] = entry;
    }

    private static long entryOf(final int hash, final int position, final int size) {
        return (long) (Math.min(size, LARGEST_SIZE) / Long.BYTES) << SIZE_SHIFT
                | (long) (hash & HASH_MASK) << Integer.SIZE
                | position
                | USED;
    }

    private static boolean hasHash(final long entry, final int hash) {
        return hashOf(entry) == (hash & HASH_MASK);
    }

    private static int hashOf(final long entry) {
        return (int) (entry >>> Integer.SIZE) & HASH_MASK;
    }

    private static int positionOf(final long entry) {
        return (int) entry & -Long.BYTES;
    }
}
