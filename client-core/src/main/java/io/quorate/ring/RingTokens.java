package io.quorate.ring;

import java.util.Arrays;

/**
 * The sorted tokens of a ring, with an index on the upper hash bits that finds a token in one or two steps.
 *
 * <p>Tokens are stored with the top bit flipped, so that signed comparison gives their unsigned order. A maximal sentinel after the last token
 * ends the search without a bounds check.
 *
 * <p>The index also sorts: tokens go into buckets first, and the few in each bucket are then sorted. That takes linear time and only short
 * loops, which a freshly started JVM compiles quickly.
 */
final class RingTokens {
    /** Up to this many values use insertion sort. */
    private static final int FEW = 16;

    private final long[] flipped;
    private final int count;
    private final int[] firstSlotOfBucket;
    private final int bucketShift;

    /** Sorts a copy of the tokens; there must be at least one. */
    RingTokens(final long[] tokens) {
        this.count = tokens.length;
        this.flipped = new long[count + 2];
        Arrays.fill(flipped, count, flipped.length, Long.MAX_VALUE);
        final int bucketBits = Math.max(1, Integer.SIZE - Integer.numberOfLeadingZeros(count - 1));
        this.bucketShift = Long.SIZE - bucketBits;
        this.firstSlotOfBucket = countBuckets(tokens, bucketBits, bucketShift);
        final int[] nextSlotOfBucket = firstSlotOfBucket.clone();
        for (final long token : tokens) {
            flipped[nextSlotOfBucket[(int) (token >>> bucketShift)]++] = flip(token);
        }
        for (int bucket = 0; bucket < nextSlotOfBucket.length; bucket++) {
            sort(flipped, firstSlotOfBucket[bucket], nextSlotOfBucket[bucket]);
        }
    }

    /** Index of the first token that is not below the hash, 0 if all are. */
    int slotOf(final long hash) {
        final int slot = lowerBound(hash);
        return slot < count ? slot : 0;
    }

    /** Index of the first token that is not below the hash, the number of tokens if all are. */
    int lowerBound(final long hash) {
        final long wanted = flip(hash);
        final long[] sorted = flipped;
        int slot = firstSlotOfBucket[(int) (hash >>> bucketShift)];
        // Two steps reach nearly every token. Without a branch, the processor need not guess how many it takes.
        slot += isLess(sorted[slot], wanted) + isLess(sorted[slot + 1], wanted);
        while (sorted[slot] < wanted) {
            slot++;
        }
        return slot;
    }

    int count() {
        return count;
    }

    long token(final int slot) {
        if (slot >= count) {
            throw new IndexOutOfBoundsException("slot=" + slot + " must be below " + count);
        }
        return flip(flipped[slot]);
    }

    /** The share of all hashes that belong to a slot: those above the previous token, up to and including its own. */
    double share(final int slot) {
        final long token = token(slot);
        final long before = token(slot == 0 ? count - 1 : slot - 1);
        if (slot == 0 && before == token) {
            return 1;
        }
        return ((token - before) >>> 1) / 0x1p63;
    }

    /** The number of tokens below each bucket, which is the bucket's start index. */
    private static int[] countBuckets(final long[] tokens, final int bucketBits, final int bucketShift) {
        final int[] firstSlots = new int[1 << bucketBits];
        for (final long token : tokens) {
            firstSlots[(int) (token >>> bucketShift)]++;
        }
        int slot = 0;
        for (int bucket = 0; bucket < firstSlots.length; bucket++) {
            final int size = firstSlots[bucket];
            firstSlots[bucket] = slot;
            slot += size;
        }
        return firstSlots;
    }

    /** Sorts one bucket. Hashed tokens leave one or two per bucket, but crafted tokens may put all into one. */
    private static void sort(final long[] values, final int from, final int to) {
        if (to - from > FEW) {
            Arrays.sort(values, from, to);
            return;
        }
        for (int end = from + 1; end < to; end++) {
            final long value = values[end];
            int at = end;
            while (at > from && values[at - 1] > value) {
                values[at] = values[at - 1];
                at--;
            }
            values[at] = value;
        }
    }

    private static long flip(final long value) {
        return value ^ Long.MIN_VALUE;
    }

    /** 1 if a is less than b, else 0: the sign of their difference, corrected for an overflow. */
    private static int isLess(final long a, final long b) {
        final long difference = a - b;
        return (int) ((difference ^ ((a ^ b) & (difference ^ a))) >>> (Long.SIZE - 1));
    }
}
