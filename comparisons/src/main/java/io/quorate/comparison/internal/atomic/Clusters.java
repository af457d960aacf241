package io.quorate.comparison.internal.atomic;

import io.quorate.AsyncAtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.bench.internal.Clients;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.etcd.internal.EtcdClient;
import io.quorate.etcd.internal.EtcdException;
import io.quorate.etcd.internal.EtcdOptions;
import io.quorate.etcd.internal.rpc.MaintenanceGrpc;
import io.quorate.etcd.internal.rpc.StatusRequest;
import io.quorate.etcd.internal.rpc.StatusResponse;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import io.quorate.transport.direct.DirectTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Three durable nodes, three etcd members, and their clients. Threads: one. */
public final class Clusters implements AutoCloseable {

    private static final int MEMBERS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Deque<Runnable> closers = new ArrayDeque<>();
    private @Nullable ServerGroup nodes;
    private @Nullable ServerGroup etcd;

    /** Starts the servers. */
    public void start(final Program program) throws IOException, InterruptedException {
        if (!EtcdServers.isInstalled()) {
            throw new IOException(EtcdServers.MISSING);
        }
        final Path folder = Files.createDirectory(program.newPath("servers"));
        // The load warms them, with the code that it needs.
        nodes = QuorateNodes.start(
                        program,
                        folder,
                        port -> port,
                        port -> List.of("--data=" + folder.resolve("node-" + port), "--warmup=0s"))
                .group();
        closers.push(nodes::close);
        // Otherwise it logs each request that it finds slow.
        etcd = EtcdServers.start(MEMBERS, folder, "http", "--logger=zap", "--log-level=error");
        closers.push(etcd::close);
    }

    /** {@return Quorate's nodes} */
    public ServerGroup nodes() {
        return Objects.requireNonNull(nodes);
    }

    ServerGroup etcd() {
        return Objects.requireNonNull(etcd);
    }

    AsyncAtomicKeys newQuorateClient() {
        final QuorateClient client = Clients.connect(nodes().addresses(), DirectTransport.create());
        closers.push(client::close);
        return client.atomic().async();
    }

    EtcdClient newEtcdClient(final TargetServer members) throws IOException, InterruptedException {
        final EtcdClient client = new EtcdClient(
                new EtcdOptions(members.addresses(), null, null, null, null), (server, isConnected) -> {});
        closers.push(client::close);
        try {
            client.connect(TIMEOUT);
        } catch (final EtcdException e) {
            throw new IOException(e.getMessage(), e);
        }
        return client;
    }

    /** {@return the member that leads now} */
    public TargetServer etcdLeader() throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        for (int i = 0; System.nanoTime() - startNs < TIMEOUT.toNanos(); i = (i + 1) % MEMBERS) {
            final StatusResponse status = status(etcd().member(i));
            if (status.getLeader() == status.getHeader().getMemberId()) {
                return etcd().member(i);
            }
        }
        throw new IOException("etcd has no leader after " + TIMEOUT.toSeconds() + " s");
    }

    StatusResponse status(final TargetServer member) throws IOException, InterruptedException {
        try (EtcdClient client = newEtcdClient(member)) {
            return client.ask(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), TIMEOUT);
        } catch (final EtcdException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}
