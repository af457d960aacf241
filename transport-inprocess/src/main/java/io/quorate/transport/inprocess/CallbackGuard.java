package io.quorate.transport.inprocess;

import io.quorate.thread.internal.Pauses;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Tracks which threads are inside a callback of a transport, so that closing can wait for them.
 *
 * <p><b>Threads.</b> Thread-safe. Entering and leaving cost one atomic add each, on striped counters that are rarely contended.
 */
final class CallbackGuard {
    private static final int STRIPES = 16;
    /** Keeps counters on separate cache lines. */
    private static final int STRIDE = 16;

    private static final long POLL_NS = 100_000;
    private static final int POLLS = 50_000;

    private final AtomicIntegerArray inside = new AtomicIntegerArray((STRIPES + 1) * STRIDE);
    private volatile boolean closed;

    /** Enters unless closed; each success is followed by {@link #exit} on the same thread. */
    boolean tryEnter(final CallStack stack) {
        // Count first, then read the flag. The closing thread sets the flag first, then sums. So at least one of them
        // sees the other.
        inside.getAndIncrement(stack.stripe);
        if (closed) {
            inside.getAndDecrement(stack.stripe);
            return false;
        }
        stack.entered++;
        return true;
    }

    /** Enters even if closed; for the closing thread. */
    void enter(final CallStack stack) {
        inside.getAndIncrement(stack.stripe);
        stack.entered++;
    }

    void exit(final CallStack stack) {
        stack.entered--;
        inside.getAndDecrement(stack.stripe);
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
    }

    /**
     * Waits after {@link #close} until no other thread is inside.
     *
     * @return false if a thread was still inside after 5 seconds
     */
    boolean awaitQuiet(final CallStack own) {
        for (int i = 0; i < POLLS; i++) {
            if (insideCount() == own.entered) {
                return true;
            }
            Pauses.keepingInterrupt(POLL_NS);
        }
        return false;
    }

    static int stripeOf(final Thread thread) {
        return (1 + (int) (thread.getId() & (STRIPES - 1))) * STRIDE;
    }

    private int insideCount() {
        int count = 0;
        for (int stripe = 1; stripe <= STRIPES; stripe++) {
            count += inside.get(stripe * STRIDE);
        }
        return count;
    }
}
