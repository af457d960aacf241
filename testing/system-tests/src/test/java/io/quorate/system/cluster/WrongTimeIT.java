package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.redis.internal.TestRedis;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.Installed;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Wrong clocks, and snapshots of different moments, on real nodes. Each test follows the advice that it gets. */
@Tag("slow")
@Tag("full")
@Timeout(600)
final class WrongTimeIT {

    private static String library;

    @TempDir
    private Path temp;

    private NodeProcesses nodes;
    private String url;

    @BeforeAll
    static void findFaketime() throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs() && Installed.has("faketime"), "needs Linux and the package faketime");
        try (BufferedReader out = new ProcessBuilder("faketime", "-m", "-f", "+0d", "printenv", "LD_PRELOAD")
                .start()
                .inputReader()) {
            library = out.readLine();
        }
    }

    @AfterEach
    void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    @Test
    void shouldNameTheClockAndKeepNoHarmWhenOneMachineIsWrong() throws Exception {
        start(Map.of());
        restart(0, at("+60m"));
        assertSays(0, "clock    " + nodes.address(0) + "  \\+3\\d{3}\\.\\d+ s  ahead", run("ring --wait-healthy=1m"));
        assertEquals(3_600, nodes.node(0).metric("quorate_node_clock_offset_seconds"), 30);
        assertSays(1, "correct the wrong clock", runAt("+60m", "atomic put key early"));
        assertSays(1, "correct the wrong clock", runAt("+60m", "put key early"));
        Files.writeString(
                temp.resolve("token.jsonl"),
                "{\"key\":\"token\",\"value\":\"valid\",\"atomic\":true,\"expires\":\""
                        + Instant.now().plusSeconds(1_800) + "\"}");
        assertSays(1, "correct the wrong clock", runAt("+60m", "import token.jsonl"));
        assertSays(0, "problem  this machine's clock is \\d+ s ahead", runAt("+5m", "ring --wait-healthy=1m"));

        restart(0, at("-60s"));
        assertSays(1, "-\\d+\\.\\d+ s  refuses writes", run("ring --wait-healthy=2s"));
        assertSays(1, "correct the wrong one first", run("cluster reset-clock --yes"));

        restart(0, Map.of());
        assertSays(0, "clock", run("ring --wait-healthy=1m"));
        assertSays(0, "nothing in the cluster is from the future", run("cluster reset-clock"));
        nodes.kill(2);
        assertSays(0, "before: nothing", run("atomic put key right"));
        assertSays(3, "all members are needed", run("cluster reset-clock --yes"));
    }

    @Test
    void shouldKeepAllValuesAndTakeWritesWhenAllClocksAreResetInPlace() throws Exception {
        start(at("+60m"));
        purgeAt("+55m");
        assertSays(
                0,
                "41",
                runAt(
                        "+60m",
                        "atomic put counter 41",
                        "atomic put --ttl=10m session ada",
                        "put plain old",
                        "atomic get counter"));
        snapshot(0);
        restartAll();
        nodes.awaitVotes();
        assertSays(1, "quorate cluster reset-clock", run("ring --wait-healthy=2s"));
        assertSays(1, "quorate cluster reset-clock", run("atomic put fresh value"));
        assertSays(0, "(?s)fencing tokens go back.*add --yes", run("cluster reset-clock"));
        assertTrue(nodes.node(1).metric("quorate_node_floor_lead_seconds") > 0);

        assertSays(0, "(?s)fencing tokens go back.*the clock is reset", run("cluster reset-clock --yes"));

        assertSays(0, "before: nothing", run("atomic put fresh value"));
        assertSays(
                2,
                "export --backup",
                run("cluster restore --accept-mixed-data --accept-loss --doubtful-keys=keep "
                        + temp.resolve("copy-0")));
        assertSays(0, "counter", Cli.run("export", "--accept-loss", "--backup=" + temp.resolve("copy-0")));
        useSnapshot(0);
        restartAll();
        nodes.node(0).awaitErr("If the other members vote, start it on an empty directory");
        nodes.kill(0);
        Files.move(nodes.data(0), temp.resolve("refused"));
        nodes.restart(0, Map.of());
        assertSays(0, "clock", run("ring --wait-healthy=1m"));
        try (QuorateClient client = QuorateClient.connect(url)) {
            assertEquals(42, client.atomic().increment("counter", 1).value().number());
            assertTrue(client.atomic()
                    .get("session")
                    .expiresAt()
                    .isBefore(Instant.now().plusSeconds(660)));
            assertEquals("old", client.get("plain").text());
            assertFalse(client.put("plain", "new").superseded());
        }
    }

    @Test
    void shouldWarnAndShortenTheTtlWhenOnlyTheNodesWereAhead() throws Exception {
        start(at("+1d"));
        final String shorten = "atomic shorten-ttl --prefix=code/ --by=24h --yes";
        assertSays(
                0,
                "TTLs that begin now last that much longer.*shorten-ttl",
                runAt("+0d", "atomic set --ttl=10m code/1 4711"));
        assertSays(1, "correct the wrong one first", run(shorten));
        restartAll();
        nodes.awaitVotes();
        nodes.kill(2);

        assertSays(0, "shortened 1 TTL", run(shorten));

        try (QuorateClient client = QuorateClient.connect(url)) {
            assertTrue(client.atomic()
                    .get("code/1")
                    .expiresAt()
                    .isBefore(Instant.now().plusSeconds(600)));
        }
    }

    @Test
    void shouldServeInPlaceWhenAllNodesStartOnSnapshotsOfDifferentMoments() throws Exception {
        start(Map.of());
        assertSays(0, "", run("put plain value"));
        assertSays(0, "", run("atomic put counter 41"));
        snapshot(0);
        snapshot(1);
        purgeAt("-5m");
        snapshot(2);
        for (int number = 0; number < NodeProcesses.COUNT; number++) {
            useSnapshot(number);
        }
        restartAll();
        Poll.until(
                "ring names the cause",
                () -> run("ring").out().matches("(?s).*snapshot.*restart all nodes with --accept-loss.*"));

        for (int number = 0; number < NodeProcesses.COUNT; number++) {
            nodes.kill(number);
            nodes.launch(number, "--accept-loss");
        }

        assertSays(0, "", run("ring --wait-healthy=2m"));

        assertSays(0, "value", run("get plain"));
        nodes.kill(2);
        assertSays(0, "42", run("atomic increment counter"));
    }

    @Test
    void shouldTakePutsAfterAPurgeWhenOneRedisServerWasAhead() throws Exception {
        final String[] durable = {"--appendonly", "yes", "--appendfsync", "always"};
        try (TestRedis wrong = TestRedis.start(durable);
                TestRedis right = TestRedis.start(durable);
                TestRedis absent = TestRedis.start(durable)) {
            url = "quorate+redis://" + wrong.address() + "," + right.address() + "," + absent.address()
                    + "?timeout=10s&dial-timeout=30s";
            assertSays(0, "a member", run("redis init"));
            wrong.kill();
            try (ServerProcess ahead = startAhead(wrong, durable)) {
                assertSays(0, "", run("ring --wait-healthy=1m"));
                absent.kill();
                assertNotEquals(0, runAt("+60m", "put price failed").exitCode());
                ahead.kill();
            }
            wrong.restart();
            absent.restart();
            Poll.until("the put is hidden", () -> run("put price new").exitCode() == 1);

            assertSays(0, "purged", run("purge price"));

            assertSays(0, "put version", run("put price new"));
            assertSays(0, "new", run("get price"));
        }
    }

    private ServerProcess startAhead(final TestRedis stopped, final String... options) throws Exception {
        final List<String> command = new ArrayList<>(List.of("env"));
        at("+60m").forEach((name, value) -> command.add(name + "=" + value));
        // Redis's own allocator does not work under faketime.
        command.add("LD_PRELOAD=" + library + " libc.so.6");
        command.addAll(List.of(
                "redis-server",
                "--bind",
                "127.0.0.1",
                "--port",
                Integer.toString(stopped.port()),
                "--dir",
                stopped.folder().toString()));
        command.addAll(List.of(options));
        return ServerProcess.start(stopped.port(), command, temp.resolve("ahead.log"));
    }

    private void start(final Map<String, String> environment) throws Exception {
        nodes = NodeProcesses.start(
                temp,
                environment,
                "--data=data-{n}",
                "--warmup=0s",
                "--repair-every=1s",
                "--metrics-listen=127.0.0.1:0");
        nodes.awaitVotes();
        url = "quorate://" + nodes.target() + "?timeout=20s&dial-timeout=30s";
    }

    /** A promise of five minutes ago is due at once. */
    private void purgeAt(final String offset) throws Exception {
        assertSays(0, "", runAt(offset, "atomic put purged value"));
        Poll.until("a purge has raised the floor", () -> IntStream.range(0, NodeProcesses.COUNT)
                .anyMatch(number -> nodes.node(number).hasSaid("has purged")));
    }

    private void restart(final int number, final Map<String, String> environment) throws Exception {
        nodes.kill(number);
        nodes.restart(number, environment);
        nodes.awaitVote(number);
    }

    private void restartAll() throws Exception {
        nodes.close();
        for (int number = NodeProcesses.COUNT - 1; number >= 0; number--) {
            nodes.restart(number, Map.of());
        }
    }

    private void snapshot(final int number) throws Exception {
        nodes.node(number).signal("STOP");
        assertEquals(
                0,
                new ProcessBuilder("cp", "-a", "data-" + number, "copy-" + number)
                        .directory(temp.toFile())
                        .start()
                        .waitFor());
        nodes.node(number).signal("CONT");
    }

    private void useSnapshot(final int number) throws Exception {
        nodes.kill(number);
        Files.move(nodes.data(number), temp.resolve("lost-" + number));
        Files.move(temp.resolve("copy-" + number), nodes.data(number));
    }

    private static Map<String, String> at(final String offset) {
        return Map.of(
                "LD_PRELOAD",
                library,
                "FAKETIME",
                offset,
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0",
                "NO_FAKE_STAT",
                "1");
    }

    private Cli.Result run(final String line) {
        return Cli.run((line + " --target=" + url).split(" ", -1));
    }

    /** Returns the result of the last line, or of the first that fails. */
    private Cli.Result runAt(final String offset, final String... lines) throws Exception {
        try (Program command = Program.start(temp, at(offset), (lines[0] + " --target=" + url).split(" ", -1))) {
            final Cli.Result result = command.end();
            return result.exitCode() != 0 || lines.length == 1
                    ? result
                    : runAt(offset, Arrays.copyOfRange(lines, 1, lines.length));
        }
    }

    private static void assertSays(final int exitCode, final String pattern, final Cli.Result result) {
        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue(Pattern.compile(pattern).matcher(result.out() + result.err()).find(), result::toString);
    }
}
