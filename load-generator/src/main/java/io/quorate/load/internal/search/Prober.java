package io.quorate.load.internal.search;

import java.time.Duration;

/**
 * Runs the loads of a search.
 *
 * <p><b>Threads.</b> One; calls block until their load has ended. <b>Units.</b> Operations per second, nanoseconds.
 */
public interface Prober {

    /**
     * Runs an open-loop load.
     *
     * @param rate operations per second
     * @param measure how long
     * @param stop asked once a second whether that suffices
     * @return what came of it, with everything that was due by then
     * @throws InterruptedException if the thread is interrupted
     */
    ProbeResult probe(double rate, Duration measure, EarlyStop stop) throws InterruptedException;

    /**
     * Waits until nothing of earlier loads is in flight, then runs a light load.
     *
     * @param rate operations per second
     * @param measure how long
     * @return median of the response times, {@link Long#MAX_VALUE} if something is still in flight or hardly anything was answered, 0 if nothing was
     *     due
     * @throws InterruptedException if the thread is interrupted
     */
    long settle(double rate, Duration measure) throws InterruptedException;

    /** {@return by how much the machine's noise may have raised the median of the last light load} */
    default long noiseNs() {
        return 0;
    }
}
