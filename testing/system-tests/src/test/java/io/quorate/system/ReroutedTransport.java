package io.quorate.system;

import io.quorate.ring.HostPort;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.Encryption;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import org.jspecify.annotations.Nullable;

/** Dials the port of every node on one host, as if all names resolved to it. */
record ReroutedTransport(Transport transport, String host) implements Transport {

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        return transport.open(
                node.withAddress(host + ':' + HostPort.parse(node.address()).port()), listener);
    }

    @Override
    public boolean onTransportThread() {
        return transport.onTransportThread();
    }

    @Override
    public @Nullable DialTimeout dialTimeout() {
        return transport.dialTimeout();
    }

    @Override
    public Encryption encryption() {
        return transport.encryption();
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        return transport.unwrap(type);
    }

    @Override
    public void close() {
        transport.close();
    }
}
