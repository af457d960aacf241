package io.quorate.bench.internal.nodes;

import io.quorate.bench.internal.tcp.TcpServer;
import io.quorate.node.DiskOptions;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingState;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Storage nodes in this process, on loopback. The same nodes are also served by {@linkplain TcpServer plain TCP}, and
 * there is a hash map for {@link Side#MINIMAL_TCP}. Ports are free ones; names are always the same, so that keys are
 * placed alike in every run.
 */
public final class LoopbackNodes implements AutoCloseable {

    private static final String HOST = "127.0.0.1";
    private static final String NAME = "bench-";
    private static final int NAME_PORT = 7_000;

    private final Env env = new SystemEnv("benchmark-nodes");
    private final List<StorageNode> nodes = new ArrayList<>();
    private final List<GrpcNodeServer> servers = new ArrayList<>();
    private @Nullable TcpServer tcp;
    private @Nullable TcpServer map;

    private LoopbackNodes() {}

    /**
     * Starts nodes that keep their data in memory. Every node holds every key.
     *
     * @return the nodes, to be closed by the caller
     */
    public static LoopbackNodes start(final int count) throws IOException, InterruptedException {
        return start(NodeKind.MEMORY, count, Path.of(""));
    }

    /** The folder is for the files of durable and encrypting nodes. */
    static LoopbackNodes start(final NodeKind kind, final int replicas, final Path folder)
            throws IOException, InterruptedException {
        final LoopbackNodes started = new LoopbackNodes();
        try {
            started.startAll(kind, replicas, folder);
            return started;
        } catch (final IOException | InterruptedException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private static GrpcNodeServerOptions options(final NodeKind kind, final int count, final Path folder)
            throws IOException, InterruptedException {
        // A client has one connection to each node, which belongs to one thread anyway.
        final GrpcNodeServerOptions.Builder options =
                GrpcNodeServerOptions.builder().listen(HOST + ":0").eventLoopThreads(1);
        if (kind == NodeKind.ENCRYPTED) {
            options.tls(certificate(count, folder));
        }
        return options.build();
    }

    private static GrpcTls certificate(final int count, final Path folder) throws IOException, InterruptedException {
        final List<String> names = new ArrayList<>(List.of(HOST));
        for (int i = 0; i < count; i++) {
            names.add(NAME + i);
        }
        final TestCertificate own = TestAuthority.in(folder).issue(Duration.ofDays(90), names.toArray(String[]::new));
        return new GrpcTls(null, own.certificate(), own.key());
    }

    /** The authority that clients of {@linkplain NodeKind#ENCRYPTED encrypting} nodes trust. */
    static Path authority(final Path folder) {
        return folder.resolve("ca.crt");
    }

    /** {@return where the nodes serve gRPC and the direct transport} */
    public List<String> addresses() {
        return servers.stream().map(server -> HOST + ":" + server.port()).toList();
    }

    List<String> tcpAddresses() {
        return Objects.requireNonNull(tcp, "not started").addresses();
    }

    List<String> mapAddresses() {
        return Objects.requireNonNull(map, "not started").addresses();
    }

    @Override
    public void close() {
        if (tcp != null) {
            tcp.close();
        }
        if (map != null) {
            map.close();
        }
        servers.forEach(GrpcNodeServer::close);
        nodes.forEach(StorageNode::close);
        env.close();
    }

    private StorageEngine engine(final NodeKind kind, final NodeConfig config, final Path data) throws IOException {
        if (kind != NodeKind.DURABLE) {
            return new MemoryEngine(env);
        }
        final DiskOptions options = new DiskOptions(SyncMode.ALWAYS, DiskOptions.DEFAULT_MEMORY_BYTES, problem -> {
            throw new IllegalStateException("the disk failed: " + problem);
        });
        return new RocksEngines().open(data.resolve("node-" + nodes.size()), config, options, env);
    }

    /** A ring names addresses, which are known only once all nodes listen: so they learn it in a second epoch. */
    private void startAll(final NodeKind kind, final int replicas, final Path folder)
            throws IOException, InterruptedException {
        final int count = kind.count(replicas);
        final GrpcNodeServerOptions options = options(kind, count, folder);
        final RingConfig placement =
                new RingConfig(RingConfig.DEFAULT.hash(), RingConfig.DEFAULT_VNODES_PER_WEIGHT, replicas);
        final List<NodeDescriptor> unnamed = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            unnamed.add(NodeDescriptor.of(NAME + i + ":" + NAME_PORT));
        }
        for (final NodeDescriptor self : unnamed) {
            final NodeConfig config = NodeConfig.of(self.name(), unnamed).withPlacement(placement, false);
            final StorageNode node = new StorageNode(config, engine(kind, config, folder), env);
            nodes.add(node);
            servers.add(GrpcNodeServer.start(node, options));
        }
        tcp = TcpServer.ofNodes(nodes);
        map = TcpServer.ofMap(count);
        final List<NodeDescriptor> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(unnamed.get(i).withAddress(addresses().get(i)));
        }
        for (int i = 0; i < count; i++) {
            final RingState ring = NodeConfig.of(members.get(i).name(), members)
                    .withPlacement(placement, false)
                    .withEpoch(2)
                    .ringState(Math.max(0, env.wallMs()));
            nodes.get(i).updateRing(ring);
        }
    }
}
