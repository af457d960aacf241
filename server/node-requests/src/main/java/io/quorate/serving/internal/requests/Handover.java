package io.quorate.serving.internal.requests;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory for values that a storage engine's threads have read, and that their event loops have yet to take. Those threads can read
 * faster than the loops send, and a request does not tell how large its answer is.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
final class Handover {
    /** The limits on the number of requests bound smaller values well enough. */
    static final int COUNTED_FROM_BYTES = 1 << 10;

    private final long maxBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    Handover(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** False, without taking any, if there is no memory left. A value alone always fits. */
    boolean tryTake(final int bytes) {
        final long before = usedBytes.getAndAdd(bytes);
        if (before > 0 && before + bytes > maxBytes) {
            give(bytes);
            return false;
        }
        return true;
    }

    void give(final int bytes) {
        usedBytes.addAndGet(-bytes);
    }
}
