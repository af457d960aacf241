package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A user's second day, on the cluster of {@code quorate up}. */
@Tag("slow")
@Tag("full")
@Timeout(600)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
class ShellHabitsIT {
    @TempDir
    private Path temp;

    private String url;

    private Cli.Result run(final int exitCode, final String line) {
        final Cli.Result result = Cli.run((line + " --target=" + url).split(" ", -1));
        assertEquals(exitCode, result.exitCode(), result::toString);
        return result;
    }

    private JsonObject json(final String line) {
        return JsonParser.parseString(run(0, line + " --json").out()).getAsJsonObject();
    }

    private static void assertHas(final String text, final String pattern) {
        assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
    }

    @Test
    void shouldAnswerInALineWhenAUserAsksWhatIsStored() throws Exception {
        final String[] command = {
            "up", "--data=" + temp.resolve("data"), "--port=" + Ports.takeRange(NodeProcesses.COUNT)
        };
        try (Program up = Program.start(temp, command)) {
            url = up.awaitOut("export QUORATE_TARGET=(\\S+)").group(1) + "?timeout=30s&dial-timeout=30s";
            assertHas(Cli.run(command).err(), "choose other ports with --port");
            importByHand();
            list();
            showLease();
            assertHas(
                    Cli.run("cluster", "restore", "--dry-run", "--from=" + url).out(), "covered 3 times");

            final List<Long> nodes = ProcessHandle.of(up.pid())
                    .orElseThrow()
                    .children()
                    .map(ProcessHandle::pid)
                    .toList();
            Program.signal(Long.parseLong(up.awaitOut("is process (\\d+)").group(1)), "KILL");
            up.awaitErr("has ended. To start it again: quorate node --listen .* --data ");
            assertFalse(json("ring").get("healthy").getAsBoolean());
            up.signal("TERM");
            assertEquals(ExitCode.OK, up.end().exitCode());
            assertEquals(
                    List.of(false, false, false),
                    nodes.stream().map(Program::isAlive).toList());
        }
        try (Program up = Program.start(temp, command)) {
            up.awaitOut("ready");
            assertEquals("Ada", withVariable(url, "get", "user/1").out());
            assertEquals(
                    "Ada",
                    withVariable("nonsense", "get", "user/1", "--target", url).out());
            assertHas(withVariable(url, "load").err(), "Missing required option.*--target");
            assertFalse(withVariable(url, "run", "--print-config").out().contains("127.0.0.1"));
            up.signal("TERM");
            up.end();
        }
    }

    private Cli.Result withVariable(final String value, final String... arguments) throws Exception {
        try (Program program = Program.start(temp, Map.of("QUORATE_TARGET", value), arguments)) {
            return program.end();
        }
    }

    private void importByHand() throws IOException {
        final String lines = """
                {"key":"user/1","value":"Zoë"}
                {"key":"user/1","value":"Ada"}
                {"key":"user/\\u001b[2J\\n","value":""}
                {"key":"hits","value":7,"atomic":true}
                {"key":"hits","value":8,"atomic":true}
                {"key":"hits","value":9,"atomic":true,"expires":"2001-01-01T00:00:00Z"}
                """;
        final Path file = Files.writeString(temp.resolve("own.jsonl"), lines + "{}\n");
        assertHas(
                run(ExitCode.USAGE, "import " + file).err(),
                "(?s)line 7: it needs.*Up to line 6, it wrote 3 keys; 2 keys kept another.*1 key had expired");
        assertEquals("Zoë", json("get user/1").get("value").getAsString());
        assertEquals("7", json("atomic get hits").get("value").getAsString());

        assertHas(
                run(0, "import --overwrite --rewind-atomic-keys " + Files.writeString(file, lines))
                        .out(),
                "wrote 5 keys");
        assertHas(
                run(
                                0,
                                "import "
                                        + Files.writeString(
                                                file, json("atomic get hits").toString()))
                        .out(),
                "1 key had that value already");
        assertEquals("8", run(0, "atomic get hits").out());
    }

    private void list() {
        assertEquals(
                List.of("user/1", "user/\\x1b[2J\\x0a"),
                run(0, "keys").out().lines().sorted().toList());
        assertEquals("hits\n", run(0, "keys --atomic").out());
        assertHas(run(0, "keys --long user/1").out(), "^user/1\t3\t20\\S+Z\tnever$");
        assertHas(run(0, "keys --summary").out(), "(?s) 2 +19  user/\n.*largest keys\n +10  user/\\\\x1b");
        assertEquals(19, json("keys --summary").get("bytes").getAsInt());
        assertEquals(3, json("keys user/1").get("size").getAsInt());
        assertEquals(3, json("ring user/1").getAsJsonArray("replicas").size());
    }

    private void showLease() throws Exception {
        final Duration hour = Duration.ofHours(1);
        try (QuorateClient client = QuorateClient.connect(url)) {
            final Lease held =
                    client.atomic().acquire("leader", hour, Duration.ZERO).orElseThrow();
            final var next = CompletableFuture.supplyAsync(
                    () -> client.atomic().acquire("leader", hour, hour).orElseThrow());
            Poll.until(
                    "the waiter is listed",
                    () -> json("keys --atomic leader").get("waiters").getAsInt() == 1);

            assertHas(
                    run(0, "keys --atomic --long leader").out(),
                    "^leader\t.*\tlease of process " + ProcessHandle.current().pid() + ", on .*\t1 waiter$");
            assertHas(run(0, "export leader").out(), "\"count\":0");
            held.close();
            next.join().close();
        }
    }

    @Test
    void shouldBeUsableWhenALoneNodesAdviceIsFollowed() throws Exception {
        final String address = Ports.address();
        url = "quorate://" + address + "?timeout=30s&dial-timeout=30s";
        try (Program lone = Program.start(temp, "node", "--listen=" + address)) {
            lone.awaitErr("this node is alone.*add --replication-factor 1");
            assertNotEquals(
                    0,
                    Cli.run("put", "--target=" + url, "--timeout=1s", "a", "b").exitCode());
            lone.kill();
        }
        try (Program usable = Program.start(temp, "node", "--listen=" + address, "--replication-factor", "1")) {
            usable.awaitOut("listening on");
            run(0, "put a b");
            assertEquals("a\n", run(0, "keys").out());
            assertFalse(usable.hasSaid("is alone"));
        }
    }
}
