package io.quorate.testkit.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;

/**
 * A connection without a network: dials succeed at once, and no send waits in a queue.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public abstract class InstantConnection implements ReplicaConnection {

    /** Receives replies. */
    protected final ReplicaListener listener;

    private final NodeDescriptor node;

    /**
     * Creates a connection.
     *
     * @param node its node
     * @param listener receives replies and the connection's state
     */
    protected InstantConnection(final NodeDescriptor node, final ReplicaListener listener) {
        this.node = node;
        this.listener = listener;
    }

    @Override
    public final void connect() {
        listener.onState(node, ReplicaListener.CONNECTED, null);
    }

    @Override
    public final long capabilities() {
        return Capabilities.QUORATE_NODE;
    }

    @Override
    public final void flush() {
        // Every send has arrived already.
    }

    @Override
    public final void cancel(final long correlationId) {
        // Nothing is in flight.
    }

    @Override
    public void close() {
        listener.onState(node, ReplicaListener.CLOSED, null);
    }
}
