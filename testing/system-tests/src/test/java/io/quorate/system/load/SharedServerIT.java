package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.system.NodeServers;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.RedisServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads on real servers that have little space, and other users. */
@Tag("slow")
@Timeout(300)
class SharedServerIT {
    private static final String SHORT = "run --warmup=0s --ops=50 --rate=100 --timeout=20s";
    private static final String LARGE = " --keys=3k --value-size=10000";
    private final String plugin = "--plugin-path=" + PluginRun.plugin("redis");
    private int runs;

    @TempDir
    private Path temp;

    private Cli.Result load(final String line, final String target) {
        runs++;
        return Cli.run(
                (line + " " + plugin + " --progress=off --target=" + target + " --out=" + temp.resolve("run" + runs))
                        .split(" ", -1));
    }

    private String clean() {
        final Cli.Result result =
                Cli.run("clean", plugin, temp.resolve("run" + runs).toString());
        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        return result.out().strip();
    }

    private void assertOnlyWhatFitsIsWritten(final String target) {
        for (final String command : List.of(SHORT, "load", "search", "sweep --rates=100")) {
            final Cli.Result refused = load(command + LARGE, target);
            assertEquals(ExitCode.USAGE, refused.exitCode(), refused::toString);
            assertTrue(refused.err().contains("--allow-overflow"), refused::toString);
        }
        final Cli.Result small = load(SHORT + " --keys=2 --mix=put=1,increment=1 --seed=1 --key-prefix=a/", target);
        assertEquals("removed 4 keys", clean(), small::toString);
    }

    @Test
    @Tag("full")
    void shouldKeepOtherKeysWhenALoadDoesNotFitIntoRedis() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp, "--maxmemory", "16mb")) {
            RedisServers.call(redis, "SET session mine");
            final String target = "redis://" + redis.addresses().get(0) + "/3";
            assertOnlyWhatFitsIsWritten(target);

            assertTrue(load(SHORT, target + "?connections=1000").err().contains("could fill"));
            final Cli.Result filled = load(SHORT + LARGE + " --allow-overflow", target);
            assertEquals(ExitCode.CANNOT_CONNECT, filled.exitCode(), filled::toString);
            assertTrue(RedisServers.call(redis, "INFO keyspace").contains("db3:"));
            clean();
            final String left = RedisServers.call(redis, "INFO keyspace");
            assertTrue(left.contains("db0:keys=1,") && !left.contains("db3:"), left);
        }
    }

    @Test
    @Tag("full")
    void shouldKeepOtherKeysWhenALoadDoesNotFitIntoRedisReplicas() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp, "--maxmemory", "16mb")) {
            final String target = "quorate+redis://" + redis.addresses().get(0) + "?replication-factor=1";
            for (final Cli.Result result : List.of(
                    Cli.run("redis", "init", "--durability=forgetful", "--target=" + target),
                    Cli.run("put", "--timeout=20s", "--target=" + target, "session", "mine"))) {
                assertEquals(ExitCode.OK, result.exitCode(), result::toString);
            }
            assertOnlyWhatFitsIsWritten(target);
        }
    }

    @Test
    void shouldRunWhenItsUserHasRightsOnlyToItsPrefix() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp)) {
            RedisServers.call(redis, "ACL SETUSER default resetkeys ~a/*");
            final String target = "redis://" + redis.addresses().get(0);

            assertEquals(ExitCode.CANNOT_CONNECT, load("load --keys=5", target).exitCode());
            assertEquals(
                    ExitCode.OK, load("load --keys=5 --key-prefix=a/", target).exitCode());
        }
    }

    @Test
    @Tag("full")
    void shouldKeepOtherKeysWhenALoadDoesNotFitIntoNodes() throws Exception {
        try (NodeServers nodes = NodeServers.inMemory(node -> node.maxMemoryBytes(16_000_000))) {
            final String target = "quorate://" + nodes.target();
            assertEquals(
                    ExitCode.OK,
                    Cli.run("put", "--timeout=20s", "--target=" + target, "session", "mine")
                            .exitCode());
            assertOnlyWhatFitsIsWritten(target);
            assertEquals(
                    "session\n",
                    Cli.run("keys", "--timeout=20s", "--target=" + target).out());

            // Each lock leaves records for some minutes, which no estimate counts.
            final Cli.Result stopped = load(
                    "run --workload=locks --keys=200k --key-size=200 --closed=32 --warmup=0s --duration=200s --timeout=20s",
                    target);
            assertTrue(stopped.out().contains("result: stopped before a server was full"), stopped::toString);
            assertTrue(stopped.out().contains("refuses the writes of caches from 60%"), stopped::toString);
        }
    }

    /** The estimate is too low for these values, and knows nothing of a search's later loads. */
    @ParameterizedTest
    @CsvSource({
        "load --keys=11500, 2",
        SHORT + " --keys=11500, 2",
        "search --keys=1 --mix=insert=1 --from=3k --probe=1s --settle=1s --warmup=0s --slo=errors<1%, 1"
    })
    @Tag("full")
    void shouldStopInTimeWhenALoadNeedsMoreThanEstimated(final String line, final int exitCode) throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis =
                RedisServers.start(temp, "--maxmemory", "15500kb", "--maxmemory-policy", "volatile-lru")) {
            RedisServers.call(redis, "SET session mine EX 1000");
            final Cli.Result stopped = load(
                    line + " --value-size=1024", "redis://" + redis.addresses().get(0));
            assertEquals(exitCode, stopped.exitCode(), stopped::toString);
            assertTrue(stopped.toString().contains("the load was stopped"), stopped::toString);
            clean();
            assertEquals("1", RedisServers.call(redis, "DBSIZE"));
        }
    }

    @ParameterizedTest
    @CsvSource({"'lognormal:256,8192', 2000, true", "'list:256*999,500000*1', 2000, true", "500000, 20, false"})
    @Tag("full")
    void shouldSlowAClosedLoopWhenItsValuesInFlightDoNotFit(final String sizes, final int keys, final boolean fits)
            throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis =
                RedisServers.start(temp, "--maxmemory", "24mb", "--maxmemory-policy", "volatile-lru")) {
            RedisServers.call(redis, "SET session mine EX 1000");
            final Cli.Result result = load(
                    "run --closed=64 --seed=1 --warmup=0s --duration=1s --timeout=20s --keys=" + keys + " --value-size="
                            + sizes,
                    "redis://" + redis.addresses().get(0));
            assertEquals(ExitCode.OK, result.exitCode(), result::toString);
            assertTrue(fits || result.out().contains("the load was slowed"), result::toString);
            assertEquals("1", RedisServers.call(redis, "EXISTS session"));
        }
    }

    @Test
    @Tag("full")
    void shouldLeaveEtcdWritableWhenOverwritesFillItsHistory() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup etcd = EtcdServers.start(1, temp, "http", "--quota-backend-bytes=8000000");
                PluginRun run = PluginRun.start(
                        temp,
                        "etcd://" + etcd.addresses().get(0),
                        "--keys=10",
                        "--value-size=20000",
                        "--duration=60s",
                        "--timeout=20s")) {
            final Cli.Result stopped = run.end();
            assertTrue(stopped.out().contains("stopped before a server was full"), stopped::toString);
            assertTrue(EtcdServers.call(etcd.addresses().get(0), "kv/put", "{\"key\":\"YQ==\"}", "")
                    .contains("revision"));
        }
    }

    @Test
    @Tag("full")
    void shouldLeaveEtcdWritableWhenItsFileIsNearlyFullOfSmallGaps() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup etcd = EtcdServers.start(1, temp, "http", "--quota-backend-bytes=8000000")) {
            final String address = etcd.addresses().get(0);
            int revision = 1;
            // Of every four values, one lasts.
            while (revision % 8 != 0 || statusOf(address, "dbSize") < 5_500_000) {
                EtcdServers.call(
                        address,
                        "kv/put",
                        "{\"key\":\"%04d\",\"value\":\"%s\"}"
                                .formatted(revision % 16 < 4 ? revision : 0, "AAAA".repeat(10_000)),
                        "");
                revision++;
            }
            EtcdServers.call(address, "kv/compaction", "{\"physical\":true,\"revision\":" + revision + "}", "");
            // Freed pages show only after further commits.
            for (int put = 0; statusOf(address, "dbSizeInUse") > 3_000_000; put++) {
                assertTrue(put < 500, "the compaction has freed too little");
                EtcdServers.call(address, "kv/put", "{\"key\":\"YQ==\"}", "");
            }

            try (PluginRun run = PluginRun.start(
                    temp, "etcd://" + address, "--keys=1", "--value-size=500000", "--duration=60s", "--timeout=20s")) {
                final Cli.Result stopped = run.end();
                assertTrue(stopped.toString().contains("the load was stopped"), stopped::toString);
            }
            assertFalse(
                    EtcdServers.call(address, "maintenance/status", "{}", "").contains("NOSPACE"));
        }
    }

    private static long statusOf(final String address, final String name) throws Exception {
        return JsonParser.parseString(EtcdServers.call(address, "maintenance/status", "{}", ""))
                .getAsJsonObject()
                .get(name)
                .getAsLong();
    }
}
