package io.quorate.engine.internal.slot;

import io.quorate.time.Env;
import java.util.Arrays;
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

    private final AdmissionQueue queue = new AdmissionQueue(this::enterIfFree, this::leave);

    private volatile Credit[] credits = {};

    public InFlight(final int maxOperations, final long maxBytes) {
        this.maxOperations = maxOperations;
        this.maxBytes = maxBytes;
    }

    /** Admits an operation; false, with unchanged counts, if a limit is reached. */
    public boolean enter(final long operationBytes) {
        final long entered = counts.addAndGet(1 + (operationBytes << OPERATION_BITS));
        if (isBeyondLimits(entered) && isBeyondLimits(withoutCredits(counts.get()))) {
            leave(operationBytes);
            return false;
        }
        return true;
    }

    public void leave(final long operationBytes) {
        giveBack(1 + (operationBytes << OPERATION_BITS));
    }

    private void giveBack(final long counted) {
        counts.addAndGet(-counted);
        if (!queue.isEmpty()) {
            queue.serve();
        }
    }

    /** Admits the operation of a caller that can wait. It does not pass those who are waiting. */
    public boolean enter(final long operationBytes, final WaitingCaller.AdmissionState admissionState) {
        if (admissionState == WaitingCaller.AdmissionState.HOLDS_CAPACITY) {
            counts.addAndGet(1 + (operationBytes << OPERATION_BITS));
            return true;
        }
        return admissionState == WaitingCaller.AdmissionState.FIRST && queue.isEmpty() && enter(operationBytes);
    }

    /**
     * Queues for capacity, which counts as an operation until it {@linkplain #leave leaves}. False if there was none.
     */
    public boolean awaitCapacity(final long operationBytes, final long deadlineNs, final Env env) {
        return queue.await(operationBytes, deadlineNs, env);
    }

    /** Unlike {@link #enter}, it never exceeds a limit temporarily, since undoing that would have to wake the queue. */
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
        return (int) (withoutCredits(counts.get()) & OPERATION_MASK);
    }

    public long bytes() {
        return withoutCredits(counts.get()) >> OPERATION_BITS;
    }

    private long withoutCredits(final long counted) {
        long operations = counted & OPERATION_MASK;
        long bytes = counted >> OPERATION_BITS;
        for (final Credit credit : credits) {
            final long kept = credit.kept.get();
            operations -= kept & OPERATION_MASK;
            bytes -= kept >> OPERATION_BITS;
        }
        return Math.max(0, operations) + (Math.max(0, bytes) << OPERATION_BITS);
    }

    /** Before the client is shared. */
    Credit newCredit() {
        final Credit[] more = Arrays.copyOf(credits, credits.length + 1);
        more[more.length - 1] = new Credit();
        credits = more;
        return more[more.length - 1];
    }

    /**
     * The capacity that a loop's operations have left during one frame. Those that their callbacks start take it over,
     * so neither needs an atomic step. Beyond half of a limit it stays empty, and every operation is counted singly. If
     * callers fill the other half within one frame, each loop can pass the limit by one, or cause a refusal just below it.
     */
    final class Credit {
        /** As {@link #counts}. Only the loop's owner writes it. */
        private final AtomicLong kept = new AtomicLong();

        boolean tryEnter(final long operationBytes) {
            final long before = kept.getPlain();
            if ((before & OPERATION_MASK) == 0 || before >> OPERATION_BITS < operationBytes || !isFarFromLimits()) {
                return false;
            }
            kept.setRelease(before - 1 - (operationBytes << OPERATION_BITS));
            return true;
        }

        boolean tryLeave(final long operationBytes) {
            if (!isFarFromLimits()) {
                return false;
            }
            kept.setRelease(kept.getPlain() + 1 + (operationBytes << OPERATION_BITS));
            return true;
        }

        /** At the end of the frame. */
        void settle() {
            final long rest = kept.getPlain();
            if (rest != 0) {
                kept.setRelease(0);
                giveBack(rest);
            }
        }

        private boolean isFarFromLimits() {
            final long counted = counts.get();
            return (counted & OPERATION_MASK) <= maxOperations / 2
                    && counted >> OPERATION_BITS <= maxBytes / 2
                    && queue.isEmpty();
        }
    }

    /** Describes which limit is reached, for an error message. */
    public String describe() {
        return "undecided operations " + operations() + " of maxInFlight=" + maxOperations + ", their bytes " + bytes()
                + " of maxInFlightBytes=" + maxBytes;
    }
}
