package io.quorate.transport;

/**
 * The connection to one node: sends requests and reports whether it is connected.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 *
 * <p><b>Guarantee.</b> Each send that returns {@link #ACCEPTED} ends in exactly one {@link ReplicaListener#onReply} or
 * {@link ReplicaListener#onFailure}, no later than its deadline, or its final deadline where {@link ReplicaRequest#silenceNs()} allows that. A
 * negative result means that nothing was sent and no callback follows.
 *
 * <p><b>Allocation.</b> In-process transports must not allocate in steady state; network transports document what they allocate.
 */
public interface ReplicaConnection {

    /** The send was accepted; exactly one callback follows. */
    int ACCEPTED = 0;

    /** Backpressure: the connection accepts no more for now. The engine retries with backoff until the operation's deadline. */
    int BACK_PRESSURED = -1;

    /** The node is not connected at the moment. */
    int NOT_CONNECTED = -2;

    /** The connection has been closed by {@link #close()}. */
    int CLOSED = -3;

    /**
     * Sends a request. The listener may be called before this method returns.
     *
     * @param correlationId returned with the callback; opaque to the transport
     * @param request flyweight owned by the caller; the transport copies what it needs before this method returns
     * @param deadlineNs latest instant for the callback, on the clock of {@link io.quorate.time.Env#nowNs()}
     * @return {@link #ACCEPTED} or one of the negative constants
     */
    int send(long correlationId, ReplicaRequest request, long deadlineNs);

    /** Ends a burst of sends: a batching transport now writes what it has collected. */
    void flush();

    /**
     * Hints that the result of a read is no longer needed. The callback still follows. Never called for stores.
     *
     * @param correlationId id of the send
     */
    void cancel(long correlationId);

    /**
     * Hints that the transport should dial, if the node is neither connected nor being dialled. The engine repeats the call with backoff after a
     * dial was reported as failed, or if no state was reported within the client's dial timeout.
     */
    void connect();

    /**
     * The node's capabilities, see {@link Capabilities}; 0 until it is connected.
     *
     * @return a bit set
     */
    long capabilities();

    /**
     * Whether every request that has left is answered unless the connection breaks, as on one TCP stream. The engine
     * then never repeats a request because of silence. It asks once per {@link ReplicaListener#CONNECTED}.
     *
     * <p>Such a connection must await an answer as long as {@link ReplicaRequest#silenceNs()} allows. The deadline of
     * the send itself only limits how long a request may wait in a full queue.
     *
     * @return false if a message can be lost
     */
    default boolean isReliable() {
        return false;
    }

    /**
     * Whether any accept whose operation is still running may have reached the node twice, as by a proxy's retry.
     * The engine asks after a reply. If not, it can prove
     * that a change of an atomic key was never stored, and repeat it instead of leaving it in doubt.
     *
     * @return false only if that is certain
     * @since 0.7.0
     */
    default boolean mayHaveDuplicated() {
        return true;
    }

    /**
     * Whether it passes on every kind of request to a Quorate node, and lets the node {@linkplain ReplicaRequest#mayBeHeld hold one}
     * without delaying the others. If not, rivals for an atomic key pause at random instead of queueing, near caches and watches poll, and scans fail.
     *
     * @param kind the kind of the held request
     * @return false by default
     * @since 0.7.0
     */
    default boolean carriesHeld(final byte kind) {
        return false;
    }

    /**
     * Whether any bytes have arrived lately. Such a node is busy, not silent.
     *
     * @param periodNs how far to look back, in nanoseconds
     * @return false if none have, or if the transport cannot tell
     */
    default boolean wasHeardWithin(final long periodNs) {
        return false;
    }

    /** Closes this connection: pending sends fail, later sends return {@link #CLOSED}. Idempotent; does not block. */
    void close();
}
