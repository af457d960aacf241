package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisCluster;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The experiment of the guide to load tests: what a failover loses, in a Redis Cluster and with Quorate over Redis servers. */
@Tag("slow")
@Timeout(300)
@Tag("full")
class RedisFailoverIT {
    private static final int KEYS = 100;

    /** Each insert has a key of its own, so no lost write is overwritten. */
    private static final List<String> INSERTS =
            List.of("--mix=get=50,insert=50", "--keys=" + KEYS, "--rate=200", "--warmup=0s", "--timeout=20s");

    @TempDir
    private Path temp;

    @BeforeEach
    void needRedis() {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
    }

    private static String cli(final ServerProcess server) {
        return "redis-cli -h " + server.addresses().get(0).replace(":", " -p ");
    }

    /** Cuts off the server's replicas, lets it take writes for a second, notes its keys, and kills it. */
    private String fault(final ServerProcess server) throws IOException {
        final String pid = RedisServers.call(server, "INFO server").replaceFirst("(?s).*process_id:([0-9]+).*", "$1");
        return "%1$s ACL SETUSER default -psync -sync && %1$s CLIENT KILL TYPE replica && sleep 1 && %1$s --scan > %2$s && kill -9 %3$s"
                .formatted(cli(server), temp.resolve("keys"), pid);
    }

    private Map<String, Object> runJson() throws IOException {
        return Json.object(Files.readString(temp.resolve("run/run.json")));
    }

    private Cli.Result load(final RedisCluster cluster, final List<String> options, final String... more)
            throws Exception {
        final List<String> all = new ArrayList<>(options);
        all.addAll(List.of(more));
        try (PluginRun run =
                PluginRun.start(temp, "redis-cluster://" + cluster.address(1), all.toArray(String[]::new))) {
            return run.end();
        }
    }

    @Test
    void shouldFindNoViolationWhenSlotsMoveUnderLoad() throws Exception {
        try (RedisCluster cluster = RedisCluster.start(temp, 3, 3)) {
            final String reshard =
                    "redis-cli --cluster reshard %s --cluster-from %s --cluster-to %s --cluster-slots 150 --cluster-yes"
                            .formatted(cluster.address(0), cluster.id(0), cluster.id(1));

            final Cli.Result result = load(
                    cluster,
                    List.of("--mix=get=50,put=45,delete=5", "--keys=5k", "--rate=3k", "--warmup=0s", "--timeout=20s"),
                    "--duration=5s",
                    "--at=500ms:" + reshard);

            final Map<String, Object> json = runJson();
            assertTrue(result.out().contains("command 1 (redis-cli) succeeded"), result::toString);
            assertTrue(Json.number(json, "replicas/redirects") > 0, result::toString);
            assertEquals(3, ((List<?>) Json.at(json, "replicas/nodes")).size(), result::toString);
            assertEquals("atomic", Json.at(json, "check/mode"));
            assertEquals(0, Json.number(json, "check/violations"), result::toString);
            assertEquals(0, Json.number(json, "load/failed"), result::toString);
            assertEquals(5_000, Json.number(json, "failover/lostWrites/keysReadBack"), result::toString);
        }
    }

    @Test
    void shouldReportExactlyTheLostWritesWhenAPrimaryDiesAheadOfItsReplica() throws Exception {
        try (RedisCluster cluster = RedisCluster.start(
                temp, 3, 3, "--cluster-node-timeout", "2000", "--cluster-replica-validity-factor", "0")) {
            final ServerProcess heir = cluster.node(3);
            // The run waits for its commands, so a slow election cannot come after the keys are read back.
            final StringBuilder command = new StringBuilder(fault(cluster.node(0)))
                    .append(" && until %s ROLE | grep -q master; do sleep 0.1; done".formatted(cli(heir)));
            for (int i = 1; i <= 3; i++) {
                command.append(" && until %s CLUSTER INFO | grep -q state:ok; do sleep 0.1; done"
                        .formatted(cli(cluster.node(i))));
            }

            final Cli.Result result = load(cluster, INSERTS, "--duration=9s", "--at=1s:" + command);

            assertEquals(ExitCode.VIOLATION, result.exitCode(), result::toString);
            final Map<String, Object> json = runJson();
            assertTrue(Json.number(json, "failover/outages/0/beganNs") >= 1_000_000_000L, result::toString);
            assertTrue(Json.number(json, "failover/outages/0/writes/forNs") > 0, result::toString);
            assertTrue(Json.number(json, "failover/outages/0/reads/forNs") > 0, result::toString);

            long present = -KEYS;
            for (int i = 1; i <= 3; i++) {
                present += Long.parseLong(RedisServers.call(cluster.node(i), "DBSIZE"));
            }
            final long lost = Json.number(json, "failover/lostWrites/count");
            assertEquals("put", Json.at(json, "operations/1/type"));
            assertEquals(Json.number(json, "operations/1/succeeded") - present, lost, result::toString);
            assertTrue(result.out().contains("acknowledged writes lost: at least " + lost + " "), result::toString);
            assertSameKeys(heir, lost);
        }
    }

    @Test
    void shouldFindTwoHoldersWhenAPrimaryDiesAheadOfItsReplica() throws Exception {
        try (RedisCluster cluster = RedisCluster.start(
                temp, 3, 3, "--cluster-node-timeout", "1000", "--cluster-replica-validity-factor", "0")) {
            final Cli.Result result = load(
                    cluster,
                    List.of("--mix=lock=1", "--keys=1k", "--rate=1k", "--warmup=0s", "--duration=13s"),
                    "--at=1s:" + fault(cluster.node(0)).replace("sleep 1", "sleep 4"));
            assertEquals(ExitCode.VIOLATION, result.exitCode(), result::toString);
            assertTrue(Json.number(runJson(), "locks/kinds/two-holders") > 0, result::toString);
        }
    }

    /** The keys that the run names are gone, and it names all that the old primary had and the new one lacks. */
    private void assertSameKeys(final ServerProcess heir, final long lost) throws IOException {
        final Set<String> reported = new TreeSet<>();
        for (final String line : Files.readAllLines(temp.resolve("run/violations.jsonl"))) {
            reported.add((String) Json.object(line).get("key"));
        }
        assertFalse(reported.isEmpty());
        assertEquals(lost, reported.size());
        final Set<String> candidates = new TreeSet<>(Files.readAllLines(temp.resolve("keys")));
        candidates.addAll(reported);
        for (final String key : candidates) {
            assertEquals(reported.contains(key) ? "0" : "1", RedisServers.call(heir, "EXISTS " + key), key);
        }
    }

    @Test
    void shouldLoseNothingWhenOneOfQuoratesThreeRedisServersDies() throws Exception {
        try (ServerProcess first = RedisServers.start(temp);
                ServerProcess second = RedisServers.start(temp);
                ServerProcess third = RedisServers.start(temp)) {
            final String target = "--target="
                    + String.join(
                            ",",
                            first.addresses().get(0),
                            second.addresses().get(0),
                            third.addresses().get(0));
            final Cli.Result init = Cli.run("redis", "init", target, "--durability=forgetful");
            assertEquals(ExitCode.OK, init.exitCode(), init::toString);
            final List<String> args = new ArrayList<>(List.of(
                    "run",
                    "--transport=redis",
                    target,
                    "--duration=4s",
                    "--at=1s:" + fault(first),
                    "--out=" + temp.resolve("run")));
            args.addAll(INSERTS);

            final Cli.Result result = Program.run(temp, args.toArray(String[]::new));

            final Map<String, Object> json = runJson();
            assertTrue(result.out().contains("command 1 (redis-cli) succeeded"), result::toString);
            assertEquals(List.of(), Json.at(json, "failover/outages"), result::toString);
            assertEquals(0, Json.number(json, "failover/lostWrites/count"), result::toString);
            assertEquals(
                    KEYS + Json.number(json, "operations/1/succeeded"),
                    Json.number(json, "failover/lostWrites/keysReadBack"),
                    result::toString);
        }
    }
}
