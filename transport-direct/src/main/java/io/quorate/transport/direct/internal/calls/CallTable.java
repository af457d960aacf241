package io.quorate.transport.direct.internal.calls;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one connection, found by id. They are made on demand and reused last-in first-out, so that a few stay
 * warm in the cache.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None once there are enough for the peak load.
 */
final class CallTable {

    private static final long ONE_USE = 1L << Integer.SIZE;

    private Call[] calls = new Call[16];
    private int madeCount;
    private int openCount;
    private int firstFree = Call.NONE;

    /** The call that {@link #open} would take. Filling it first means that an exception leaves nothing open. */
    Call nextFree() {
        if (firstFree == Call.NONE) {
            if (madeCount == calls.length) {
                calls = Arrays.copyOf(calls, 2 * madeCount);
            }
            calls[madeCount] = new Call(madeCount);
            firstFree = madeCount++;
        }
        return calls[firstFree];
    }

    void open(final Call call, final byte stage) {
        firstFree = call.next;
        call.next = Call.NONE;
        call.stage = stage;
        openCount++;
    }

    /** Frees a call that is in no queue. */
    void free(final Call call) {
        call.stage = Call.FREE;
        call.id += ONE_USE;
        call.next = firstFree;
        firstFree = call.index;
        openCount--;
    }

    /** The call that waits for an answer with this untrusted id; null if there is none. */
    @Nullable
    Call findSent(final long id) {
        final int index = (int) id;
        if (index < 0 || index >= madeCount) {
            return null;
        }
        final Call call = calls[index];
        return call.id == id && call.stage == Call.SENT ? call : null;
    }

    Call get(final int index) {
        return calls[index];
    }

    int madeCount() {
        return madeCount;
    }

    int openCount() {
        return openCount;
    }
}
