package io.quorate.engine.internal.read;

/**
 * Guesses whether a key's value is large, from what this client has read and written. A wrong guess costs time or
 * bytes, never a wrong result.
 *
 * <p>A small table remembers keys with large values. Other keys count as large while all recent values were: a client
 * of many large values need not have met each of them.
 *
 * <p><b>Threads.</b> Thread-safe. Races may lose what was learnt, which is harmless. <b>Allocation.</b> None.
 */
final class ValueSizes {

    /** After so many large values in a row, unknown keys count as large. */
    static final int STREAK = 16;

    private static final int INDEX_BITS = 13;
    private static final int TAG_BITS = 14;
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    // An entry has a tag of the key's hash, and below it one of these.
    private static final int LARGE = 1;
    private static final int READ_WHOLE = 2;
    private static final int KIND_BITS = 2;

    private final int largeBytes;
    private final char[] entries = new char[1 << INDEX_BITS];
    /** Until then the table is not touched, so that a client of small values never has it in its cache. */
    private boolean hasSeenLarge;

    private int largeInRow;

    ValueSizes(final int largeBytes) {
        this.largeBytes = largeBytes;
    }

    boolean isLarge(final long keyHash) {
        if (!hasSeenLarge) {
            return false;
        }
        final int entry = entries[indexOf(keyHash)];
        return entry == entryOf(keyHash, LARGE) || (largeInRow >= STREAK && entry != entryOf(keyHash, READ_WHOLE));
    }

    /** Whether the key's next get should ask every replica for its value. */
    boolean isToBeReadWhole(final long keyHash) {
        return hasSeenLarge && entries[indexOf(keyHash)] == entryOf(keyHash, READ_WHOLE);
    }

    /** Learns the length of a key's value. */
    void saw(final long keyHash, final int valueBytes) {
        if (valueBytes >= largeBytes) {
            remember(keyHash, LARGE);
            if (largeInRow < STREAK) {
                largeInRow++;
                hasSeenLarge = true;
            }
        } else if (hasSeenLarge) {
            if (largeInRow != 0) {
                largeInRow = 0;
            }
            final int index = indexOf(keyHash);
            if (entries[index] >>> KIND_BITS == entryOf(keyHash, 0) >>> KIND_BITS) {
                entries[index] = 0;
            }
        }
    }

    /** Learns that a key has no value. That says nothing about other keys. */
    void sawNone(final long keyHash) {
        if (isToBeReadWhole(keyHash)) {
            entries[indexOf(keyHash)] = 0;
        }
    }

    /** Makes gets of the key ask for all values until its value has been seen again. */
    void readWholeNext(final long keyHash) {
        remember(keyHash, READ_WHOLE);
    }

    private void remember(final long keyHash, final int kind) {
        final int index = indexOf(keyHash);
        final char entry = entryOf(keyHash, kind);
        // Threads share the cache line for as long as nobody writes to it.
        if (entries[index] != entry) {
            entries[index] = entry;
        }
    }

    /** Mixes the hash, because it may have only 32 bits. */
    private static int indexOf(final long keyHash) {
        return (int) ((keyHash * GOLDEN_GAMMA) >>> (Long.SIZE - INDEX_BITS));
    }

    private static char entryOf(final long keyHash, final int kind) {
        final long indexAndTag = (keyHash * GOLDEN_GAMMA) >>> (Long.SIZE - INDEX_BITS - TAG_BITS);
        return (char) ((indexAndTag << KIND_BITS) | kind);
    }
}
