package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.PortForward;
import io.quorate.cli.Program;
import io.quorate.redis.internal.TestRedis;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each change of members meets a missing new node, a dead member, and no member in reach. It keeps all keys readable, or changes nothing. */
@Tag("slow")
@Tag("full")
@Timeout(600)
final class ChangeCheckIT {
    private static final List<String> KEYS =
            IntStream.range(0, 100).mapToObj(i -> "k" + i).toList();
    private static final String OPTIONS = "?timeout=10s&dial-timeout=30s";

    @TempDir
    private Path temp;

    private NodeProcesses nodes;
    private String ring;

    private enum Change {
        ADD,
        REPLACE,
        REMOVE,
        REWEIGHT,
        REZONE;

        String line(final String member, final String added) {
            return switch (this) {
                case ADD -> "add " + added;
                case REPLACE -> "replace " + member + " " + added;
                case REMOVE -> "remove " + member;
                case REWEIGHT -> "reweight " + member + " 2";
                case REZONE -> "rezone x " + member;
            };
        }
    }

    @Test
    void shouldKeepTheReadsOrChangeNothingWhenNodesAreAbsent() throws Exception {
        ring = "file:" + temp.resolve("ring.json");
        try (NodeProcesses started = NodeProcesses.withRing(temp, Map.of(), ring)) {
            nodes = started;
            nodes.init(3);
            fill(nodes.url());
            assertBegins(Change.ADD);
            assertBegins(Change.REPLACE);

            nodes.kill(2);
            assertShowsADeadTunnelOnce();
            assertBegins(Change.REWEIGHT);
            assertBegins(Change.REZONE);
            assertWaits(Change.REMOVE, "quorate cluster remove .* --stopped " + nodes.address(2));
            assertWaits(Change.REPLACE, "quorate cluster replace .* --stopped " + nodes.address(2));
            final String advice = assertWaits(Change.ADD, "cluster replace .*\\n");
            nodes.launch(3);
            run(advice.strip()).expect(0, "3 members");
            assertReadable(nodes.url());

            for (final int number : List.of(0, 1, 3)) {
                nodes.stop(number);
            }
            assertWaitsForMembers();
        }
    }

    private void assertWaitsForMembers() throws Exception {
        for (final Change change : Change.values()) {
            assertWaits("cluster " + change.line(nodes.address(0), nodes.address(4)), "no member answers");
        }
        try (Program command = begin(lineOf(Change.REZONE))) {
            command.awaitOut("nothing published");
            assertWaits(Change.REWEIGHT, "no member answers");
            command.awaitErr("replaced it");
        }
        try (Program command = begin(lineOf(Change.REZONE))) {
            command.awaitOut("nothing published");
            nodes.succeed("rollback");
            command.awaitErr("has taken this change back");
        }
        run("cluster resume --ring=" + ring).expect(0, "no change is under way");
        assertWaits(Change.REWEIGHT, "no member answers");
        assertTrue(status().contains("with nothing published"));
        run("cluster resume --dry-run --ring=" + ring).expect(0, "would wait");
        try (Program command = begin("cluster resume")) {
            command.awaitOut("nothing published");
            for (final int number : List.of(0, 1, 3)) {
                nodes.launch(number);
            }
            NodeProcesses.succeed(command);
        }
        run(lineOf(Change.REWEIGHT) + " --ring=" + ring).expect(0, "nothing to change");
        assertFalse(Files.exists(temp.resolve("ring.json.waiting")));
        assertReadable(nodes.url());
    }

    @Test
    void shouldKeepTheReadsOrChangeNothingWhenRedisServersAreAbsent() {
        try (TestRedis first = TestRedis.start();
                TestRedis second = TestRedis.start();
                TestRedis dead = TestRedis.start();
                TestRedis spare = TestRedis.start()) {
            final String url = "quorate+redis://" + first.address() + "," + second.address() + "," + dead.address();
            final String target = " --target=" + url + OPTIONS;
            final List<String> lines = Stream.of(Change.ADD, Change.REMOVE, Change.REZONE)
                    .map(change -> "redis " + change.line(first.address(), spare.address()) + target)
                    .toList();
            run("redis init --durability=forgetful" + target).expect(0, "a member");
            fill(url);
            assertRefused("redis add " + Ports.address() + target, "new in the ring");

            dead.kill();
            lines.forEach(line -> assertRefused(line, "do not answer: " + dead.address()));
            assertRefused(lines.get(1) + " --skip=" + dead.address(), "");
            run(lines.get(0) + " --dry-run --skip=" + dead.address()).expect(0, "quorums: no key loses");
            run("ring" + target).expect(0, "epoch    1");
            assertReadable(url);
            run(lines.get(0) + " --skip=" + dead.address()).expect(0, "epoch 2");
            assertReadable(url);

            first.kill();
            second.kill();
            lines.forEach(line -> assertTrue(run(line).err().contains("none of the servers answers")));
        }
    }

    private static void assertRefused(final String line, final String finding) {
        run(line + " --dry-run").expect(0, finding + ".*would fail");
        assertNotEquals(0, run(line).exitCode());
    }

    private void assertShowsADeadTunnelOnce() throws IOException {
        try (PortForward tunnel = new PortForward(nodes.address(2))) {
            final String shown = run("ring --target=quorate://" + nodes.address(0) + "," + tunnel.address() + OPTIONS)
                    .expect(0, "address  " + tunnel.address())
                    .out();
            assertEquals(
                    1, shown.lines().filter(line -> line.contains("  down")).count(), shown);
            assertFalse(shown.contains("upgrade"), shown);
            run("ring --json --target=quorate://" + nodes.address(0) + "," + tunnel.address() + OPTIONS)
                    .expect(0, tunnel.address());
        }
    }

    private void assertBegins(final Change change) throws Exception {
        run(lineOf(change) + " --dry-run --ring=" + ring).expect(0, "quorums: no key loses");
        try (Program command = begin(lineOf(change))) {
            command.awaitOut("waits: ");
            Poll.until("the members serve it", () -> !status().contains("has not taken over"));
            assertReadable(nodes.url());
            command.kill();
        }
        nodes.succeed("rollback");
    }

    /** It exits with 1, because a node is absent. */
    private String status() {
        return run("cluster status --ring=" + ring).expect(1, "change ").out();
    }

    private String assertWaits(final Change change, final String pattern) throws Exception {
        return assertWaits(lineOf(change), pattern);
    }

    /** Returns the text that matches. */
    private String assertWaits(final String line, final String pattern) throws Exception {
        final String before = Files.readString(temp.resolve("ring.json"));
        run(line + " --dry-run --ring=" + ring).expect(0, "do not answer.*would wait");
        try (Program command = begin(line)) {
            final String said = command.awaitOut(pattern).group();
            command.kill();
            assertEquals(before, Files.readString(temp.resolve("ring.json")));
            return said;
        }
    }

    private String lineOf(final Change change) {
        return "cluster " + change.line(nodes.address(0), nodes.address(3));
    }

    private Program begin(final String line) throws IOException {
        return Program.start(temp, (line + " --ring=" + ring).split(" ", -1));
    }

    private static Cli.Result run(final String line) {
        return Cli.run(line.split(" ", -1));
    }

    private static void fill(final String url) {
        try (QuorateClient client = QuorateClient.connect(url + OPTIONS)) {
            KEYS.forEach(key -> client.put(key, key));
        }
    }

    private static void assertReadable(final String url) {
        try (QuorateClient client = QuorateClient.connect(url + OPTIONS)) {
            KEYS.forEach(key -> assertEquals(key, client.get(key).text()));
        }
    }
}
