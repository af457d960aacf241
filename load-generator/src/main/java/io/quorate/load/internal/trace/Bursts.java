package io.quorate.load.internal.trace;

/**
 * Bounds the sum of a quantity, such as bytes, over any run of consecutive operations.
 *
 * <p>It divides the operations into blocks of 1, 2, 4 and so on, and keeps the greatest sum for each width.
 *
 * <p><b>Threads.</b> Any, once the trace has been scanned. <b>Allocation.</b> None after creation.
 */
public final class Bursts {

    private static final int WIDTHS = 17;

    /** By the logarithm of the width. Each has the finished halves of the block that is being filled. */
    private final long[] openSums = new long[WIDTHS];

    private final long[] greatestSums = new long[WIDTHS];
    private long count;
    private long total;

    Bursts() {}

    void add(final long ofOperation) {
        count++;
        total += ofOperation;
        long finished = ofOperation;
        for (int level = 0; level < WIDTHS; level++) {
            openSums[level] += finished;
            greatestSums[level] = Math.max(greatestSums[level], openSums[level]);
            if ((count & ((1L << level) - 1)) != 0) {
                return;
            }
            finished = openSums[level];
            openSums[level] = 0;
        }
    }

    /** {@return the sum of all operations} */
    public long total() {
        return total;
    }

    /** {@return at least the greatest sum of so many consecutive operations} */
    public double mostIn(final int operations) {
        double most = Double.MAX_VALUE;
        long ofLastBlock = 0;
        for (int level = 0; level < WIDTHS; level++) {
            ofLastBlock += openSums[level];
            final long width = 1L << level;
            // The run may begin with the last operation of a block.
            final long blocks = (operations + 2 * width - 2) >> level;
            most = Math.min(most, (double) blocks * Math.max(greatestSums[level], ofLastBlock));
        }
        return most;
    }
}
