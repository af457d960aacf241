package io.quorate.engine.internal.slot;

import io.quorate.time.Env;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts operations in flight and their bytes, and enforces the limits.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. <b>Allocation.</b> Only for a wait.
 */
public final class InFlight {

    /** Enough for twice the highest limit of operations. The other bits hold more bytes than a machine has. */
    private static final int OPERATION_BITS = 20;

    private static final long OPERATION_MASK = (1L << OPERATION_BITS) - 1;

    private final int maxOperations;
    private final long maxBytes;
    /** Operations in the low bits and their bytes above, so that one atomic step counts both. */
    private final AtomicLong counts = new AtomicLong();

    private final RoomQueue queue = new RoomQueue(this::enterIfFree, this::leave);

    public InFlight(final int maxOperations, final long maxBytes) {
        this.maxOperations = maxOperations;
        this.maxBytes = maxBytes;
    }

    /** Admits an operation; false, with unchanged counts, if a limit is reached. */
    public boolean enter(final long operationBytes) {
        final long entered = counts.addAndGet(1 + (operationBytes << OPERATION_BITS));
        if (isBeyondLimits(entered)) {
            leave(operationBytes);
            return false;
        }
        return true;
    }

    public void leave(final long operationBytes) {
        counts.addAndGet(-(1 + (operationBytes << OPERATION_BITS)));
        if (!queue.isEmpty()) {
            queue.serve();
        }
    }

    /** Admits the operation of a caller that can wait. It does not pass those who are waiting. */
    public boolean enter(final long operationBytes, final Patient.Turn turn) {
        if (turn == Patient.Turn.HOLDS_ROOM) {
            counts.addAndGet(1 + (operationBytes << OPERATION_BITS));
            return true;
        }
        return turn == Patient.Turn.FIRST && queue.isEmpty() && enter(operationBytes);
    }

    /** Waits in turn for room, which counts as an operation until it {@linkplain #leave leaves}. False if there was none. */
    public boolean awaitRoom(final long operationBytes, final long deadlineNs, final Env env) {
        return queue.await(operationBytes, deadlineNs, env);
    }

    /** Unlike {@link #enter}, it never counts too much for a moment, which would have to wake the queue. */
    private boolean enterIfFree(final long operationBytes) {
        while (true) {
            final long before = counts.get();
            final long entered = before + 1 + (operationBytes << OPERATION_BITS);
            if (isBeyondLimits(entered)) {
                return false;
            }
            if (counts.compareAndSet(before, entered)) {
                return true;
            }
        }
    }

    private boolean isBeyondLimits(final long entered) {
        return (entered & OPERATION_MASK) > maxOperations || entered >> OPERATION_BITS > maxBytes;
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
