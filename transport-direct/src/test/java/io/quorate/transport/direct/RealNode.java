package io.quorate.transport.direct;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.testkit.contract.GatedEngine;
import io.quorate.time.SystemEnv;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** A node that is the only member of its ring, with its server. */
final class RealNode implements AutoCloseable {

    private static final String NAME = "member.example:7000";

    final GatedEngine engine;
    final GrpcNodeServer server;
    private final StorageNode node;

    RealNode() throws IOException {
        this(options -> options);
    }

    RealNode(final UnaryOperator<GrpcNodeServerOptions.Builder> options) throws IOException {
        this(NAME, options);
    }

    RealNode(final String name, final UnaryOperator<GrpcNodeServerOptions.Builder> options) throws IOException {
        final SystemEnv env = new SystemEnv("test-node");
        this.engine = new GatedEngine(new MemoryEngine(env));
        this.node = new StorageNode(NodeConfig.of(name, List.of(NodeDescriptor.of(name))), engine, env);
        this.server = GrpcNodeServer.start(
                node, options.apply(GrpcNodeServerOptions.builder()).build());
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    @Override
    public void close() {
        server.stop(Duration.ZERO);
        node.close();
    }
}
