package io.quorate.load.guest;

import java.util.BitSet;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;

/**
 * Predicts how long the value of a key is, from the puts and replies so far. One long value of a popular key can be in many replies at once,
 * so the distribution of sizes would not do.
 *
 * <p><b>Threads.</b> Under the lock of its {@link ByteBudget}.
 */
final class ReplySizes {
    private static final int SEEN_BITS = 1 << 26;
    private static final int MAX_LONG_VALUES = 1 << 18;
    private static final long NONE = -1;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final BitSet seen = new BitSet(SEEN_BITS);

    /** By key, for values above {@link #usual}: the length, and in the lower half the number of the last operation at that time. */
    private final Long2LongHashMap longValues = new Long2LongHashMap(NONE);

    private int usual;
    private int longest;

    ReplySizes(final double mean, final int longest) {
        this.usual = (int) Math.min(longest, 2 * mean);
        this.longest = longest;
    }

    private static long hashOf(final byte[] key) {
        long hash = key.length;
        for (final byte each : key) {
            hash = (hash ^ each) * FNV_PRIME;
        }
        return hash >>> 1;
    }

    private static int bitOf(final long hash) {
        return Hashing.hash(hash, SEEN_BITS - 1);
    }

    int usual() {
        return usual;
    }

    int longest() {
        return longest;
    }

    /** A key that was never seen counts as {@code ofUnseen}. */
    long of(final byte[] key, final long ofUnseen) {
        final long hash = hashOf(key);
        final long entry = longValues.get(hash);
        if (entry != NONE) {
            return entry >>> Integer.SIZE;
        }
        return seen.get(bitOf(hash)) ? usual : ofUnseen;
    }

    /** The key may have a value of this length from now on. */
    void raise(final byte[] key, final int length, final int operation) {
        longest = Math.max(longest, length);
        if (length > usual) {
            longValues.put(
                    hashOf(key), Math.max(length, of(key, 0)) << Integer.SIZE | Integer.toUnsignedLong(operation));
        }
        if (longValues.size() > MAX_LONG_VALUES) {
            usual = longest;
            longValues.clear();
        }
    }

    void markSeen(final byte[] key) {
        seen.set(bitOf(hashOf(key)));
    }

    /** A put has succeeded. It has replaced a longer value only if nothing was heard of that since the put was sent. */
    void replaced(final byte[] key, final int length, final int operation) {
        final long hash = hashOf(key);
        if (length <= usual && (int) longValues.get(hash) - operation < 0) {
            longValues.remove(hash);
        }
    }
}
