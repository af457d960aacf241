package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.RateLimiter;
import io.quorate.error.ValidationException;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeServers;
import io.quorate.system.NodeTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Many clients on one key of real nodes. */
@Tag("slow")
@Tag("full")
class RivalsIT {
    private static final int CLIENTS = 16;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private NodeServers nodes;

    @BeforeEach
    void start(@TempDir final Path folder) throws Exception {
        nodes = NodeServers.onDisk(folder);
    }

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        for (final AutoCloseable client : clients) {
            client.close();
        }
        nodes.close();
    }

    @Test
    void shouldCountAndLimitExactlyWhenANodeStops() throws Exception {
        final AtomicInteger allowed = new AtomicInteger();
        final List<Callable<Void>> work = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            // Every other client uses gRPC.
            final AtomicKeys keys = connect(NodeTransport.values()[i % 2].client(nodes.target()));
            final RateLimiter limiter = keys.rateLimiter("calls", 8_000, Duration.ofHours(1));
            work.add(() -> {
                for (int call = 0; call < 1_000; call++) {
                    if (limiter.tryAcquire("ada").allowed() && allowed.incrementAndGet() == 2_000) {
                        nodes.stop(1);
                    }
                    if (call % 10 == 0) {
                        keys.increment("counter", 1);
                    }
                }
                return null;
            });
        }

        for (final Future<Void> done : threads.invokeAll(work)) {
            done.get();
        }

        assertTrue(allowed.get() >= 7_600 && allowed.get() <= 8_000, allowed::toString);
        assertEquals(
                CLIENTS * 100,
                connect(NodeProcesses.client(nodes.target())).get("counter").number());
    }

    @Test
    @EnabledIfSystemProperty(named = Release.BUILT, matches = ".+")
    @SuppressWarnings("unchecked") // that is what QueueRival implements
    void shouldFailNoCallWhenOlderClientsMeetAQueue() throws Exception {
        // For cold code on a busy machine.
        final String url = nodes.url() + "?timeout=10s&dial-timeout=30s";
        final Consumer<String> older =
                (Consumer<String>) ReleasedClient.load(Release.last().jar(), QueueRival.class, url);
        clients.add((AutoCloseable) older);
        final AtomicBoolean isDone = new AtomicBoolean();
        final AtomicLong count = new AtomicLong();
        final List<Future<?>> rivals = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            final AtomicKeys keys = connect(NodeProcesses.client(nodes.target()));
            rivals.add(threads.submit(() -> {
                for (; !isDone.get(); count.incrementAndGet()) {
                    keys.increment("counter", 1);
                    queueForLease(keys);
                }
            }));
        }

        older.accept("renew/lease");
        IntStream.range(0, 2_000).forEach(call -> older.accept("get/counter"));
        IntStream.range(0, 500).forEach(call -> older.accept("increment/counter"));

        isDone.set(true);
        for (final Future<?> rival : rivals) {
            rival.get();
        }
        assertEquals(
                count.get() + 500,
                connect(NodeProcesses.client(nodes.target())).get("counter").number());
    }

    @Test
    @EnabledIfSystemProperty(named = Release.BUILT, matches = ".+")
    @SuppressWarnings("unchecked") // that is what LimiterRival implements
    void shouldAllowExactlyTheLimitWhenLimitersOfTheLastReleaseTakePart() throws Exception {
        final String url = nodes.url() + "?timeout=10s&dial-timeout=30s";
        final List<Callable<Long>> work = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            final Predicate<String> limiter = i % 2 == 0
                    ? new LimiterRival(url)
                    : (Predicate<String>) ReleasedClient.load(Release.last().jar(), LimiterRival.class, url);
            clients.add((AutoCloseable) limiter);
            work.add(() -> IntStream.range(0, LimiterRival.LIMIT)
                    .filter(call -> limiter.test("ada"))
                    .count());
        }

        long allowed = 0;
        for (final Future<Long> count : threads.invokeAll(work)) {
            allowed += count.get();
        }

        assertEquals(LimiterRival.LIMIT, allowed);
    }

    /** An update of a held lease is refused, but only once it has had its turn. */
    private static void queueForLease(final AtomicKeys keys) {
        try {
            keys.update("lease", value -> value);
        } catch (final ValidationException e) {
            assertTrue(e.getMessage().contains("is a lease"), e::toString);
        }
    }

    private AtomicKeys connect(final QuorateClientBuilder builder) {
        // For cold code on a busy machine.
        final QuorateClient client = builder.requestTimeout(Duration.ofSeconds(10))
                .dialTimeout(Duration.ofSeconds(30))
                .connect();
        clients.add(client);
        return client.atomic();
    }
}
