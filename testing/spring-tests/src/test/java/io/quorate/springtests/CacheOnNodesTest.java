package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.testkit.contract.target.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/** Two instances on real nodes. The tests go on with what the one before has left of them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("full")
class CacheOnNodesTest {
    private static Nodes nodes;
    private static ConfigurableApplicationContext here;
    private static ServerProcess there;
    private static int otherPort;

    private final QuorateClient client = here.getBean(QuorateClient.class);
    private final Cache cache = here.getBean(CacheManager.class).getCache("prices");
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final int port = Shop.portOf(here);

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        nodes = new Nodes(folder);
        otherPort = ServerProcess.freePort();
        there = Nodes.launch(
                Catalog.class, otherPort, folder, "--server.port=" + otherPort, "--quorate.url=" + nodes.url());
        here = Shop.builder(Catalog.class).run("--quorate.url=" + nodes.url());
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @AfterAll
    static void stop() {
        there.close();
        here.close();
        nodes.close();
    }

    private long phases() {
        return client.metrics().value(Counter.ATOMIC_PHASES);
    }

    /** The fewest of some tries, since a replica that lags may cost a get one more. */
    private long phasesOf(final IntConsumer call) {
        return IntStream.range(0, 5)
                .mapToLong(i -> {
                    final long before = phases();
                    call.accept(i);
                    return phases() - before;
                })
                .min()
                .orElseThrow();
    }

    @Test
    @Order(1)
    void shouldTakeOneRoundTripWhenItHitsAndFourMoreWhenItLoads() throws Exception {
        final Catalog.Prices prices = here.getBean(Catalog.Prices.class);
        assertEquals(6, phasesOf(i -> prices.get(i, "v")));
        assertEquals(6, phasesOf(i -> prices.sync("sync" + i, "v")));
        assertEquals(6, phasesOf(i -> prices.future("future" + i, "v").join()));
        assertEquals(2, phasesOf(i -> assertEquals("v", prices.get(i, "other"))));
        assertEquals(1, phasesOf(i -> prices.evict("sync" + i)));

        // Both phases of a hit begin before any answer, so they are one round trip.
        for (final ServerProcess node : nodes.processes) {
            node.pause();
        }
        final long before = phases();
        final Future<Object> hit = threads.submit(() -> prices.get(0, "other"));
        Awaitility.await().until(() -> phases() == before + 2);
        for (final ServerProcess node : nodes.processes) {
            node.resume();
        }
        assertEquals("v", hit.get());

        IntStream.range(0, 1_000).forEach(i -> cache.put(i, "v"));
        final long full = phases();
        cache.clear();
        assertTrue(phases() - full <= 2);
    }

    @Test
    @Order(2)
    void shouldReadNoEvictedOrClearedEntryWhenANodeAndAnInstanceAreKilled() throws Exception {
        final AtomicInteger rounds = new AtomicInteger();
        final AtomicInteger hits = new AtomicInteger();
        final AtomicBoolean isOtherDead = new AtomicBoolean();
        final List<Future<?>> users = new ArrayList<>();
        for (final String key : List.of("a", "b", "c", "d")) {
            users.add(threads.submit(() -> {
                for (int i = rounds.incrementAndGet(); i < 900; i = rounds.incrementAndGet()) {
                    final IntUnaryOperator portOf = bit -> bit == 0 || isOtherDead.get() ? port : otherPort;
                    final Visitor user = new Visitor();
                    try {
                        assertEquals(
                                "old" + i, user.ask(portOf.applyAsInt(i & 1), "/cache/put?k=" + key + "&v=old" + i));
                        hits.addAndGet(cache.get(key) == null ? 0 : 1);
                        assertTrue(user.ask(
                                        portOf.applyAsInt(i & 2), i % 5 == 0 ? "/cache/clear" : "/cache/evict?k=" + key)
                                .endsWith("ed"));
                        assertEquals(
                                "new" + i, user.ask(portOf.applyAsInt(i & 4), "/cache/get?k=" + key + "&v=new" + i));
                    } catch (final CompletionException e) {
                        assertTrue(isOtherDead.get(), e::toString);
                    }
                }
            }));
        }
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> rounds.get() > 200 || users.get(0).isDone());
        nodes.processes.get(0).kill();
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> rounds.get() > 600 || users.get(0).isDone());
        isOtherDead.set(true);
        there.kill();
        for (final Future<?> user : users) {
            user.get(2, TimeUnit.MINUTES);
        }
        assertTrue(hits.get() > 400, hits + " hits");
    }

    @Test
    @Order(3)
    void shouldFailNoRequestWhenItIsOfferedThreeTimesTheMemory() throws Exception {
        cache.put("kept", "old");
        final AtomicInteger pages = new AtomicInteger(3 * Nodes.MEMORY_BYTES / 20_000);
        final List<? extends Future<?>> users = IntStream.range(0, 8)
                .mapToObj(user -> threads.submit(() -> {
                    for (int i = pages.getAndDecrement(); i > 0; i = pages.getAndDecrement()) {
                        assertEquals("x", new Visitor().ask(port, "/cache/page?v=x&k=" + i));
                        if (i % 50 == 1) {
                            logInAndLock("user" + i);
                        }
                    }
                }))
                .toList();
        for (final Future<?> user : users) {
            user.get(2, TimeUnit.MINUTES);
        }
        assertEquals("old", cache.get("kept", String.class));
        cache.put("kept", "new");
        assertNotEquals("old", cache.get("kept", String.class));
        try (QuorateClient fresh = QuorateClient.connect("quorate+grpc://" + nodes.peers)) {
            assertTrue(assertThrows(QuorateException.class, () -> IntStream.range(0, 10)
                            .forEach(i -> fresh.atomic().asCache().set("more" + i, "x".repeat(20_000))))
                    .getMessage()
                    .contains("up to 60%"));
            assertNull(fresh.ringHealth().warning());
        }
    }

    private void logInAndLock(final String name) {
        final Visitor user = new Visitor();
        assertEquals("/", user.ask(port, "POST /login?username=" + name));
        assertEquals(name, user.ask(port, "/me"));
        here.getBean(LockProvider.class)
                .lock(new LockConfiguration(Instant.now(), name, Duration.ofMinutes(1), Duration.ZERO))
                .orElseThrow()
                .unlock();
    }
}
