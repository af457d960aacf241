package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.testkit.internal.Ports;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Nodes inside the test's own JVM, on loopback ports. */
public final class TestNodes implements AutoCloseable {

    private final List<String> addresses = new ArrayList<>();
    private final List<GrpcNodeServer> servers = new ArrayList<>();
    private final List<StorageNode> nodes = new ArrayList<>();

    public static TestNodes start(final int count) throws IOException {
        return start(Collections.nCopies(count, RingConfig.DEFAULT));
    }

    /** A node for each placement. */
    public static TestNodes start(final List<RingConfig> placements) throws IOException {
        return start(placements, engine -> engine, (number, config) -> config);
    }

    /** A node for each limit on values. */
    public static TestNodes withMaxValueBytes(final int... limits) throws IOException {
        return start(
                Collections.nCopies(limits.length, RingConfig.DEFAULT),
                engine -> engine,
                (number, config) -> config.withLimits(config.maxKeyBytes(), limits[number]));
    }

    /** Nodes whose storage is not what it should be. */
    public static TestNodes faulty(final int count, final UnaryOperator<StorageEngine> fault) throws IOException {
        return start(Collections.nCopies(count, RingConfig.DEFAULT), fault, (number, config) -> config);
    }

    private static TestNodes start(
            final List<RingConfig> placements,
            final UnaryOperator<StorageEngine> fault,
            final BiFunction<Integer, NodeConfig, NodeConfig> change)
            throws IOException {
        final TestNodes started = new TestNodes();
        Ports.take(placements.size()).forEach(port -> started.addresses.add("127.0.0.1:" + port));
        final List<NodeDescriptor> members =
                started.addresses.stream().map(NodeDescriptor::of).toList();
        for (int i = 0; i < placements.size(); i++) {
            final String address = started.addresses.get(i);
            final SystemEnv env = new SystemEnv("test-node");
            final NodeConfig config = NodeConfig.of(address, members).withPlacement(placements.get(i), false);
            final StorageNode node = new StorageNode(change.apply(i, config), fault.apply(new MemoryEngine(env)), env);
            started.nodes.add(node);
            started.servers.add(GrpcNodeServer.start(
                    node, GrpcNodeServerOptions.builder().listen(address).build()));
        }
        return started;
    }

    public String target() {
        return String.join(",", addresses);
    }

    public String address(final int number) {
        return addresses.get(number);
    }

    /** Makes a node hold a version, whatever its date, as a write-back does. */
    public void plant(final int number, final String key, final String value, final Version version) {
        plant(number, key.getBytes(StandardCharsets.UTF_8), value, version);
    }

    /** The same for any name; without a value, it is a tombstone. */
    public void plant(final int number, final byte[] name, final @Nullable String value, final Version version) {
        handle(number, name, value == null ? "" : value, version, value == null ? ReplicaRequest.FLAG_TOMBSTONE : 0);
    }

    /** Makes one node forget a version. */
    public void purge(final int number, final String key, final Version version) {
        handle(number, key.getBytes(StandardCharsets.UTF_8), "", version, ReplicaRequest.FLAG_PURGE);
    }

    private void handle(
            final int number, final byte[] key, final String value, final Version version, final int flags) {
        final NodeRequest request = new NodeRequest()
                .begin(ReplicaRequest.REPAIR)
                .flags(flags)
                .version(version.timestamp(), version.writerId())
                .keyAndValue(key, value.getBytes(StandardCharsets.UTF_8));
        final AtomicBoolean done = new AtomicBoolean();
        nodes.get(number).handle(request, new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                done.set(true);
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                // Seen below.
            }
        });
        assertTrue(done.get(), "node " + number + " did not take it");
    }

    public void refuseAtomicKeys(final int number) {
        nodes.get(number).refuseAtomicKeys("it does not sync");
    }

    public void stop(final int number) {
        servers.get(number).stop(Duration.ZERO);
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(Duration.ZERO));
        nodes.forEach(StorageNode::close);
    }
}
