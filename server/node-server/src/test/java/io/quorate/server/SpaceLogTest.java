package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SpaceLogTest {
    private final Logger logger = Logger.getLogger(StorageNode.class.getName());
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final SpaceLog log = new SpaceLog("a:1");
    private long nowNs;

    @BeforeEach
    void listen() {
        logger.setLevel(Level.INFO);
        logger.setFilter(line -> {
            lines.add(line.getMessage().replaceAll(".*its store | at .*", ""));
            return false;
        });
    }

    @AfterEach
    void stopListening() {
        logger.setFilter(null);
        logger.setLevel(null);
    }

    @Test
    void shouldLogEachStepOnceWhenTheStoreHoversAtTheThresholds() {
        hold(60, 10, 80, 79, 80, 100, 97, 100, 90, 76, 81, 74, 79);

        assertEquals(List.of("is nearly full", "is full", "is no longer full", "has enough space again"), lines);
    }

    @Test
    void shouldLogNoRecoveryWhenItDoesNotLast() {
        hold(20, 100, 10, 100, 10, 100, 10, 10, 80);

        assertEquals(List.of("is full", "has enough space again", "is nearly full"), lines);
    }

    @Test
    void shouldWarnAndStayReadyWhenARealNodeIsFull() throws Exception {
        try (NodeServer node = NodeServer.builder()
                .placement(new RingConfig(RingConfig.DEFAULT.hash(), 1, 1))
                .maxMemoryBytes(1 << 20)
                .metricsListen("127.0.0.1:0")
                .start()) {
            node.awaitReady(Duration.ofSeconds(60));
            try (QuorateClient client =
                    QuorateClient.connect("quorate://" + node.name() + "?timeout=60s&attempt-timeout=60s")) {
                assertThrows(QuorateException.class, () -> {
                    for (int i = 0; i < 1_000; i++) {
                        client.put("key" + i, "v".repeat(4_000));
                    }
                });
            }

            Poll.until("a line in the log", () -> lines.contains("is full"));
            final HttpURLConnection probe =
                    (HttpURLConnection) URI.create("http://" + node.metricsAddress() + "/readyz")
                            .toURL()
                            .openConnection();
            assertEquals(200, probe.getResponseCode());
            probe.disconnect();
        }
    }

    private void hold(final int seconds, final int... percents) {
        for (final int percent : percents) {
            for (int i = 0; i < seconds; i++) {
                nowNs += TimeUnit.SECONDS.toNanos(1);
                log.check(new NodeSpace(percent, 100, 0, 0, null), nowNs);
            }
        }
    }
}
