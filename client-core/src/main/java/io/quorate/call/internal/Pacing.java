package io.quorate.call.internal;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets blocking callers start in turn when there are very many. A node takes about a thousand requests of a connection at a time; further ones
 * would only wait for the send window, each in a slot. A parked thread costs nothing.
 *
 * <p><b>Threads.</b> Thread-safe; pins no virtual thread. <b>Allocation.</b> Only for a wait.
 */
public final class Pacing {

    private static final int LEAST_TURNS = 1_024;
    private static final int IN_FLIGHT_PER_TURN = 10;

    private final Semaphore turns;

    /**
     * Creates the pacing of one client.
     *
     * @param maxInFlight its limit; whoever raises that has more nodes, or slower ones
     */
    public Pacing(final int maxInFlight) {
        this.turns = new Semaphore(Math.max(LEAST_TURNS, maxInFlight / IN_FLIGHT_PER_TURN), true);
    }

    /** Takes a turn if nobody has to wait for one. */
    boolean tryBegin() {
        return !turns.hasQueuedThreads() && turns.tryAcquire();
    }

    /** Returns whether it got a turn. Without one the caller begins anyway, so that stuck operations cannot make others fail. */
    boolean await(final long timeoutNs) {
        try {
            return turns.tryAcquire(timeoutNs - timeoutNs / 4, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void end() {
        turns.release();
    }
}
