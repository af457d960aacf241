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

    private static final int FIRST_CAPACITY = 16;

    private Call[] calls = {};
    private int madeCount;
    private int openCount;
    private int firstFree = Call.NONE;

    /** The call that {@link #open} would take. Filling it first means that an exception leaves nothing open. */
    Call nextFree() {
        if (firstFree == Call.NONE) {
            grow();
        }
        return calls[firstFree];
    }

    /** Many at once, so that they are adjacent in memory. Changes nothing if memory runs out. */
    private void grow() {
        final Call[] more = Arrays.copyOf(calls, Math.max(FIRST_CAPACITY, 2 * madeCount));
        for (int i = madeCount; i < more.length; i++) {
            more[i] = new Call(i);
            more[i].next = i + 1 < more.length ? i + 1 : Call.NONE;
        }
        calls = more;
        firstFree = madeCount;
        madeCount = more.length;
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
