package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose disk refuses to sync, is full, or was lost. */
@Tag("slow")
@Timeout(300)
class FailingDiskIT {
    private static final String READY = "listening on (127\\.0\\.0\\.1:[0-9]+) ";
    private static final int FAILING_SYNC = 50;

    @TempDir
    private Path temp;

    private Program start(final String address, final Map<String, String> environment) throws Exception {
        return start(address, environment, "always");
    }

    private Program start(final String address, final Map<String, String> environment, final String sync)
            throws Exception {
        return Program.start(
                temp,
                environment,
                "node",
                "--listen",
                address,
                "--replication-factor=1",
                "--sync=" + sync,
                "--data",
                temp.resolve("data").toString());
    }

    private static String addressOf(final Program node) throws InterruptedException {
        final Matcher ready = node.awaitOut(READY);
        return ready.group(1);
    }

    private static QuorateClient connect(final String address) {
        return NodeProcesses.client(address)
                .replicationFactor(1)
                .readQuorum(1)
                .writeQuorum(1)
                .requestTimeout(Duration.ofSeconds(10))
                .connect();
    }

    @Test
    void shouldStopAndHaveWhatItAcknowledgedWhenASyncFails() throws Exception {
        final PowerLoss disk = new PowerLoss(temp);
        final String address;
        int acknowledged = 0;
        try (Program node = start("127.0.0.1:0", disk.environment(FAILING_SYNC))) {
            address = addressOf(node);
            try (QuorateClient client = connect(address)) {
                while (acknowledged < 2 * FAILING_SYNC) {
                    client.put("key-" + acknowledged, "value");
                    acknowledged++;
                }
            } catch (final QuorateException e) {
                assertEquals(Outcome.INDETERMINATE, e.outcome(), e::toString);
            }
            final Cli.Result end = node.end();
            assertEquals(ExitCode.DISK_FAILED, end.exitCode(), end::toString);
            assertTrue(end.err().contains("the node stopped because its disk failed"), end::toString);
        }
        assertTrue(acknowledged > 0 && acknowledged < FAILING_SYNC, "acknowledged " + acknowledged);
        try (Program node = start(address, Map.of())) {
            addressOf(node);
            try (QuorateClient client = connect(address)) {
                for (int i = 0; i < acknowledged; i++) {
                    assertEquals("value", client.get("key-" + i).text());
                }
            }
        }
    }

    @Test
    @Tag("full")
    void shouldServeOnAndLoseNothingWhenTheSyncOfOneOfThreeNodesFails() throws Exception {
        final PowerLoss disk = new PowerLoss(temp);
        try (NodeProcesses nodes = NodeProcesses.start(temp, "--data=" + temp.resolve("data-") + NodeProcesses.NUMBER);
                QuorateClient client = NodeProcesses.client(nodes.target())
                        .requestTimeout(Duration.ofSeconds(60))
                        .connect()) {
            nodes.awaitVotes();
            nodes.kill(0);
            nodes.restart(0, disk.environment(FAILING_SYNC));
            nodes.awaitVotes();
            int written = 0;
            for (; written < 4 * FAILING_SYNC || Program.isAlive(nodes.node(0).pid()); written++) {
                client.put(NumberedKeys.key(written), NumberedKeys.value(written));
            }
            assertEquals(ExitCode.DISK_FAILED, nodes.node(0).end().exitCode());

            nodes.restart(0);
            nodes.awaitVotes();
            nodes.kill(1);

            assertTrue(Poll.withinSeconds(60, () -> isWritten(client)), "the node does not serve again");
            NumberedKeys.check(client, written, NumberedKeys::value);
        }
    }

    @Test
    @Tag("full")
    void shouldFailWhenTheLastSyncDoes() throws Exception {
        // The first one is for the count of starts.
        final PowerLoss disk = new PowerLoss(temp);
        try (Program node = start("127.0.0.1:0", disk.environment(2), "none")) {
            try (QuorateClient client = connect(addressOf(node))) {
                client.put("key", "value");
            }
            node.signal("TERM");

            final Cli.Result end = node.end();

            assertEquals(ExitCode.DISK_FAILED, end.exitCode(), end::toString);
            assertTrue(end.err().contains("the node stopped because its disk failed"), end::toString);
        }
    }

    @Test
    @Tag("full")
    void shouldVoteWithoutItsPeersWhenTheOperatorAcceptsTheLoss() throws Exception {
        final String address = Ports.address();
        try (Program node = Program.start(
                temp,
                "node",
                "--listen=" + address,
                "--peers=" + address + ",127.0.0.1:1,127.0.0.1:2",
                "--data=" + temp.resolve("data"),
                "--accept-loss")) {
            node.awaitErr("waits for 127.0.0.1:1");
            node.awaitErr(" votes: .*loss");
        }
    }

    @Test
    void shouldSyncTheNamesOfNewFolders() throws Exception {
        final PowerLoss disk = new PowerLoss(temp);
        try (Program node = start("127.0.0.1:0", disk.environment())) {
            addressOf(node);
            for (final String folder : new String[] {"", "data", "data/db"}) {
                assertTrue(disk.wasSynced(temp.resolve(folder)), () -> "the names in '" + folder + "' may be lost");
            }
        }
    }

    @Test
    @Tag("full")
    void shouldNotCallAFullDiskDamagedWhenTheNodeStarts() throws Exception {
        final PowerLoss disk = new PowerLoss(temp);
        disk.fillDisk();
        try (Program node = start("127.0.0.1:0", disk.environment())) {
            final Cli.Result end = node.end();

            assertEquals(ExitCode.DISK_FAILED, end.exitCode(), end::toString);
            assertTrue(end.err().contains(" is full: free some space"), end::toString);
        }
    }

    @ParameterizedTest
    // With the longer interval, a sync follows on writes that were refused.
    @ValueSource(strings = {"always", "interval:50ms", "interval:300ms"})
    void shouldRefuseWritesWhileTheDiskIsFull(final String sync) throws Exception {
        final PowerLoss disk = new PowerLoss(temp);
        final String address;
        try (Program node = start("127.0.0.1:0", disk.environment(), sync)) {
            address = addressOf(node);
            try (QuorateClient client = connect(address)) {
                client.put("before", "value");
                disk.fillDisk();
                for (int i = 0; i < 5; i++) {
                    final String key = "refused-" + i;
                    final QuorateException refusal =
                            assertThrows(QuorateException.class, () -> client.put(key, "value"));
                    assertEquals(Outcome.NOT_APPLIED, refusal.outcome(), refusal::toString);
                    assertTrue(refusal.getMessage().contains("full"), refusal::getMessage);
                    assertEquals("value", client.get("before").text());
                    assertFalse(client.get(key).found(), "a refused write is in the cache");
                }
                disk.freeDisk();
                assertTrue(Poll.withinSeconds(60, () -> isWritten(client)), "the node takes no writes again");
            }
            node.kill();
        }
        try (Program node = start(address, Map.of())) {
            addressOf(node);
            try (QuorateClient client = connect(address)) {
                assertEquals("value", client.get("before").text());
                assertEquals("value", client.get("after").text());
                for (int i = 0; i < 5; i++) {
                    assertTrue(!client.get("refused-" + i).found(), "a refused write was applied");
                }
            }
        }
    }

    @Test
    @Tag("full")
    void shouldServeReadsAndCallNothingDamagedWhenTheQuotaIsReached() throws Exception {
        final PowerLoss disk = new PowerLoss(temp);
        final String address;
        try (Program node = start("127.0.0.1:0", disk.environmentWithQuota())) {
            address = addressOf(node);
            try (QuorateClient client = connect(address)) {
                client.put("before", "value");
                disk.fillDisk();
                assertThrows(QuorateException.class, () -> client.put("first", "value"));
                final QuorateException refusal =
                        assertThrows(QuorateException.class, () -> client.put("next", "value"));
                assertEquals(Outcome.NOT_APPLIED, refusal.outcome(), refusal::toString);
                assertTrue(refusal.getMessage().contains("is full"), refusal::getMessage);
                assertEquals("value", client.get("before").text());
            }
            node.awaitErr("raise the quota");
            node.kill();
        }
        try (Program node = start(address, disk.environmentWithQuota())) {
            final Cli.Result end = node.end();
            assertEquals(ExitCode.DISK_FAILED, end.exitCode(), end::toString);
            assertTrue(end.err().contains("raise the quota") && !end.err().contains("damaged"), end::toString);
        }
        disk.freeDisk();
        try (Program node = start(address, disk.environmentWithQuota());
                QuorateClient client = connect(addressOf(node))) {
            assertEquals("value", client.get("before").text());
            assertTrue(isWritten(client));
        }
    }

    private static boolean isWritten(final QuorateClient client) {
        try {
            return client.put("after", "value").version() != null;
        } catch (final QuorateException e) {
            return false;
        }
    }
}
