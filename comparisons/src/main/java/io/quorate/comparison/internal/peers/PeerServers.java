package io.quorate.comparison.internal.peers;

import com.google.common.io.Closer;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.server.internal.HazelcastServers;
import io.quorate.testkit.server.internal.RedisCluster;
import io.quorate.testkit.server.internal.RedisServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The servers of all peers, on the loopback interface, and a client JVM for each. They run through the whole comparison, so that they are warm.
 *
 * <p><b>Threads.</b> One.
 */
final class PeerServers implements AutoCloseable {

    static final String DIRECT = "quorate-direct";

    private static final String REDIS_CLUSTER = "redis-cluster";
    private static final int COPIES = 3;
    private static final String CLUSTER = "peers";

    /** A heap that needs no full collection. */
    private static final List<String> HAZELCAST_OPTIONS = List.of("-Xms1g", "-Xmx1g");

    private final Program program;
    private final Path folder;
    private final Closer closer = Closer.create();
    private final List<PeerClient> clients = new ArrayList<>();
    private final Map<String, Kill.Victim> victims = new HashMap<>();
    private final List<Peer> peers = new ArrayList<>();

    private PeerServers(final Program program) throws IOException {
        this.program = program;
        this.folder = Files.createDirectory(program.newPath("servers"));
    }

    static PeerServers clusters(final Program program) throws IOException, InterruptedException {
        final PeerServers started = new PeerServers(program);
        try {
            started.startQuorate();
            started.startRedisCluster();
            started.startHazelcast();
            for (final Peer peer : started.peers) {
                final PeerClient client = new PeerClient(program, peer);
                started.closer.register(client::close);
                started.clients.add(client);
            }
            return started;
        } catch (final IOException | InterruptedException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    List<Peer> peers() {
        return peers;
    }

    List<PeerClient> clients() {
        return clients;
    }

    Kill.Victim victimOf(final Peer peer) {
        return Objects.requireNonNull(victims.get(peer.name()));
    }

    private String keep(final TargetServer server) {
        closer.register(server::close);
        return String.join(",", server.addresses());
    }

    private void startQuorate() throws IOException, InterruptedException {
        final QuorateNodes nodes = QuorateNodes.start(program, folder, port -> port);
        closer.register(nodes::close);
        peers.add(new Peer(
                DIRECT,
                "",
                List.of("--target=" + nodes.seeds(), "--transport=direct"),
                "memory of 2 of 3 nodes",
                "the newest put, and nothing older than an earlier get"));
        victims.put(DIRECT, new Kill.Victim(() -> nodes.node(0), node -> nodes.awaitHealthy()));
    }

    private void startRedisCluster() throws IOException, InterruptedException {
        final RedisShards shards = RedisShards.start(folder);
        closer.register(shards::close);
        final RedisCluster cluster = shards.cluster();
        peers.add(Peer.at(
                REDIS_CLUSTER,
                "redis-cluster://" + shards.seed(),
                "memory of 1 of 6 servers",
                "the newest put, unless a failover has lost it"));
        victims.put(
                REDIS_CLUSTER,
                new Kill.Victim(
                        () -> cluster.node(
                                RedisServers.call(cluster.node(0), "INFO replication")
                                                .contains("role:master")
                                        ? 0
                                        : RedisShards.PRIMARIES),
                        replica -> RedisCluster.await(
                                replica, "INFO replication", info -> info.contains("master_link_status:up"))));
    }

    private void startHazelcast() throws IOException, InterruptedException {
        final ServerGroup members =
                HazelcastServers.start(COPIES, program.plugin("hazelcast"), CLUSTER, folder, HAZELCAST_OPTIONS);
        victims.put(
                "hazelcast",
                new Kill.Victim(
                        () -> (ServerProcess) members.member(0),
                        member -> Servers.awaitLine(
                                folder.resolve("hazelcast-" + Servers.portOf(member) + ".log"), " is STARTED")));
        peers.add(Peer.at(
                "hazelcast",
                "hazelcast://" + keep(members) + "?backups=1&cluster=" + CLUSTER,
                "memory of 2 of 3 members",
                "the newest put, while the members see each other"));
    }

    @Override
    public void close() throws IOException {
        closer.close();
    }
}
