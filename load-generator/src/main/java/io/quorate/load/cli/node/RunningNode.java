package io.quorate.load.cli.node;

import io.quorate.load.cli.option.DataOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.StoreSync;
import io.quorate.node.SyncOptions;
import io.quorate.ring.HostPort;
import io.quorate.time.SystemEnv;
import io.quorate.transport.grpc.GrpcNodeServer;
import io.quorate.transport.grpc.GrpcPeers;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node and what belongs to it: its place in the ring, its server, and how it gets data from the others. Closed together. */
final class RunningNode implements AutoCloseable {

    /** Starts the server of a node. */
    interface ServerStart<E extends Exception> {
        GrpcNodeServer serve(StorageNode node) throws E;
    }

    private static final Duration GRACE = Duration.ofSeconds(5);

    private final @Nullable Membership membership;
    private final StorageNode node;
    private final GrpcPeers peers;
    private final StoreSync sync;
    private @Nullable GrpcNodeServer server;

    /** Opens the node; it serves nobody yet. Takes over the membership, if there is one, and the peers. */
    RunningNode(
            final NodeConfig config,
            final @Nullable Membership membership,
            final DataOptions data,
            final GrpcPeers peers,
            final SyncOptions options,
            final Consumer<String> onDiskFailure,
            final Consumer<String> onAdvice) {
        final SystemEnv env = new SystemEnv("quorate-node-timer");
        this.membership = membership;
        this.peers = peers;
        this.node = new StorageNode(config, data.open(config, env, onDiskFailure), env);
        this.sync = new StoreSync(node, peers, options, env, membership == null ? null : membership.history());
        sync.onAdvice(onAdvice);
    }

    /** Begins to serve. */
    <E extends Exception> void start(final ServerStart<E> start) throws E {
        server = start.serve(node);
        sync.start();
        if (membership != null) {
            membership.follow(node);
        }
    }

    StorageNode node() {
        return node;
    }

    GrpcNodeServer server() {
        return Objects.requireNonNull(server);
    }

    /** Where it listens. */
    String address() {
        return new HostPort(server().address().getAddress().getHostAddress(), server().port()).toString();
    }

    /** Ends connections, after operations under way had some time. */
    void stopServing() {
        if (server != null) {
            server.stop(GRACE);
        }
    }

    @Override
    public void close() {
        if (membership != null) {
            membership.close();
        }
        sync.close();
        peers.close();
        stopServing();
        node.close();
    }
}
