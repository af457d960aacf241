package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeSpace;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.internal.Ports;
import io.quorate.time.SystemEnv;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrpcSpaceTest {
    @ParameterizedTest
    @CsvSource({"UNARY, true", "UNARY, false", "STREAM, true", "STREAM, false"})
    void shouldCarryOnlyKnownFiguresWhenAClientAsks(final GrpcWire wire, final boolean isKnown) throws IOException {
        final String name = Ports.address();
        final NodeConfig config = NodeConfig.of(name, List.of(NodeDescriptor.of(name)));
        try (SystemEnv env = new SystemEnv("test-node");
                StorageNode node = new StorageNode(config, engine(env, isKnown), env);
                GrpcNodeServer server = GrpcNodeServer.start(
                        node, GrpcNodeServerOptions.builder().listen(name).build());
                QuorateClient client = QuorateClient.builder()
                        .seeds(List.of("127.0.0.1:" + server.port()))
                        .readQuorum(1)
                        .writeQuorum(1)
                        .dialTimeout(Duration.ofSeconds(60))
                        .transport(GrpcTransport.create(
                                GrpcTransportOptions.builder().wire(wire).build()))
                        .connect()) {
            assertEquals(
                    isKnown
                            ? new NodeSpace(node.usedBytes(), 1 << 20, 7, 0, null)
                            : new NodeSpace(
                                    node.usedBytes(), NodeSpace.UNKNOWN, NodeSpace.UNKNOWN, NodeSpace.UNKNOWN, null),
                    client.nodes().get(0).space());
            assertEquals(
                    isKnown ? 0 : 3,
                    node.meters().stream()
                            .filter(meter -> !meter.name().matches("quorate.node.(repair.age|cache.fill)"))
                            .filter(meter -> Double.isNaN(meter.value().getAsDouble()))
                            .count());
        }
    }

    private static StorageEngine engine(final SystemEnv env, final boolean isKnown) {
        return new ForwardingEngine(new MemoryEngine(env)) {
            @Override
            public long entryCount() {
                return 7;
            }

            @Override
            public long allowedBytes() {
                return isKnown ? 1 << 20 : Long.MAX_VALUE;
            }

            @Override
            public long tombstoneCount() {
                return isKnown ? 0 : -1;
            }
        };
    }
}
