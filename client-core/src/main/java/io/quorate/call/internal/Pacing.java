package io.quorate.call.internal;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many blocking callers run at once; the others queue for a permit. A node takes about a thousand requests
 * of a connection at a time; further ones would only wait for the send window, each in a slot. A parked thread costs
 * nothing.
 *
 * <p><b>Threads.</b> Thread-safe; pins no virtual thread. <b>Allocation.</b> Only for a wait.
 */
public final class Pacing {

    private static final int MIN_PERMITS = 1_024;
    private static final int IN_FLIGHT_PER_PERMIT = 10;

    private final Semaphore permits;

    /** For the keys of blocking batches. A full client admits keys one by one, which is far slower than in chunks. */
    private final Semaphore keyPermits;

    private final int maxKeys;

    /**
     * Creates the pacing of one client.
     *
     * @param maxInFlight the client's limit; a higher one suggests more nodes or slower ones, so it gives more permits
     */
    public Pacing(final int maxInFlight) {
        this.permits = new Semaphore(Math.max(MIN_PERMITS, maxInFlight / IN_FLIGHT_PER_PERMIT), true);
        this.maxKeys = maxInFlight - maxInFlight / 4;
        this.keyPermits = new Semaphore(maxKeys, true);
    }

    /** Takes a permit if nobody has to wait for one. */
    boolean tryBegin() {
        return !permits.hasQueuedThreads() && permits.tryAcquire();
    }

    /**
     * Returns whether it got a permit. Without one the caller begins anyway, so that stuck operations cannot make
     * others fail.
     */
    boolean await(final long timeoutNs) {
        try {
            return permits.tryAcquire(timeoutNs - timeoutNs / 4, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void end() {
        permits.release();
    }

    /** Like {@link #await}, for a batch. Returns the number of permits for {@link #endBatch}. */
    int awaitBatch(final int keyCount, final long timeoutNs) throws InterruptedException {
        return keyCount <= maxKeys && keyPermits.tryAcquire(keyCount, timeoutNs / 4, TimeUnit.NANOSECONDS)
                ? keyCount
                : 0;
    }

    void endBatch(final int taken) {
        keyPermits.release(taken);
    }
}
