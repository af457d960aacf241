package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.KeyResult;
import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.near.NearCache;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Counts the misses of a near cache with default options, whose unchanged keys are all read five times a second, while nodes pause and restart. */
@Tag("timed")
@Tag("full")
@Timeout(600)
final class NearRestartIT {
    private static final List<String> KEYS =
            IntStream.range(0, 10_000).mapToObj(i -> "near/" + i).toList();
    private static final long BETWEEN_RESTARTS_S = Long.getLong("quorate.near.restartSeconds", 15);

    /** Such nodes end all spans when they restart, so their figure is only printed. */
    private static final boolean IS_IN_MEMORY = Boolean.getBoolean("quorate.near.inMemory");

    private final ScheduledExecutorService reader = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stop() {
        reader.shutdownNow();
    }

    @Test
    void shouldRarelyMissWhenNodesPauseOrRestartInTurn(@TempDir final Path temp) throws Exception {
        final String[] options = IS_IN_MEMORY
                ? new String[0]
                : new String[] {
                    "--data", temp.resolve("data-" + NodeProcesses.NUMBER).toString()
                };
        try (NodeProcesses nodes = NodeProcesses.start(temp, options)) {
            nodes.awaitVotes();
            try (QuorateClient client = QuorateClient.connect(nodes.url())) {
                client.putAll(KEYS.stream().collect(Collectors.toMap(key -> key, key -> key)))
                        .values()
                        .forEach(KeyResult::orElseThrow);
                final NearCache cache = NearCache.builder(client, "near/").build();
                Poll.until("the feeds run", () -> client.metrics().value(Counter.FEED_REQUESTS) >= 18);
                cache.getAll(KEYS).values().forEach(KeyResult::orElseThrow);
                final Future<?> reads =
                        reader.scheduleWithFixedDelay(() -> cache.getAll(KEYS), 0, 200, TimeUnit.MILLISECONDS);

                pauseEach(nodes);
                final long inPauses = cache.stats().misses() - KEYS.size();
                restartEach(nodes);
                final long inRestarts = cache.stats().misses() - KEYS.size() - inPauses;

                final String report = inPauses + " misses in pauses, " + inRestarts + " in restarts: " + cache.stats();
                System.out.println(report);
                assertFalse(reads.isDone());
                assertTrue(inPauses < KEYS.size() / 100 && (IS_IN_MEMORY || inRestarts < KEYS.size() / 20), report);
            }
        }
    }

    private static void pauseEach(final NodeProcesses nodes) throws Exception {
        for (int node = 0; node < NodeProcesses.COUNT; node++) {
            letPass(2);
            nodes.node(node).signal("STOP");
            letPass(3);
            nodes.node(node).signal("CONT");
        }
        letPass(2);
    }

    private static void restartEach(final NodeProcesses nodes) throws Exception {
        for (int node = 0; node < NodeProcesses.COUNT; node++) {
            nodes.stop(node);
            nodes.restart(node);
            letPass(BETWEEN_RESTARTS_S);
        }
    }

    /** The schedule of the faults, not a wait for an event. */
    private static void letPass(final long seconds) {
        Poll.within(Duration.ofSeconds(seconds), () -> false);
    }
}
