package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Measures hits on one Redis server and on three nodes, by turns. It runs only by its name; see docs/spring-cache.md. */
class CacheSpeed {
    private static final int THREADS = 32;
    private static final int KEYS = 10_000;
    private static final int SECONDS = 3;
    private static final int WARM_ROUNDS = 8;
    private static final int ROUNDS = 7;

    record Row(int id, String text) implements Serializable {}

    @Test
    void shouldOnlyHitWhenBothCachesAreFilled(@TempDir final Path folder) throws Exception {
        final int port = ServerProcess.freePort();
        final LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", port);
        final ServerProcess server = RedisServers.start(port, folder);
        try (server;
                Nodes nodes = new Nodes(folder);
                QuorateClient client = QuorateClient.connect(nodes.url())) {
            connections.start();
            final Cache quorate = Caches.remote(client, "rows");
            final Cache local = Caches.local(client, "rows", Duration.ofSeconds(1));
            final Cache redis = RedisCacheManager.create(connections).getCache("rows");
            for (final Cache cache : List.of(redis, quorate)) {
                IntStream.range(0, KEYS).parallel().forEach(i -> cache.put(i, new Row(i, "x".repeat(100))));
            }
            final List<Double> ratios = new ArrayList<>();
            final List<Double> localRatios = new ArrayList<>();
            for (int round = -WARM_ROUNDS; round < ROUNDS; round++) {
                final long ofRedis = hitsPerSecond(redis);
                final long ofQuorate = hitsPerSecond(quorate);
                final long ofLocal = hitsPerSecond(local);
                System.out.printf(
                        "round %d: Redis %d, remote %d, local %d hits a second%n", round, ofRedis, ofQuorate, ofLocal);
                if (round >= 0) {
                    ratios.add((double) ofQuorate / ofRedis);
                    localRatios.add((double) ofLocal / ofRedis);
                }
            }
            report("remote", ratios);
            report("local", localRatios);
        } finally {
            connections.destroy();
        }
    }

    private static long hitsPerSecond(final Cache cache) throws InterruptedException, ExecutionException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        final Callable<Long> caller = () -> {
            long hits = 0;
            for (; System.nanoTime() - endNs < 0; hits++) {
                final int key = ThreadLocalRandom.current().nextInt(KEYS);
                assertEquals(key, cache.get(key, Row.class).id());
            }
            return hits;
        };
        final ExecutorService threads = Executors.newCachedThreadPool();
        long total = 0;
        for (final Future<Long> hits : threads.invokeAll(Collections.nCopies(THREADS, caller))) {
            total += hits.get();
        }
        threads.shutdown();
        return total / SECONDS;
    }

    private static void report(final String kind, final List<Double> ratios) {
        Collections.sort(ratios);
        System.out.printf(
                "%s hits relative to Redis: %.2f (%.2f to %.2f)%n",
                kind, ratios.get(ROUNDS / 2), ratios.get(0), ratios.get(ROUNDS - 1));
    }
}
