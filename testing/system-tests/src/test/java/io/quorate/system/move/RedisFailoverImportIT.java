package io.quorate.system.move;

import static io.quorate.system.move.Imports.CATCH_UP;
import static io.quorate.system.move.Imports.call;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.KeyEntry;
import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.system.NodeServers;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisCluster;
import io.quorate.testkit.server.internal.RedisServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A primary dies while its keys are copied. */
@Tag("slow")
@Tag("full")
@Timeout(300)
final class RedisFailoverImportIT {
    private static final int KEYS = 3_000;

    @TempDir
    private Path temp;

    private NodeServers nodes;
    private Imports imports;

    @BeforeEach
    void start() throws Exception {
        nodes = NodeServers.inMemory();
        imports = Imports.into(nodes.target());
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void shouldCopyEveryKeyWhenTheOnlyNamedNodeOfAClusterDies() throws Exception {
        try (RedisCluster cluster =
                RedisCluster.start(temp, 3, 3, "--cluster-node-timeout", "2000", "--timeout", "2")) {
            // Each of these tags is in the slots of another primary.
            final List<String> tags = List.of("{b}", "{c}", "{a}");
            for (int i = 0; i < tags.size(); i++) {
                Imports.fill(cluster.node(i), tags.get(i), 0, KEYS / tags.size());
                awaitKeys(cluster.node(i + tags.size()), KEYS / tags.size());
            }
            call(cluster.node(2), "HSET {a}hash a 1", "EXPIRE {a}hash 3600");

            copyAndKill(cluster.node(0), "redis-cluster://" + cluster.address(0), KEYS + 1);
            call(cluster.node(1), "DEL {c}1", "SET {c}2 other");
            catchUp("redis-cluster://" + cluster.address(1));
        }
    }

    @Test
    void shouldCopyEveryKeyWhenThePrimaryOfSentinelsDies() throws Exception {
        final int port = ServerProcess.freePort();
        try (ServerProcess primary = RedisServers.start(temp, "--repl-diskless-sync-delay", "0");
                ServerProcess replica = RedisServers.start(temp)) {
            final String address = primary.addresses().get(0).replace(':', ' ');
            Imports.fill(primary, "{c}", 0, KEYS);
            call(replica, "REPLICAOF " + address);
            awaitKeys(replica, KEYS);
            final Path file = Files.writeString(
                    temp.resolve("sentinel.conf"),
                    "port %d%nbind 127.0.0.1%nsentinel monitor main %s 1%nsentinel down-after-milliseconds main 2000%n"
                            .formatted(port, address));
            try (ServerProcess sentinel = ServerProcess.start(
                    port,
                    List.of(System.getProperty("quorate.redis.server", "redis-server"), file.toString(), "--sentinel"),
                    temp.resolve("sentinel.log"))) {
                RedisCluster.await(sentinel, "INFO sentinel", info -> info.contains("slaves=1"));
                final String source = "redis-sentinel://127.0.0.1:" + port + "/main";

                copyAndKill(primary, source, KEYS);
                call(replica, "DEL {c}1", "SET {c}2 other");
                catchUp(source);
            }
        }
    }

    private static void awaitKeys(final ServerProcess replica, final int count) throws Exception {
        RedisCluster.await(replica, "DBSIZE", Integer.toString(count)::equals);
    }

    private void copyAndKill(final ServerProcess victim, final String source, final int count) throws Exception {
        try (Program command = Program.start(temp, imports.line("--rate=500 " + source))) {
            command.awaitErr("read [1-9][0-9]{2,} keys so far");
            victim.kill();
            command.end(120).expect(0, "starting over");
        }
        try (QuorateClient client = QuorateClient.connect(imports.url());
                Stream<KeyEntry> all = client.atomic().scan("{")) {
            assertEquals(count, all.count());
        }
    }

    private void catchUp(final String source) {
        imports.run("--verify " + source).expect(1, "differs from Redis in 2 keys");
        imports.run(CATCH_UP + " " + source).expect(0, "wrote 1 key; .*1 key got deleted");
        imports.run("--verify " + source).expect(0, "");
    }
}
