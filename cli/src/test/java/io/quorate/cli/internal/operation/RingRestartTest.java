package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.node.SyncOptions;
import io.quorate.server.NodeServer;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with a directory has missed writes, and restarts. No comparison is scheduled. */
@Tag("slow")
@Timeout(180)
final class RingRestartTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final long FAST = 64_000_000;
    private static final int KEYS = 50;

    private final List<String> members =
            Ports.take(3).stream().map(port -> "127.0.0.1:" + port).toList();
    private final Map<Integer, NodeServer> nodes = new TreeMap<>();

    @TempDir
    private Path temp;

    @BeforeEach
    void letTheLastNodeMissWrites() throws Exception {
        for (int number = 0; number < members.size(); number++) {
            start(number, FAST);
        }
        ring("--wait-healthy=60s").expect(0, "\nstop     yes");
        stop(2);
        try (QuorateClient client = QuorateClient.connect(url())) {
            for (int i = 0; i < KEYS; i++) {
                client.put("key" + i, "value");
            }
        }
    }

    @AfterEach
    void stopAll() {
        nodes.values().forEach(NodeServer::close);
    }

    private NodeServer start(final int number, final long bytesPerSecond) throws Exception {
        final NodeServer node = NodeServer.builder()
                .listen(members.get(number))
                .peers(members)
                .warmup(Duration.ZERO)
                .data(temp.resolve("node" + number))
                .syncOptions(
                        new SyncOptions(0, bytesPerSecond, SyncOptions.NEVER, SyncOptions.NEVER, SyncOptions.NEVER))
                .start();
        nodes.put(number, node);
        return node;
    }

    private void stop(final int number) {
        Objects.requireNonNull(nodes.remove(number)).close();
    }

    private String url() {
        return "quorate://" + members.get(0) + "?timeout=30s&dial-timeout=30s";
    }

    private Cli.Result ring(final String option) {
        return Cli.run("ring", "--target=" + url(), option);
    }

    @Test
    @Tag("full")
    void shouldHaveEveryWriteWhenTheRingIsHealthy() throws Exception {
        final NodeServer restarted = start(2, FAST);

        ring("--wait-healthy=60s").expect(0, "\nrepair   " + members.get(2) + "  compared \\d+ s ago\n.*stop     yes");

        assertEquals(KEYS, restarted.node().entryCount());
        assertNull(restarted.notReady());
    }

    @Test
    void shouldHoldARolloutUpWhenTheComparisonHasNotEnded() throws Exception {
        final NodeServer slow = start(2, 1);
        Poll.until("it votes", () -> slow.node().notReady() == null);

        ring("--wait-healthy=1s").expect(1, "still compares its keys after a restart: " + slow.name());
        ring("key").expect(0, "not compared yet with .*\nstop     no: .*you may stop only " + slow.name() + "\n");
        ring("--json").expect(0, "\"healthy\":false.*\"comparing\":true.*\"mayStopNode\":false");
        assertTrue(String.valueOf(slow.notReady()).contains("still compares"), slow.notReady());
    }

    @Test
    void shouldBeReadyAndCompareLaterWhenAPeerIsDown() throws Exception {
        stop(1);

        final NodeServer restarted = start(2, FAST);
        restarted.awaitReady(LONG);

        assertEquals(KEYS, restarted.node().entryCount());
        ring("key").expect(0, "\nrepair   " + members.get(2) + "  not compared yet with " + members.get(1) + "\n");
        start(1, FAST);
        ring("--wait-healthy=60s").expect(0, "\nstop     yes");
    }
}
