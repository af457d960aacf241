package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.Bursts;
import java.util.function.IntToDoubleFunction;

/**
 * How much of something, such as keys or bytes, the operations of a load carry.
 *
 * @param inARow that of a number of consecutive operations
 * @param ofLargest that of the largest operation
 * @param total that of the whole load
 */
public record Amount(IntToDoubleFunction inARow, double ofLargest, double total) {

    /** No operation has any. */
    public static final Amount NONE = ofDrawn(0, 0);

    /** {@return that of operations which are drawn independently, so that their mean describes any row} */
    public static Amount ofDrawn(final double mean, final double ofLargest) {
        return new Amount(operations -> operations * mean, ofLargest, Double.POSITIVE_INFINITY);
    }

    static Amount ofRecorded(final Bursts bursts) {
        return new Amount(bursts::mostIn, bursts.mostIn(1), (double) bursts.total());
    }

    /** This one, and up to so much more in any operations. */
    Amount plus(final double mostOfOne, final double moreInAll) {
        return new Amount(
                operations -> inARow.applyAsDouble(operations) + Math.min(moreInAll, operations * mostOfOne),
                Math.max(ofLargest, mostOfOne),
                total + moreInAll);
    }

    /** A multiple of this one, up to a total. */
    Amount times(final double factor, final double newTotal) {
        return new Amount(operations -> factor * inARow.applyAsDouble(operations), factor * ofLargest, newTotal);
    }

    /** {@return what so many operations in flight may carry} Large ones take longest, so each connection may be busy with one, and one more may wait. */
    public double inFlight(final int operations, final long connections) {
        final double withLargest = inARow.applyAsDouble(operations) + (connections + 1) * ofLargest;
        return Math.min(total, Math.min(operations * ofLargest, withLargest));
    }
}
