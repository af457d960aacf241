package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.OverloadedException;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeServers;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The way back from a bad import, and out of a full cluster. */
@Tag("slow")
@Timeout(900)
final class UndoIT {

    /** {@code testing/long-suite export} takes a million. */
    private static final int KEYS = Integer.getInteger("quorate.export.keys", 2_000);

    private static final String PATIENT = "?timeout=30s&dial-timeout=30s";
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path temp;

    private String url;

    @Test
    void shouldBringTheOldValuesBackWhenTheAdviceOfARestoreIsFollowed() throws Exception {
        try (NodeServers nodes = NodeServers.onDisk(temp)) {
            url = "quorate://" + nodes.target() + PATIENT;
            try (QuorateClient client = QuorateClient.connect(url);
                    Lease lease = client.atomic()
                            .acquire("user/lease", HOUR, Duration.ZERO)
                            .orElseThrow()) {
                importUsers(KEYS, "good".repeat(25));
                client.put("other", "old");
                client.atomic().set("user/session", "ada", HOUR);
                client.atomic().increment("user/counter", 7);
                for (final int number : List.of(0, 1)) {
                    says("", Cli.run("node", "backup", "--data=" + nodes.data(number), temp + "/b" + number));
                }
                importUsers(100, "bad");
                client.put("other", "new");
                client.atomic().increment("user/counter", 1);
                says(
                        "102 keys kept a newer write or delete",
                        run(
                                "cluster",
                                "restore",
                                "--accept-mixed-data",
                                "--checkpoint=" + temp + "/checkpoint",
                                temp + "/b0",
                                temp + "/b1"));

                nodes.stop(2);
                says(
                        "wrote " + (KEYS + 2) + " keys",
                        run("import", "--overwrite", "--rewind-atomic-keys", exportFromBackups()));

                assertEquals("good".repeat(25), client.get("user/99").text());
                assertEquals("new", client.get("other").text());
                assertEquals(7, client.atomic().get("user/counter").number());
                assertNotNull(client.atomic().get("user/session").expiresAt());
                assertTrue(client.atomic().holderOf(lease.name()).isPresent());
            }
        }
    }

    private String exportFromBackups() throws Exception {
        final Cli.Result few = Cli.run("export", "--backup=" + temp + "/b0");
        assertEquals(ExitCode.USAGE, few.exitCode(), few::toString);
        assertTrue(few.out().isEmpty() && few.err().contains("--accept-loss"), few::toString);
        says("exported", Cli.run("export", "--backup=" + temp + "/b0", "--accept-loss", "other"));

        assertTrue(Program.run(temp, "export", "--backup=b0", "--target=" + url)
                .err()
                .contains("leave out --target"));

        Program.run(temp, "export", "--backup", "b0", "--accept-loss", "b1")
                .expect(ExitCode.USAGE, "b1 is a backup, but stands in the place of the prefix");
        Files.createDirectory(temp.resolve("user"));

        // A command that looked at this target would fail.
        final Map<String, String> environment = Map.of("JAVA_TOOL_OPTIONS", "-Xmx128m", "QUORATE_TARGET", "quorate://");
        try (Program export = Program.start(temp, environment, "export", "--backup", "b0", "--backup", "b1", "user/")) {
            final Cli.Result result = export.end(600);
            says("left out 1 lease", result);
            says("a counter hands out its numbers a second time", result);
            return Files.writeString(temp.resolve("old.jsonl"), result.out()).toString();
        }
    }

    @Test
    @Tag("full")
    void shouldFreeAFullClusterWhenPrefixesAreDeleted() throws Exception {
        try (Program up =
                Program.start(temp, "up", "--max-memory=4MiB", "--port=" + Ports.takeRange(NodeProcesses.COUNT))) {
            url = up.awaitOut("export QUORATE_TARGET=(\\S+)").group(1) + PATIENT;
            try (QuorateClient client = QuorateClient.connect(url.replace("?timeout=30s", "?timeout=5s"));
                    Lease lease = client.atomic()
                            .acquire("junk/lease", HOUR, Duration.ZERO)
                            .orElseThrow()) {
                final String value = "v".repeat(2_000);
                client.put("kept", value);
                IntStream.range(0, 500).forEach(number -> client.atomic().set("junk/" + number, value));
                final String firstRefused = fill(client, value);
                says("  full", run("ring"));

                says("would delete 500 atomic keys", run("delete", "--prefix=junk/", "--atomic"));
                says("deleted 500 atomic keys; left out 1 lease", run("delete", "--prefix=junk/", "--atomic", "--yes"));
                final String secondRefused = fill(client, value);
                says("deleted", run("delete", "--prefix=junk/", "--yes", "--rate=5k"));
                // One replica may have stored a refused put. Like a get, one scan may miss it, and the next one find
                // it.
                client.delete(firstRefused);
                client.delete(secondRefused);

                assertEquals("kept\n", run("keys").out());
                assertEquals(lease.name() + "\n", run("keys", "--atomic").out());
                assertFalse(client.put("new", value).superseded());
            } finally {
                up.signal("TERM");
                up.end();
            }
        }
    }

    /** Returns the key of the put that the full cluster has refused. */
    private static String fill(final QuorateClient client, final String value) {
        final AtomicInteger written = new AtomicInteger();
        assertThrows(OverloadedException.class, () -> {
            for (; written.get() < 5_000; written.incrementAndGet()) {
                client.put("junk/" + written.get(), value);
            }
        });
        return "junk/" + written.get();
    }

    private void importUsers(final int count, final String value) throws IOException {
        final Path file = Files.write(
                temp.resolve("users.jsonl"),
                IntStream.range(0, count)
                        .mapToObj(number -> "{\"key\":\"user/" + number + "\",\"value\":\"" + value + "\"}")
                        .toList());
        says("wrote " + count + " keys", run("import", "--overwrite", file.toString()));
    }

    private Cli.Result run(final String... words) {
        return Cli.run(
                Stream.concat(Stream.of(words), Stream.of("--target=" + url)).toArray(String[]::new));
    }

    private static void says(final String text, final Cli.Result result) {
        assertEquals(ExitCode.OK, result.exitCode(), result::err);
        assertTrue(result.err().contains(text) || result.out().contains(text), result::toString);
    }
}
