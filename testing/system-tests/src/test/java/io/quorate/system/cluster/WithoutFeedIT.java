package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.RateLimitResult;
import io.quorate.RateLimiter;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.near.NearCache;
import io.quorate.near.NearCacheBuilder;
import io.quorate.near.NearView;
import io.quorate.redis.internal.TestRedis;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Near caches, watches and rate limiters where replicas hold no requests. */
@Tag("slow")
@Timeout(120)
final class WithoutFeedIT {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final Duration STALENESS = Duration.ofMillis(200);
    private static final String KEY = "near/key";
    private static final String[] DURABLE = {"--appendonly", "yes", "--appendfsync", "always"};

    @Test
    void shouldCacheWatchAndLimitWhenReplicasAreRedisServers() throws Exception {
        try (TestRedis a = TestRedis.start(DURABLE);
                TestRedis b = TestRedis.start(DURABLE);
                TestRedis c = TestRedis.start(DURABLE)) {
            final String url =
                    "quorate+redis://" + String.join(",", a.address(), b.address(), c.address()) + "?dial-timeout=60s";
            final Cli.Result init = Cli.run("redis", "init", "--target=" + url);
            assertEquals(0, init.exitCode(), init::toString);
            check(() -> QuorateClient.builder(url));
        }
    }

    @Test
    void shouldCacheWatchAndLimitWhenCallsAreUnary() throws Exception {
        try (TestNodes nodes = TestNodes.start(3)) {
            final GrpcTransportOptions unary = GrpcTransportOptions.builder()
                    .wire(GrpcWire.UNARY)
                    .dialTimeout(PATIENT)
                    .build();
            check(() -> QuorateClient.builder()
                    .target(nodes.target())
                    .dialTimeout(PATIENT)
                    .transport(GrpcTransport.create(unary)));
        }
    }

    private static void check(final Supplier<QuorateClientBuilder> builder) throws InterruptedException {
        try (QuorateClient reader = builder.get().requestTimeout(PATIENT).connect();
                QuorateClient writer = builder.get().requestTimeout(PATIENT).connect()) {
            final BlockingQueue<GetResult> plain = new LinkedBlockingQueue<>();
            final BlockingQueue<AtomicValue> atomic = new LinkedBlockingQueue<>();
            reader.watch(KEY, plain::add);
            reader.atomic().watch(KEY, atomic::add);
            assertFalse(plain.take().found());
            assertFalse(atomic.take().found());

            final NearCacheBuilder near = NearCache.builder(reader, "near/").maxStaleness(STALENESS);
            checkCache(near.build(), GetResult::found, () -> writer.put(KEY, "plain"));
            checkCache(near.buildAtomic(), AtomicValue::found, () -> writer.atomic()
                    .put(KEY, "atomic"));
            assertEquals("plain", plain.take().text());
            assertEquals("atomic", atomic.take().text());

            checkLimit(List.of(reader, writer));
        }
    }

    private static <R> void checkCache(final NearView<R> cache, final Predicate<R> isFound, final Runnable write) {
        Poll.until(
                "a read is a hit",
                () -> !isFound.test(cache.get(KEY)) && cache.stats().hits() > 0);
        write.run();
        final long acknowledgedNs = System.nanoTime();
        Poll.until("the write shows", () -> {
            final long ageNs = System.nanoTime() - acknowledgedNs;
            final boolean shows = isFound.test(cache.get(KEY));
            assertTrue(shows || ageNs <= STALENESS.toNanos(), "missed a write of " + ageNs + " ns ago");
            return shows;
        });
        final long loads = cache.stats().loads();
        Poll.until(
                "an unchanged copy is read again and again",
                () -> isFound.test(cache.get(KEY)) && cache.stats().loads() >= loads + 2);
    }

    private static void checkLimit(final List<QuorateClient> clients) {
        final List<CompletableFuture<RateLimitResult>> calls = new ArrayList<>();
        for (final QuorateClient client : clients) {
            final RateLimiter limiter = client.atomic().rateLimiter("calls", 100, Duration.ofHours(1));
            for (int i = 0; i < 80; i++) {
                calls.add(limiter.async().tryAcquire("ada"));
            }
        }
        final long allowed =
                calls.stream().filter(call -> call.join().allowed()).count();
        assertTrue(allowed >= 88 && allowed <= 100, allowed + " calls were allowed");
    }
}
