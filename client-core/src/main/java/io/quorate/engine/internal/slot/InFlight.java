package io.quorate.engine.internal.slot;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts operations in flight and their bytes, and enforces the limits.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. <b>Allocation.</b> None.
 */
public final class InFlight {

    /** Enough for twice the highest limit of operations. The other bits hold more bytes than a machine has. */
    private static final int OPERATION_BITS = 20;

    private static final long OPERATION_MASK = (1L << OPERATION_BITS) - 1;

    private final int maxOperations;
    private final long maxBytes;
    /** Operations in the low bits and their bytes above, so that one atomic step counts both. */
    private final AtomicLong counts = new AtomicLong();

    public InFlight(final int maxOperations, final long maxBytes) {
        this.maxOperations = maxOperations;
        this.maxBytes = maxBytes;
    }

    /** Admits an operation; false, with unchanged counts, if a limit is reached. */
    public boolean enter(final long operationBytes) {
        final long entered = counts.addAndGet(1 + (operationBytes << OPERATION_BITS));
        if ((entered & OPERATION_MASK) > maxOperations || entered >> OPERATION_BITS > maxBytes) {
            leave(operationBytes);
            return false;
        }
        return true;
    }

    public void leave(final long operationBytes) {
        counts.addAndGet(-(1 + (operationBytes << OPERATION_BITS)));
    }

    public int operations() {
        return (int) (counts.get() & OPERATION_MASK);
    }

    public long bytes() {
        return counts.get() >> OPERATION_BITS;
    }

    /** Describes which limit is reached, for an error message. */
    public String describe() {
        return "undecided operations " + operations() + " of maxInFlight=" + maxOperations + ", their bytes " + bytes()
                + " of maxInFlightBytes=" + maxBytes;
    }
}
