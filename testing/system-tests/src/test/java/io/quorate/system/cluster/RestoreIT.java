package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeServers;
import io.quorate.system.NumberedKeys;
import io.quorate.version.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The life of backups: from a cluster that loses a folder, into another one. */
@Timeout(600)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the directory of a running node cannot be moved")
@Tag("slow")
class RestoreIT {
    private static final int KEYS = 1_000;
    private static final String ONLY_BY_HAND = "--repair-every=0s";

    @TempDir
    private Path temp;

    private final Map<Integer, Version> versions = new ConcurrentHashMap<>();

    private static boolean isDeleted(final int number) {
        return number % 10 == 0;
    }

    private String backup(final int number) {
        return temp.resolve("backup-" + number).toString();
    }

    private Cli.Result backUp(final Path data, final int number) {
        return Cli.run("node", "backup", "--data=" + data, backup(number));
    }

    private void assertBacksUp(final Path data, final int number) {
        final Cli.Result made = backUp(data, number);
        assertEquals(ExitCode.OK, made.exitCode(), made::toString);
        assertTrue(made.err().contains("epoch 1, 3 members, complete"), made::toString);
    }

    @Test
    @Tag("full")
    void shouldHaveEveryKeyAndVersionAndNoDeletedKeyWhenThreeBackupsGoIntoFiveOtherNodes() throws Exception {
        try (NodeProcesses old = NodeProcesses.withRing(Files.createDirectory(temp.resolve("old")), Map.of());
                NodeServers next = NodeServers.withRing(Files.createDirectory(temp.resolve("new")), 5)) {
            makeBackups(old);
            final String target = "--target=" + NodeProcesses.url(next.address(4));
            final String checkpoint = "--checkpoint=" + temp.resolve("new/quorate-restore.checkpoint");

            final Cli.Result gaps = Cli.run("cluster", "restore", target, backup(0));
            assertEquals(ExitCode.USAGE, gaps.exitCode(), gaps::toString);
            assertTrue(gaps.err().contains("add the data of more of the members"), gaps::toString);
            assertEquals(0, IntStream.range(0, 5).mapToLong(next::keyCount).sum());

            try (Program killed = Program.start(
                    temp.resolve("new"), next.clusterLine("restore", "--rate=50", backup(0), backup(1), backup(2)))) {
                killed.awaitErr("restored [0-9]+ of " + KEYS + " keys");
                killed.kill();
            }
            final Cli.Result resumed =
                    Cli.run("cluster", "restore", target, checkpoint, backup(0), backup(1), backup(2));

            assertEquals(ExitCode.OK, resumed.exitCode(), resumed::toString);
            assertTrue(resumed.err().contains("resumes after the "), resumed::toString);
            assertTrue(resumed.out().contains("100% of the ring is covered 3 times"), resumed::toString);
            assertEquals(
                    3 * KEYS, IntStream.range(0, 5).mapToLong(next::keyCount).sum());
            try (QuorateClient client = next.client().connect()) {
                NumberedKeys.forEach(
                        KEYS,
                        number -> client.async().get(NumberedKeys.key(number)).thenAccept(got -> check(number, got)));
            }
        }
    }

    private void check(final int number, final GetResult got) {
        if (isDeleted(number)) {
            assertFalse(got.found(), NumberedKeys.key(number));
        } else {
            assertEquals(NumberedKeys.value(number), got.text());
            assertEquals(versions.get(number), got.version());
        }
    }

    /** The backup of node 0 is from before the deletes. Node 2 loses its folder, and is backed up once it has its keys again. */
    private void makeBackups(final NodeProcesses old) throws Exception {
        old.init(3, ONLY_BY_HAND);
        try (QuorateClient client = old.client().connect()) {
            NumberedKeys.forEach(KEYS, number -> client.async()
                    .put(NumberedKeys.key(number), NumberedKeys.value(number))
                    .thenAccept(put -> versions.put(number, put.version())));
            assertBacksUp(old.data(0), 0);
            NumberedKeys.forEach(KEYS / 10, tenth -> client.async().delete(NumberedKeys.key(10 * tenth)));
        }

        Files.move(old.data(2), temp.resolve("lost"));
        final Cli.Result stopped = old.node(2).end();
        assertEquals(ExitCode.DISK_FAILED, stopped.exitCode(), stopped::toString);
        assertTrue(stopped.err().contains("start the node with an empty directory"), stopped::toString);

        old.node(1).kill();
        assertBacksUp(old.data(1), 1);
        old.launch(2, ONLY_BY_HAND);
        old.node(2).awaitOut("listening on ");
        final Cli.Result joining = backUp(old.data(2), 2);
        assertEquals(ExitCode.USAGE, joining.exitCode(), joining::toString);
        assertTrue(joining.err().contains("repeat it when the node votes"), joining::toString);

        old.launch(1, ONLY_BY_HAND);
        old.awaitVote(2);
        assertBacksUp(old.data(2), 2);
        assertEquals(
                KEYS + " keys whole, 0 problems\n",
                Cli.run("node", "check", "--data=" + backup(2)).out());
        for (int number = 0; number < 3; number++) {
            old.node(number).kill();
        }
    }

    @Test
    void shouldKeepValuesVersionsAndExpiryWhenAtomicKeysGoIntoAnotherCluster() throws Exception {
        try (NodeServers old = NodeServers.withRing(Files.createDirectory(temp.resolve("old")), 3);
                NodeServers next = NodeServers.withRing(Files.createDirectory(temp.resolve("new")), 4)) {
            final AtomicValue counter;
            final AtomicValue session;
            try (QuorateClient client = old.client().connect()) {
                counter = client.atomic().increment("counter", 41).value();
                session = client.atomic()
                        .withTtl(Duration.ofDays(1))
                        .put("session", "ada")
                        .value();
                client.atomic().withTtl(Duration.ofMillis(100)).put("expired", "bob");
                client.atomic().put("deleted", "eve");
                client.atomic().delete("deleted");
            }
            for (int number = 0; number < 3; number++) {
                assertBacksUp(old.data(number), number);
                old.stop(number);
                assertTrue(Files.readAllLines(Path.of(backup(number), "store.properties"))
                        .contains("format=2"));
            }

            next.succeed("restore", "--checkpoint=" + temp.resolve("checkpoint"), backup(0), backup(1), backup(2));

            try (QuorateClient client = next.client().connect()) {
                final AtomicKeys keys = client.atomic();
                assertEquals(session.expiresAt(), keys.get("session").expiresAt());
                assertFalse(keys.get("expired").found());
                assertFalse(keys.get("deleted").found());
                assertTrue(keys.replace("counter", "42", counter.version()).applied());
            }
        }
    }
}
