package io.quorate.load.internal.trace;

/**
 * Gives the keys of a trace the indices that the check needs. If there are too many for the heap, it keeps a sample:
 * those whose hash begins with some zeros. A key is in the sample with all of its operations or with none.
 *
 * <p>Keys are known by their 64-bit hash alone. Those that need a first value have the lowest indices.
 *
 * <p><b>Threads.</b> Any, once the trace has been scanned. <b>Allocation.</b> None in {@link #indexOf}. <b>Source.</b> Flajolet: On
 * adaptive sampling, Computing 43 (1990).
 */
public final class TraceKeys {

    /** {@link #indexOf}: the key is not in the sample. */
    public static final int NOT_SAMPLED = -1;

    /** A key takes up to 24 bytes here, and up to 60 in the check. That leaves most of the heap to the rest. */
    private static final int HEAP_BYTES_PER_KEY = 200;

    private static final int FIRST_SLOTS = 1 << 10;
    private static final int MAX_KEYS = 1 << 27;

    /** Or less: each miss subtracts 1. */
    private static final int ONLY_MISSED = 0;

    private static final int READ_FIRST = 1;
    private static final int WRITTEN_FIRST = 2;

    private final int maxKeys;
    private long[] hashes = new long[FIRST_SLOTS];
    /** How a key was first used; after {@link #number}, its index. */
    private int[] values = new int[FIRST_SLOTS];

    private int count;
    private int readFirst;
    private int zeros;

    TraceKeys(final long heapBytes) {
        this.maxKeys = (int) Long.highestOneBit(Math.max(2, Math.min(MAX_KEYS, heapBytes / HEAP_BYTES_PER_KEY)));
    }

    /** Notes an operation on a key; returns whether that may be the read which makes it need a first value. */
    boolean use(final long hash, final Action action, final boolean isMiss) {
        final boolean finds = action.isRead() && !isMiss;
        final int slot = add(hash);
        if (slot < 0) {
            return finds;
        }
        if (values[slot] > ONLY_MISSED) {
            return false;
        }
        if (action.isRead() && isMiss) {
            values[slot] = Math.max(-Integer.MAX_VALUE, values[slot] - 1);
            return false;
        }
        values[slot] = finds ? READ_FIRST : WRITTEN_FIRST;
        return finds;
    }

    /** How often a key was read in vain, if nothing else has happened to it. */
    int missesOf(final long hash) {
        return isSampled(hash) && hashes[slot(hash)] != 0 ? Math.max(0, -values[slot(hash)]) : 0;
    }

    private int add(final long hash) {
        while (isSampled(hash)) {
            final int slot = slot(hash);
            if (hashes[slot] != 0) {
                return slot;
            }
            if (count == maxKeys) {
                zeros++;
                rebuild(hashes.length);
            } else if (count == hashes.length / 2) {
                rebuild(2 * hashes.length);
            } else {
                hashes[slot] = stored(hash);
                count++;
                return slot;
            }
        }
        return -1;
    }

    private void rebuild(final int slots) {
        final long[] oldHashes = hashes;
        final int[] oldValues = values;
        hashes = new long[slots];
        values = new int[slots];
        count = 0;
        for (int i = 0; i < oldHashes.length; i++) {
            if (oldHashes[i] != 0 && isSampled(oldHashes[i])) {
                final int slot = slot(oldHashes[i]);
                hashes[slot] = oldHashes[i];
                values[slot] = oldValues[i];
                count++;
            }
        }
    }

    /** Ends the scan. */
    void number() {
        for (final int value : values) {
            readFirst += value == READ_FIRST ? 1 : 0;
        }
        int nextFirst = 0;
        int nextOther = readFirst;
        for (int i = 0; i < hashes.length; i++) {
            if (hashes[i] != 0) {
                values[i] = values[i] == READ_FIRST ? nextFirst++ : nextOther++;
            }
        }
    }

    private boolean isSampled(final long hash) {
        return Long.numberOfLeadingZeros(hash) >= zeros;
    }

    /** 0 marks a free slot. */
    private static long stored(final long hash) {
        return hash == 0 ? 1 : hash;
    }

    private int slot(final long hash) {
        final long wanted = stored(hash);
        final int mask = hashes.length - 1;
        int slot = (int) wanted & mask;
        while (hashes[slot] != 0 && hashes[slot] != wanted) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /**
     * {@return the index of a key, below {@link #sampled}; or {@link #NOT_SAMPLED}}
     *
     * @param hash from {@link TraceReader#keyHash}
     */
    public int indexOf(final long hash) {
        if (!isSampled(hash)) {
            return NOT_SAMPLED;
        }
        final int slot = slot(hash);
        return hashes[slot] == 0 ? NOT_SAMPLED : values[slot];
    }

    /** {@return how many keys have an index} */
    public int sampled() {
        return count;
    }

    /** {@return how many of them a read finds before anything has written them} */
    public int sampledReadFirst() {
        return readFirst;
    }

    /** {@return one in how many keys has an index; 1 if all have} */
    public long oneIn() {
        return 1L << zeros;
    }

    /** {@return how many keys the trace has; an estimate unless {@link #oneIn} is 1} */
    public long all() {
        return count * oneIn();
    }

    /** {@return how many of them a read finds before anything has written them; an estimate likewise} */
    public long allReadFirst() {
        return readFirst * oneIn();
    }
}
