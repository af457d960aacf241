package io.quorate.bench.peers;

import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.server.CassandraServer;
import io.quorate.testkit.server.EtcdServers;
import io.quorate.testkit.server.HazelcastServers;
import io.quorate.testkit.server.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The servers of all peers, on the loopback interface. They run through the whole comparison, so that they are warm.
 *
 * <p><b>Threads.</b> One.
 */
final class PeerServers implements AutoCloseable {

    static final String DIRECT = "quorate-direct";
    static final String STREAM = "quorate-stream";

    private static final int COPIES = 3;
    private static final String CLUSTER = "peers";

    private final Program program;
    private final Path folder;
    private final List<TargetServer> servers = new ArrayList<>();
    private final List<Peer> peers = new ArrayList<>();

    private interface Starts {
        void startAll(PeerServers servers) throws IOException, InterruptedException;
    }

    private PeerServers(final Program program) throws IOException {
        this.program = program;
        this.folder = Files.createDirectory(program.newPath("servers"));
    }

    static PeerServers quorateAndHazelcast(final Program program) throws IOException, InterruptedException {
        return start(program, started -> {
            started.startQuorate();
            started.startHazelcast();
        });
    }

    /** Starts what is installed here, and says what is not. The file has the class path of Cassandra. */
    static PeerServers all(final Program program, final Path cassandra) throws IOException, InterruptedException {
        return start(program, started -> {
            started.startQuorate();
            if (RedisServers.isInstalled()) {
                started.startRedis();
            } else {
                System.out.println("left out: " + RedisServers.MISSING);
            }
            if (EtcdServers.isInstalled()) {
                started.startEtcd();
            } else {
                System.out.println("left out: " + EtcdServers.MISSING);
            }
            if (Files.exists(cassandra)) {
                started.startCassandra(cassandra);
            } else {
                System.out.println("left out: Cassandra, since there is no " + cassandra);
            }
            started.startHazelcast();
        });
    }

    private static PeerServers start(final Program program, final Starts starts)
            throws IOException, InterruptedException {
        final PeerServers started = new PeerServers(program);
        try {
            starts.startAll(started);
            return started;
        } catch (final IOException | InterruptedException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    List<Peer> peers() {
        return peers;
    }

    private String keep(final TargetServer server) {
        servers.add(server);
        return String.join(",", server.addresses());
    }

    private void startQuorate() throws IOException, InterruptedException {
        final String target = keep(NodeGroup.start(program, COPIES, folder, port -> List.of()));
        addQuorate(STREAM, target, "--transport=grpc");
        addQuorate(DIRECT, target, "--transport=direct");
    }

    private void addQuorate(final String name, final String nodes, final String transport) {
        final List<String> arguments = List.of("--target=" + nodes, transport);
        peers.add(new Peer(
                name,
                "",
                arguments,
                "memory of 2 of 3 nodes",
                "the newest put, and nothing older than an earlier get"));
    }

    private void startRedis() throws IOException, InterruptedException {
        final List<String> three = new ArrayList<>();
        for (int i = 0; i < COPIES; i++) {
            three.add(keep(RedisServers.start(folder)));
        }
        peers.add(Peer.at(
                "lettuce-3-redis",
                "redis://" + String.join(",", three) + "?client=lettuce",
                "memory of 2 of 3 servers",
                "any value that a server still has: nothing orders puts"));
        peers.add(Peer.at(
                "redis", "redis://" + keep(RedisServers.start(folder)), "memory of 1 server", "the newest put"));
    }

    private void startEtcd() throws IOException, InterruptedException {
        peers.add(Peer.at(
                "etcd",
                "etcd://" + keep(EtcdServers.start(COPIES, folder, "http")),
                "synced disk of 2 of 3 members",
                "the newest put (linearizable)"));
    }

    /** One node: three leave the others no processor. */
    private void startCassandra(final Path classPath) throws IOException, InterruptedException {
        peers.add(Peer.at(
                "cassandra",
                "cassandra://"
                        + keep(CassandraServer.start(Files.readString(classPath).strip(), folder))
                        + "?create=true",
                "memory of 1 node, synced disk every 10 s",
                "the newest put"));
    }

    private void startHazelcast() throws IOException, InterruptedException {
        final Path jar = program.plugin("hazelcast");
        peers.add(Peer.at(
                "hazelcast",
                "hazelcast://" + keep(HazelcastServers.start(COPIES, jar, CLUSTER, folder)) + "?backups=1&cluster="
                        + CLUSTER,
                "memory of 2 of 3 members",
                "the newest put, while the members see each other"));
    }

    @Override
    public void close() {
        servers.forEach(TargetServer::close);
    }
}
