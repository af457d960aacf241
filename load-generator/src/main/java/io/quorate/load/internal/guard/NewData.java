package io.quorate.load.internal.guard;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes of writes that take new space: those sent that have not failed, those acknowledged, and those that the last look
 * reflects.
 *
 * <p><b>Threads.</b> Any thread may count writes. Looks must not overlap.
 */
final class NewData {

    private record Mark(long atNs, long addedBytes) {}

    private final long delayNs;
    private final Queue<Mark> marks = new ArrayDeque<>();
    private final AtomicLong sentBytes = new AtomicLong();
    private final AtomicLong addedBytes = new AtomicLong();
    private volatile long seenBytes;

    /** The servers' figures may lag behind their acknowledgements by {@code delayNs}. */
    NewData(final long delayNs) {
        this.delayNs = delayNs;
    }

    /** Returns all bytes sent, with these. */
    long onSent(final long bytes) {
        return sentBytes.addAndGet(bytes);
    }

    void onEnded(final long bytes, final boolean hasSucceeded) {
        if (hasSucceeded) {
            addedBytes.addAndGet(bytes);
        } else {
            sentBytes.addAndGet(-bytes);
        }
    }

    /** Returns the bytes that the answer to this look is sure to reflect. */
    long beginLook(final long nowNs) {
        marks.add(new Mark(nowNs, addedBytes.get()));
        long seen = seenBytes;
        while (!marks.isEmpty() && nowNs - marks.element().atNs() >= delayNs) {
            seen = marks.remove().addedBytes();
        }
        return seen;
    }

    void endLook(final long seen) {
        seenBytes = seen;
    }

    long unseenBytes() {
        return sentBytes.get() - seenBytes;
    }
}
