package io.quorate.load.internal.guard;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * When to look at the servers next. Each look disturbs the measurement a little, so there are few unless the load grows.
 *
 * <p><b>Threads.</b> Thread-safe. A write takes no lock.
 */
final class LookSchedule {

    /** A growing load asks for a look whenever it has written this part of the room. */
    static final int STEP_SHARE = 16;

    private static final long FASTEST_BYTES_PER_MS = 2_000_000;
    private static final long SHORTEST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 500;

    private final Semaphore wanted = new Semaphore(0);
    private final AtomicLong bytesUntilLook = new AtomicLong();
    private volatile long roomBytes = Long.MAX_VALUE;

    void onLook(final long room) {
        roomBytes = room;
        bytesUntilLook.set(stepBytes());
    }

    void onWrite(final long bytes) {
        final long untilLook = bytesUntilLook.addAndGet(-bytes);
        if (untilLook < 0 && untilLook + bytes >= 0) {
            wake();
        }
    }

    /** The look that a long value asked for came before its acknowledgement, so the value counts twice until the next. */
    void onStored(final long bytes) {
        if (bytes > stepBytes()) {
            wake();
        }
    }

    void wake() {
        wanted.release();
    }

    /** Waits until a look is due, and returns whether one was asked for. */
    boolean awaitNext() throws InterruptedException {
        final long pauseMs = Math.max(SHORTEST_PAUSE_MS, Math.min(LONGEST_PAUSE_MS, roomBytes / FASTEST_BYTES_PER_MS));
        final boolean isWanted = wanted.tryAcquire(pauseMs, TimeUnit.MILLISECONDS);
        if (isWanted) {
            wanted.drainPermits();
        }
        return isWanted;
    }

    private long stepBytes() {
        return Math.max(Costs.NOISE_BYTES, roomBytes / STEP_SHARE);
    }
}
