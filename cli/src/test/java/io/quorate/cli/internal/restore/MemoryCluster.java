package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.testkit.internal.Ports;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/** Nodes in the test's own JVM that refuse late values, as those of a cluster that forgets tombstones do. */
final class MemoryCluster implements AutoCloseable {
    private final List<StorageNode> nodes = new ArrayList<>();
    private final List<GrpcNodeServer> servers = new ArrayList<>();
    private final UnaryOperator<GrpcNodeServerOptions.Builder> serving;

    MemoryCluster(final int count) throws IOException {
        this(count, config -> config, engine -> engine, options -> options);
    }

    MemoryCluster(
            final int count,
            final UnaryOperator<NodeConfig> settings,
            final UnaryOperator<StorageEngine> storing,
            final UnaryOperator<GrpcNodeServerOptions.Builder> serving)
            throws IOException {
        this.serving = serving;
        final List<NodeDescriptor> members = Ports.take(count).stream()
                .map(port -> NodeDescriptor.of("127.0.0.1:" + port))
                .toList();
        for (final NodeDescriptor member : members) {
            final NodeConfig config = settings.apply(NodeConfig.of(member.name(), members)
                    .withTombstoneGraceMs(Duration.ofDays(10).toMillis()));
            final SystemEnv env = new SystemEnv("test-node");
            nodes.add(new StorageNode(
                    config,
                    storing.apply(new MemoryEngine(env, config.placement().hash())),
                    env));
            servers.add(serve(nodes.size() - 1));
        }
    }

    private GrpcNodeServer serve(final int number) throws IOException {
        return GrpcNodeServer.start(
                node(number),
                serving.apply(GrpcNodeServerOptions.builder()
                                .listen(name(number))
                                .eventLoopThreads(1))
                        .build());
    }

    StorageNode node(final int number) {
        return nodes.get(number);
    }

    String name(final int number) {
        return node(number).config().selfName();
    }

    String target() {
        return "--target=" + name(0);
    }

    RingSnapshot ring() {
        return RingSnapshot.of(node(0).ringState(), node(0).config().placement());
    }

    void stop(final int number) {
        servers.get(number).stop(Duration.ZERO);
    }

    /** With the keys that it had. */
    void start(final int number) throws IOException {
        servers.set(number, serve(number));
    }

    /** Starts a node again without its keys. */
    void wipe(final int number) throws IOException {
        stop(number);
        final NodeConfig config = node(number).config();
        final SystemEnv env = new SystemEnv("test-node");
        nodes.set(
                        number,
                        new StorageNode(
                                config, new MemoryEngine(env, config.placement().hash()), env))
                .close();
        start(number);
    }

    /** Gives each record to its replicas. */
    void fill(final List<PeerEntry> records) throws Exception {
        for (int number = 0; number < nodes.size(); number++) {
            TestRecords.plant(node(number), TestRecords.ownedBy(ring(), name(number), records));
        }
    }

    List<PeerEntry> recordsOf(final int number) {
        final List<PeerEntry> records = new ArrayList<>();
        node(number).scan(new byte[0], new byte[0], Integer.MAX_VALUE, true, (key, entry) -> {
            final byte[] value = new byte[entry.valueLength()];
            entry.bytes().get(entry.valueOffset(), value);
            return records.add(new PeerEntry(
                    key.clone(), entry.result() == ReplicaReply.TOMBSTONE, entry.timestamp(), entry.writerId(), value));
        });
        return records;
    }

    /** Each node has exactly those of the records of which it is a replica. */
    void assertHolds(final Collection<PeerEntry> records) {
        final RingSnapshot ring = ring();
        for (int number = 0; number < nodes.size(); number++) {
            assertEquals(
                    TestRecords.texts(TestRecords.ownedBy(ring, name(number), records)),
                    TestRecords.texts(recordsOf(number)));
        }
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(Duration.ZERO));
        nodes.forEach(StorageNode::close);
    }
}
