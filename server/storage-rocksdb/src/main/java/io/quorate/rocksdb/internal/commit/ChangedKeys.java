package io.quorate.rocksdb.internal.commit;

import java.util.Arrays;

/**
 * The keys that a batch changes, each with the store that has changed it last.
 *
 * <p><b>Threads.</b> The {@link Committer}'s. <b>Allocation.</b> None once it has grown.
 */
final class ChangedKeys {
    static final int NONE = -1;

    /** An open hash table of store numbers. */
    private int[] table = new int[1 << 6];

    /** The slots that are in use, in the lower bits. While they are sorted, the upper bits have the start of their tokens. */
    private final long[] slots = new long[StoreBatch.MAX_STORES];

    /** By slot: whether its key had a record before the commit. */
    private boolean[] hadRecord = new boolean[table.length];

    private int mask;
    private int count;

    void begin(final StoreBatch batch) {
        // At most half full, so that probes are short.
        final int size = Math.max(2, Integer.highestOneBit(batch.count()) << 2);
        if (size > table.length) {
            hadRecord = new boolean[size];
            table = new int[size];
        }
        Arrays.fill(table, 0, size, NONE);
        mask = size - 1;
        count = 0;
    }

    /** The slot of the store's key. It is valid until another key is changed. */
    int slotOf(final StoreBatch batch, final int store) {
        int slot = (int) batch.cacheHash(store) & mask;
        while (table[slot] != NONE && !batch.hasSamePlace(table[slot], store)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /** {@link #NONE} if no store has changed the key of this slot. */
    int storeIn(final int slot) {
        return table[slot];
    }

    void set(final int slot, final int store, final boolean replacesRecord) {
        if (table[slot] == NONE) {
            hadRecord[slot] = replacesRecord;
            slots[count++] = slot;
        }
        table[slot] = store;
    }

    int count() {
        return count;
    }

    /** Keys are numbered from 0 to below {@link #count}. */
    int lastStoreOf(final int key) {
        return table[(int) slots[key]];
    }

    boolean hadRecord(final int key) {
        return hadRecord[(int) slots[key]];
    }

    /** Numbers the keys in the order of the ring. RocksDB then finds the place of each in its write buffer next to that of the last. */
    void sortByToken(final StoreBatch batch) {
        for (int key = 0; key < count; key++) {
            slots[key] |= (batch.token(lastStoreOf(key)) ^ Long.MIN_VALUE) & (-1L << Integer.SIZE);
        }
        Arrays.sort(slots, 0, count);
    }
}
