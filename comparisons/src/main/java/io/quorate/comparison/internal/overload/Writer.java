package io.quorate.comparison.internal.overload;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorate.QuorateClient;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import redis.clients.jedis.HostAndPort;

/** One instance of an application, whose writes do not wait for each other. */
record Writer(BiFunction<String, String, CompletionStage<?>> write, Runnable close) {
    /** The default of Quorate and of Jedis. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The size of Jedis's pool by default. */
    private static final int JEDIS_THREADS = 8;
    /** So many further callers may wait for the pool, like the threads of a web server. */
    private static final int JEDIS_WAITERS = 192;

    static Writer quorate(final String url) {
        final QuorateClient client = QuorateClient.connect(url);
        return new Writer((key, value) -> client.async().put(key, value), () -> client.close(Duration.ZERO));
    }

    static Writer lettuce(final String address) {
        final RedisClient client = RedisClient.create("redis://" + address);
        client.setOptions(ClientOptions.builder()
                .timeoutOptions(TimeoutOptions.enabled(TIMEOUT))
                .build());
        final StatefulRedisConnection<String, String> connection = client.connect();
        return new Writer(connection.async()::set, client::shutdown);
    }

    /** Jedis blocks, so the application needs threads, and refuses a write when all are taken. */
    static Writer jedis(final String address) {
        final var client = redis.clients.jedis.RedisClient.builder()
                .hostAndPort(HostAndPort.from(address))
                .build();
        final ThreadPoolExecutor threads = new ThreadPoolExecutor(
                JEDIS_THREADS, JEDIS_THREADS, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(JEDIS_WAITERS));
        return new Writer(
                (key, value) -> {
                    try {
                        return CompletableFuture.supplyAsync(() -> client.set(key, value), threads);
                    } catch (final RejectedExecutionException e) {
                        return CompletableFuture.failedFuture(e);
                    }
                },
                () -> {
                    threads.shutdownNow();
                    client.close();
                });
    }
}
