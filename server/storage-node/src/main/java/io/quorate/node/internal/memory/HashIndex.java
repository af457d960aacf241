package io.quorate.node.internal.memory;

/**
 * Finds the records of one segment: open addressing with linear probing. An entry is a key's hash and its record's
 * position. Agrona's maps cannot serve here, since equal hashes need entries of their own, and readers take no lock.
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

    private long[] slots = new long[MIN_SLOTS];
    private int count;

    int count() {
        return count;
    }

    int slotCount() {
        return slots.length;
    }

    /** Returns whether the key has a record, whose header is then in the lookup. */
    boolean find(final Lookup key, final Records records) {
        final long[] table = slots;
        final long likely = table[key.likelySlot & (table.length - 1)];
        return (likely != EMPTY && hashOf(likely) == key.hash && records.load(positionOf(likely), key))
                || search(table, key, records);
    }

    private static boolean search(final long[] table, final Lookup key, final Records records) {
        for (int probe = 0; probe < table.length; probe++) {
            final long entry = table[(key.hash + probe) & (table.length - 1)];
            if (entry == EMPTY) {
                break;
            }
            if (hashOf(entry) == key.hash && records.load(positionOf(entry), key)) {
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
        while (table[slot] != EMPTY && hashOf(table[slot]) != hash) {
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

    void add(final int hash, final int position) {
        place(slots, entryOf(hash, position));
        count++;
    }

    void move(final int slot, final int position) {
        slots[slot] = entryOf(hashIn(slot), position);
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

    private static long entryOf(final int hash, final int position) {
        return (long) hash << Integer.SIZE | position | USED;
    }

    private static int hashOf(final long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    private static int positionOf(final long entry) {
        return (int) entry & -Long.BYTES;
    }
}
