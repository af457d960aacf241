package io.quorate.metrics;

/**
 * Live gauges: the work that a client has in progress.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. Each number is exact for an instant, but not the same instant for all.
 *
 * <p><b>Guarantee.</b> All return to zero when the client is idle, whatever failed before.
 */
public interface Gauges {

    /**
     * Operations in flight.
     *
     * @return count
     */
    int inFlight();

    /**
     * Key and value bytes of operations in flight.
     *
     * @return bytes
     */
    long inFlightBytes();

    /**
     * Decided operations that still wait for late replies.
     *
     * @return count
     */
    int lingering();

    /**
     * Read repairs queued or waiting for their ack.
     *
     * @return count
     */
    int pendingRepairs();

    /**
     * Threads that the client needs, and that have made no progress for a second, usually because user code blocks them.
     *
     * @return count
     */
    int stuckThreads();

    /**
     * How many operations on plain keys may await answers at a time. It falls while the cluster is slow or overloaded.
     *
     * @return count; 0 until the client is connected
     * @since 0.8.0
     */
    int sendWindow();

    /**
     * The same as {@link #sendWindow}, for atomic keys.
     *
     * @return count; 0 until the client is connected
     * @since 0.8.0
     */
    int atomicSendWindow();
}
