package io.quorate.load.internal.trace;

/** The lengths of keys or values in a trace. <b>Threads.</b> Any, once the trace has been scanned. <b>Units.</b> Bytes. */
public final class Lengths {

    /** By the number of leading zeros, so the greatest come first. */
    private final long[] counts = new long[Integer.SIZE + 1];

    private final int[] maxima = new int[Integer.SIZE + 1];
    private long count;
    private long unknown;
    private long sum;
    private int min = Integer.MAX_VALUE;
    private int max;
    private long lineOfMax;

    Lengths() {}

    void add(final int length, final long line) {
        if (length < 0) {
            unknown++;
            return;
        }
        count++;
        sum += length;
        final int bucket = Integer.numberOfLeadingZeros(length);
        counts[bucket]++;
        maxima[bucket] = Math.max(maxima[bucket], length);
        min = Math.min(min, length);
        if (length > max) {
            max = length;
            lineOfMax = line;
        }
    }

    /** {@return how many lengths the trace tells} */
    public long count() {
        return count;
    }

    /** {@return how many it does not tell} */
    public long unknown() {
        return unknown;
    }

    /** {@return the sum of all that it tells} */
    public long sum() {
        return sum;
    }

    /**
     * {@return the sum of the greatest lengths, or up to twice as much}
     *
     * @param most how many to add up
     */
    public long sumOfGreatest(final int most) {
        long total = 0;
        long left = most;
        for (int bucket = 0; bucket < counts.length; bucket++) {
            final long taken = Math.min(left, counts[bucket]);
            total += taken * maxima[bucket];
            left -= taken;
        }
        return total;
    }

    /** {@return the least; {@link Integer#MAX_VALUE} if there is none} */
    public int min() {
        return min;
    }

    /** {@return the greatest; 0 if there is none} */
    public int max() {
        return max;
    }

    /** {@return the first line with the greatest} */
    public long lineOfMax() {
        return lineOfMax;
    }
}
