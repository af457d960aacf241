package io.quorate.server;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.grpc.GrpcTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's hot path before the node listens, so that its first clients do not wait for class loading and the
 * interpreter. It uses a scratch store in memory and a server on a free loopback port, and shares nothing but code with
 * the real node.
 */
final class NodeWarmup {

    private static final Logger LOG = LoggerFactory.getLogger(NodeWarmup.class);
    private static final String HOST = "127.0.0.1";
    private static final String NAME = "warmup:1";

    /** More would not make the JVM optimise anything else. */
    private static final int REQUESTS_PER_TRANSPORT = 60_000;

    /** Code is compiled for the whole JVM, so its further nodes need nothing. */
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    /** How many requests were answered. */
    record Answered(int direct, int grpc) {}

    private NodeWarmup() {}

    /** Warms this JVM, unless that has been done. A failure only makes the node start cold. */
    static void once(final RingConfig placement, final Duration limit) throws InterruptedException {
        if (limit.isZero() || BEGUN.getAndSet(true)) {
            return;
        }
        try {
            LOG.debug("warmed up: {}", run(placement, limit, REQUESTS_PER_TRANSPORT));
        } catch (final IOException | RuntimeException e) {
            LOG.warn("the node starts without a warm-up, which failed", e);
        }
    }

    static Answered run(final RingConfig placement, final Duration limit, final int requests)
            throws IOException, InterruptedException {
        final NodeDescriptor self = NodeDescriptor.of(NAME);
        final NodeConfig config = NodeConfig.of(NAME, List.of(self)).withPlacement(placement, false);
        final GrpcNodeServerOptions options = GrpcNodeServerOptions.builder()
                .listen(HOST + ":0")
                .eventLoopThreads(1)
                .stopTimeout(Duration.ofMillis(1))
                .build();
        try (SystemEnv env = new SystemEnv("quorate-warmup-timer");
                StorageNode node = new StorageNode(config, new MemoryEngine(env, placement.hash()), env);
                GrpcNodeServer server = GrpcNodeServer.start(node, options)) {
            // The time counts from here: the real server would have had to load the same classes.
            final long startNs = env.nowNs();
            final NodeDescriptor address = self.withAddress(HOST + ":" + server.port());
            final int direct;
            try (Transport transport = DirectTransport.create()) {
                direct = new WarmupClient(env, config.epoch(), startNs + limit.toNanos() / 3 * 2)
                        .send(transport, address, requests);
            }
            if (env.nowNs() - startNs >= limit.toNanos()) {
                return new Answered(direct, 0);
            }
            try (Transport transport = GrpcTransport.create()) {
                return new Answered(
                        direct,
                        new WarmupClient(env, config.epoch(), startNs + limit.toNanos())
                                .send(transport, address, requests));
            }
        }
    }
}
