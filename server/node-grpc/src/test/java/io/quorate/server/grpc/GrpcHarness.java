package io.quorate.server.grpc;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.contract.GatedEngine;
import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.internal.ContractNodes;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Real servers on loopback, for the transport contract. */
final class GrpcHarness implements ReplicaHarness {
    private static final int MAX_KEY_BYTES = 256;
    private static final int MAX_VALUE_BYTES = 1 << 20;

    private final GrpcTransportOptions options;
    private final ContractNodes nodes = new ContractNodes(MAX_KEY_BYTES, MAX_VALUE_BYTES);
    private final Map<String, GrpcNodeServer> servers = new ConcurrentHashMap<>();

    GrpcHarness(final GrpcWire wire) {
        this(GrpcTransportOptions.builder().wire(wire).build());
    }

    GrpcHarness(final GrpcTransportOptions options) {
        this.options = options;
    }

    @Override
    public Transport newTransport() {
        return GrpcTransport.create(options);
    }

    @Override
    public NodeDescriptor startNode() {
        final NodeDescriptor node = NodeDescriptor.of(Ports.address());
        restart(node);
        return node;
    }

    @Override
    public void kill(final NodeDescriptor node) {
        servers.remove(node.name()).stop(Duration.ZERO);
        nodes.kill(node);
    }

    @Override
    public void restart(final NodeDescriptor node) {
        try {
            servers.put(
                    node.name(),
                    GrpcNodeServer.start(
                            nodes.start(node),
                            GrpcNodeServerOptions.builder()
                                    .listen(node.address())
                                    .build()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public GatedEngine engine(final NodeDescriptor node) {
        return nodes.engine(node);
    }

    @Override
    public long ringEpoch() {
        return nodes.ringEpoch();
    }

    @Override
    public int maxKeyBytes() {
        return MAX_KEY_BYTES;
    }

    @Override
    public int maxValueBytes() {
        return MAX_VALUE_BYTES;
    }

    @Override
    public void close() {
        servers.values().forEach(server -> server.stop(Duration.ZERO));
        nodes.close();
    }
}
