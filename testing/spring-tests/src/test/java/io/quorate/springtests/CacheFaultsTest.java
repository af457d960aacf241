package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cache.QuorateCacheManager;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.context.support.GenericApplicationContext;

/** Caches on real nodes that fail. The tests go on with what the one before has left of them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CacheFaultsTest {
    private static final Duration STALENESS = Duration.ofMillis(200);

    private static Nodes nodes;

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        nodes = new Nodes(folder);
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static QuorateClient connect(final String timeout) {
        return QuorateClient.connect(nodes.url() + "?dial-timeout=60s&timeout=" + timeout);
    }

    @Test
    @Order(1)
    void shouldReadNothingStalerThanPromisedWhenANodeIsKilled() throws Exception {
        try (QuorateClient first = connect("60s");
                QuorateClient second = connect("60s")) {
            final List<QuorateClient> clients = List.of(first, second);
            final List<Cache> caches = clients.stream()
                    .map(client -> Caches.local(client, "prices", STALENESS))
                    .toList();
            for (int round = 0; round < 18; round++) {
                final Cache writer = caches.get(round % 2);
                final Cache reader = caches.get(1 - round % 2);
                final QuorateClient readersClient = clients.get(1 - round % 2);
                final int key = round;
                writer.put(key, "old");
                Poll.until("a hit is local", () -> {
                    final long before = readersClient.metrics().value(Counter.ATOMIC_PHASES);
                    assertEquals("old", reader.get(key, String.class));
                    return readersClient.metrics().value(Counter.ATOMIC_PHASES) == before;
                });
                assertEquals("old", writer.get(key, String.class));
                if (round == 6) {
                    nodes.processes.get(0).kill();
                }
                switch (round % 3) {
                    case 0 -> writer.evict(key);
                    case 1 -> writer.clear();
                    default -> writer.put(key, "new");
                }
                final long dueNs = System.nanoTime() + STALENESS.toNanos();
                final String expected = round % 3 == 2 ? "new" : null;
                assertEquals(expected, writer.get(key, String.class));
                // The clock is read before the cache, so a slow machine cannot fail it.
                Poll.until("a read has begun after the bound", () -> {
                    final boolean isDue = System.nanoTime() - dueNs > 0;
                    final String seen = reader.get(key, String.class);
                    assertTrue(!isDue || Objects.equals(expected, seen), "round " + key + " has read " + seen);
                    return isDue;
                });
            }
        }
    }

    @Test
    @Order(2)
    @Tag("slow")
    @Tag("full")
    void shouldWaitOnceForEachCallWhenThereIsNoQuorum() throws Exception {
        try (QuorateClient client = connect("400ms")) {
            final LongSupplier operations = () -> client.metrics().value(Counter.ATOMIC_GETS)
                    + client.metrics().value(Counter.ATOMIC_WRITES);
            final QuorateCacheManager manager = new QuorateCacheManager(client, new GenericApplicationContext());
            // Its removals in the background would count as operations.
            manager.destroy();
            final Cache cache = manager.getCache("outage");
            final Runnable awaitService = () -> Awaitility.await()
                    .ignoreExceptions()
                    .pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> {
                        cache.put("k", "v");
                        return cache.get("k") != null && cache.get("missed") == null;
                    });
            awaitService.run();
            nodes.processes.get(1).pause();
            for (final Executable write : List.<Executable>of(
                    () -> cache.put("missed", "v"), () -> cache.put("k", "v"), () -> cache.evict("k"), cache::clear)) {
                final long before = operations.getAsLong();
                final QuorateException error = assertThrows(QuorateException.class, write);
                assertEquals(1, operations.getAsLong() - before, error::toString);
            }
            for (final Executable read : List.<Executable>of(
                    () -> cache.get("k"), () -> cache.retrieve("k").join())) {
                final RuntimeException error = assertThrows(RuntimeException.class, read);
                assertSame(
                        error instanceof CompletionException ? error.getCause() : error,
                        assertThrows(QuorateException.class, () -> cache.put("k", "v")));
            }
            nodes.processes.get(1).resume();
            awaitService.run();
        }
    }

    @Test
    @Order(3)
    @Tag("slow")
    @Tag("full")
    void shouldServeNoCopyBeyondTheBoundWhenThereIsNoQuorum() throws Exception {
        try (QuorateClient client = connect("2s")) {
            final Cache cache = Caches.local(client, "cut-off", STALENESS);
            cache.put("k", "v");
            Poll.until("a hit is local", () -> cache.retrieve("k").isDone());
            nodes.processes.get(1).kill();
            final long dueNs = System.nanoTime() + STALENESS.toNanos();
            Poll.until("the bound has passed", () -> System.nanoTime() - dueNs > 0);
            assertThrows(QuorateException.class, () -> cache.get("k"));
        }
    }
}
