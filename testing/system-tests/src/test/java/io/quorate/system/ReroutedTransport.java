package io.quorate.system;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.HostPort;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.Encryption;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Dials nodes at other addresses. */
record ReroutedTransport(Transport transport, UnaryOperator<String> route) implements Transport {

    /** Dials the port of every node on one host, as if all names resolved to it. */
    ReroutedTransport(final Transport transport, final String host) {
        this(transport, address -> host + ':' + HostPort.parse(address).port());
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        return transport.open(node.withAddress(route.apply(node.address())), listener);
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
