package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.system.load.PluginRun;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whether a stall of real processes shows in full: three nodes are stopped for 6 s of the 10 s of a load. */
@Tag("timed")
@Timeout(300)
@Tag("full")
class FrozenClusterIT {

    private static final double MS = 1e6;
    private static final long FROZEN_MS = 6_000;
    private static final int RATE = 500;

    @TempDir
    private Path temp;

    /** Stops the servers, or makes them go on. */
    @FunctionalInterface
    private interface Action {
        void run() throws Exception;
    }

    @Test
    void shouldChargeAStallToAllWhoWouldHaveMetIt() throws Exception {
        try (NodeProcesses nodes = NodeProcesses.start(temp)) {
            assertCharged(frozenRun(
                    "open",
                    () -> signal(nodes, "STOP"),
                    () -> signal(nodes, "CONT"),
                    "--target=" + nodes.target(),
                    NodeTransport.DIRECT.option(),
                    "--attempt-timeout=60s",
                    "--arrival=constant",
                    "--rate=" + RATE,
                    "--max-in-flight=200"));
        }
    }

    @Test
    void shouldChargeAStallOfAnotherServerInTheSameWay() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp)) {
            assertCharged(frozenRun(
                    "redis",
                    redis::pause,
                    redis::resume,
                    "--target=redis://" + redis.addresses().get(0),
                    "--plugin-path=" + PluginRun.plugin("redis"),
                    "--arrival=constant",
                    "--rate=" + RATE,
                    "--max-in-flight=200"));
        }
    }

    /**
     * How long the processes really stood still shows in the longest wait; all others follow from it: of 10 s of operations at equal distances,
     * the longest half waits for what is left of the stall after 5 s, and so on.
     */
    private static void assertCharged(final Map<String, Object> json) {
        final double stallMs = response(json, "maxNs");
        assertTrue(stallMs > 5_900 && stallMs < 8_000, "the stall took " + stallMs + " ms");
        assertEquals(5_000, Json.number(json, "load/succeeded"));
        assertWaited(stallMs - 5_000, 1_000, response(json, "p50Ns"));
        assertWaited(stallMs - 1_000, 500, response(json, "p90Ns"));
        assertWaited(stallMs - 100, 200, response(json, "p99Ns"));
    }

    @Test
    void shouldHideTheStallInAClosedLoopAndSaySo() throws Exception {
        final Map<String, Object> json;
        try (NodeProcesses nodes = NodeProcesses.start(temp)) {
            json = frozenRun(
                    "closed",
                    () -> signal(nodes, "STOP"),
                    () -> signal(nodes, "CONT"),
                    "--target=" + nodes.target(),
                    NodeTransport.GRPC.option(),
                    "--attempt-timeout=60s",
                    "--closed=1");
        }

        final long count = Json.number(json, "load/succeeded");
        assertTrue(count > 200, "operations: " + count);
        assertTrue(response(json, "p99Ns") < 1_000, "one operation only met the stall");
        assertTrue(response(json, "maxNs") > 5_900, "the one operation waited for all of it");
        assertEquals("closed", Json.at(json, "load/loop"));
    }

    /** Never less; more by what it takes, on a busy machine, to answer all that has piled up before. */
    private static void assertWaited(final double leastMs, final double moreMs, final double ms) {
        assertTrue(ms > leastMs - 50 && ms < leastMs + moreMs, leastMs + " ms expected, " + ms + " ms seen");
    }

    private Map<String, Object> frozenRun(
            final String name, final Action freeze, final Action thaw, final String... load) throws Exception {
        final Path out = temp.resolve(name);
        final List<String> args = new ArrayList<>(List.of(
                "run",
                "--dial-timeout=60s",
                "--timeout=60s",
                "--warmup=4s",
                "--duration=10s",
                "--mix=get=1",
                "--keys=100",
                "--seed=4",
                "--progress=plain",
                "--out=" + out));
        args.addAll(List.of(load));
        final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
        try (Program run = Program.start(temp, args.toArray(String[]::new))) {
            run.awaitErr("(?m)^ +[0-9]+ s  load ");
            freeze.run();
            final ScheduledFuture<?> thawed = later.schedule(
                    () -> {
                        thaw.run();
                        return null;
                    },
                    FROZEN_MS,
                    TimeUnit.MILLISECONDS);
            final Cli.Result result = run.end();
            thawed.get(60, TimeUnit.SECONDS);

            assertTrue(
                    result.exitCode() == ExitCode.OK || result.exitCode() == ExitCode.RATE_NOT_HELD, result.toString());
        } finally {
            later.shutdownNow();
        }
        return Json.object(Files.readString(out.resolve("run.json")));
    }

    private static void signal(final NodeProcesses nodes, final String name) throws Exception {
        for (int i = 0; i < NodeProcesses.COUNT; i++) {
            Program.signal(nodes.node(i).pid(), name);
        }
    }

    private static double response(final Map<String, Object> json, final String member) {
        return Json.number(json, "operations/0/response/" + member) / MS;
    }
}
