package io.quorate.call.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a transport that the client must not close. The client owns only its connections.
 *
 * @param delegate the transport
 */
record KeptTransport(Transport delegate) implements Transport {

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        return delegate.open(node, listener);
    }

    @Override
    public boolean onTransportThread() {
        return delegate.onTransportThread();
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        return delegate.unwrap(type);
    }

    /** Does nothing: the engine has already closed its connections one by one. */
    @Override
    public void close() {}
}
