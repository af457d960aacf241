package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Values that expire, locks and rate limits on sound servers, and closed loops. */
@Tag("slow")
@Tag("full")
@Timeout(300)
class ApplicationLoadsIT {
    private static final String ALL =
            "run --mix=get=3,mget:3=1,put=1,delete=1,lock=4,limit=2 --keys=100 --ttl=1s --rate=500 --warmup=0s --duration=8s --timeout=20s";

    @TempDir
    private Path temp;

    private Cli.Result call(final String line, final String... more) {
        final Cli.Result result = Cli.run(Stream.concat(
                        Stream.of((line + " --plugin-path=" + PluginRun.plugin("redis")).split(" ", -1)),
                        Stream.of(more))
                .toArray(String[]::new));
        assertTrue(List.of(ExitCode.OK, ExitCode.RATE_NOT_HELD).contains(result.exitCode()), result::toString);
        return result;
    }

    private void assertSound(final String target, final String command) throws IOException {
        final Path out = temp.resolve("run");
        final Cli.Result result = call(ALL, "--target=" + target, "--out=" + out, "--at=2s:" + command);
        final Map<String, Object> json = Json.object(Files.readString(out.resolve("run.json")));
        for (final String count : List.of("check/reads", "operations/0/absent", "locks/judged", "limits/judged")) {
            assertTrue(Json.number(json, count) > 10, result::toString);
        }
        assertEquals(0, Json.number(json, "load/failed"), result::toString);

        final String sessions = temp.resolve("sessions").toString();
        call(
                "run --workload=sessions --keys=50 --ops=50 --warmup=0s --key-prefix=s/ --timeout=20s",
                "--target=" + target,
                "--out=" + sessions);
        call("verify", sessions);
        assertEquals("removed 50 keys", call("clean", sessions).out().strip());
    }

    @Test
    void shouldFindNothingWrongWhenANodeIsKilled() throws Exception {
        try (NodeProcesses nodes = NodeProcesses.start(temp)) {
            nodes.awaitVotes();
            assertSound(
                    "quorate://" + nodes.target(), "kill -9 " + nodes.node(1).pid());
        }
    }

    @Test
    void shouldFindNothingWrongWhenRedisIsHealthy() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp)) {
            assertSound("redis://" + redis.addresses().get(0), "true");
        }
    }

    @Test
    void shouldSweepAndShardWhenLoopsAreClosed() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp)) {
            final String load = " --keys=100 --seed=1 --warmup=0s --timeout=20s --dial-timeout=60s --target=redis://"
                    + redis.addresses().get(0);
            assertTrue(call(
                            "sweep --closed=1,1k --duration=1s" + load + "?connections=1000",
                            "--out=" + temp.resolve("sweep"))
                    .out()
                    .contains("service times"));
            assertEquals(
                    1_000,
                    Json.number(Json.object(Files.readString(temp.resolve("sweep/sweep.json"))), "loads/1/inFlight"));
            assertTrue(call("sweep --print-config --config=" + temp.resolve("sweep/sweep.json"))
                    .out()
                    .contains("closed: 1,1k"));

            for (int shard = 1; shard <= 2; shard++) {
                call(
                        "run --closed=9 --ops=1001 --mix=get=1,put=1,lock=1" + load,
                        "--shard=" + shard + "/2",
                        "--out=" + temp.resolve("s" + shard));
            }
            final Cli.Result merged = Cli.run("merge", temp + "/all", temp + "/s1", temp + "/s2");
            assertTrue(
                    merged.out().contains("1,001 operations") && merged.out().contains("check locks: "),
                    merged::toString);
        }
    }
}
