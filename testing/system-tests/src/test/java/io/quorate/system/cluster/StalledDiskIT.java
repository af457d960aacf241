package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.engine.NodeStatus;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The disks of real nodes hang or rot, while the quorum hides that from clients. */
@Tag("slow")
@Tag("full")
@Timeout(600)
final class StalledDiskIT {
    private static final long STALL_LIMIT_S = 120;
    private static final String STALLED = "the store is stalled";

    @TempDir
    private Path temp;

    private Path hangOf(final int number) {
        return temp.resolve("hang-" + number);
    }

    private NodeProcesses start(final String sync) throws Exception {
        final Map<String, String> environment =
                new PowerLoss(temp).environmentThatHangsAt(temp.resolve("hang-" + NodeProcesses.NUMBER));
        final NodeProcesses nodes = NodeProcesses.start(
                temp,
                environment,
                "--metrics-listen=127.0.0.1:0",
                "--sync=" + sync,
                "--data=" + temp.resolve("data-") + NodeProcesses.NUMBER);
        nodes.awaitVotes();
        return nodes;
    }

    private static Cli.Result awaitHealthy(final NodeProcesses nodes, final String limit) {
        return Cli.run("ring", "--dial-timeout=60s", "--wait-healthy=" + limit, "--target=" + nodes.url());
    }

    private static int statusOf(final Program node, final String path) throws IOException, InterruptedException {
        final HttpURLConnection page = (HttpURLConnection)
                URI.create(node.awaitOut("(http://\\S+)/metrics").group(1) + path)
                        .toURL()
                        .openConnection();
        try {
            page.setReadTimeout(60_000);
            return page.getResponseCode();
        } finally {
            page.disconnect();
        }
    }

    /** The client stays open, since the write to the slow replica may leave after the put has returned. */
    private void stall(final NodeProcesses nodes, final QuorateClient client, final int number) throws Exception {
        Files.createFile(hangOf(number));
        Poll.withinSeconds(STALL_LIMIT_S, () -> {
            client.put("key", "value");
            return nodes.node(number).hasSaid(STALLED);
        });
        nodes.node(number).awaitErr(STALLED + ": .*stop no other node");
    }

    private static QuorateClient connect(final String url) {
        return QuorateClient.connect(url + "?timeout=20s&dial-timeout=60s");
    }

    private void assertShowsAndRecovers(final String sync) throws Exception {
        try (NodeProcesses nodes = start(sync);
                QuorateClient client = connect(nodes.url())) {
            final Program node = nodes.node(2);
            stall(nodes, client, 2);

            assertEquals(List.of(503, 200), List.of(statusOf(node, "/readyz"), statusOf(node, "/livez")));
            assertEquals(1, node.metric("quorate_node_stalled"));
            awaitHealthy(nodes, "1s").expect(1, "\nstalled  " + nodes.address(2) + "  .*\nstop     no: ");

            Files.delete(hangOf(2));
            awaitHealthy(nodes, "60s").expect(0, "\nstop     yes: ");
            assertEquals(200, statusOf(node, "/readyz"));
            node.awaitErr("no longer stalled");
            nodes.kill(0);
            client.put("key", "after the stop");
        }
    }

    @Test
    void shouldShowAStallUntilTheDiskAnswersWhenEachWriteIsSynced() throws Exception {
        assertShowsAndRecovers("always");
    }

    @Test
    void shouldShowAStallUntilTheDiskAnswersWhenSyncsArePeriodic() throws Exception {
        assertShowsAndRecovers("interval:50ms");
    }

    @Test
    void shouldHoldAChangeUpAndKeepAllKeysWhenTheOperatorReplacesALostDisk() throws Exception {
        final Map<String, String> environment =
                new PowerLoss(temp).environmentThatHangsAt(temp.resolve("hang-" + NodeProcesses.NUMBER));
        try (NodeProcesses nodes = NodeProcesses.withRing(temp, environment)) {
            nodes.init(3);
            try (QuorateClient client = nodes.client().connect()) {
                stall(nodes, client, 2);
                client.put("missed", "value");
                final String preview = nodes.succeed("add", "--dry-run", nodes.address(3));
                assertTrue(
                        preview.contains("are stalled: " + nodes.address(2)) && preview.contains("would wait"),
                        preview);

                nodes.kill(2);
                Files.move(nodes.data(2), temp.resolve("lost-disk"));
                Files.delete(hangOf(2));
                nodes.restart(2);
                awaitHealthy(nodes, "120s").expect(0, "\nstop     yes: ");
            }
            try (QuorateClient client = nodes.client().connect()) {
                Poll.until("all are connected", () -> client.nodes().stream().allMatch(NodeStatus::connected));
                nodes.kill(0);
                assertEquals("value", client.get("missed").text());
            }
        }
    }

    @Test
    void shouldKeepAllKeysWhenTheOperatorEmptiesADamagedNode() throws Exception {
        final List<String> keys =
                IntStream.range(0, 200).mapToObj(number -> "key" + number).toList();
        try (NodeProcesses nodes = start("always")) {
            try (QuorateClient client = connect(nodes.url())) {
                keys.forEach(key -> client.put(key, key.repeat(100)));
            }
            nodes.stop(2);
            damageLargestFileOf(nodes.data(2));
            nodes.restart(2);
            Poll.until("the damage is found", () -> nodes.node(2).metric("quorate_node_damaged") == 1);
            awaitHealthy(nodes, "60s").expect(0, "\ndamaged  .*you may stop only " + nodes.address(2));

            nodes.stop(2);
            Files.move(nodes.data(2), temp.resolve("aside"));
            nodes.restart(2);

            awaitHealthy(nodes, "120s").expect(0, "\nstop     yes: ");
            assertEquals(keys.size(), nodes.node(2).metric("quorate_node_keys"));
        }
    }

    private static void damageLargestFileOf(final Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("db"))) {
            final Path largest = files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            final byte[] bytes = Files.readAllBytes(largest);
            bytes[bytes.length / 4] ^= 1;
            Files.write(largest, bytes);
        }
    }

    @Test
    void shouldReportNoStallWhenTheWholeNodePausesInASlowSync() throws Exception {
        try (NodeProcesses nodes = start("always");
                QuorateClient client = connect(nodes.url())) {
            final Program node = nodes.node(2);
            Files.createFile(hangOf(2));
            assertStaysUnmarked(node, client, 3);
            node.signal("STOP");
            assertStaysUnmarked(node, client, 60);
            node.signal("CONT");
            assertStaysUnmarked(node, client, 3);
            assertEquals(0, node.metric("quorate_node_stalled"));

            Files.delete(hangOf(2));
            awaitHealthy(nodes, "60s").expect(0, "\nstop     yes: ");
        }
    }

    private static void assertStaysUnmarked(final Program node, final QuorateClient client, final int seconds) {
        assertFalse(Poll.withinSeconds(seconds, () -> {
            client.put("key", "value");
            return node.hasSaid(STALLED);
        }));
    }
}
