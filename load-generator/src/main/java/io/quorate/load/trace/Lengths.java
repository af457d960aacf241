package io.quorate.load.trace;

/** The lengths of keys or values in a trace. <b>Threads.</b> Any, once the trace has been scanned. <b>Units.</b> Bytes. */
public final class Lengths {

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
