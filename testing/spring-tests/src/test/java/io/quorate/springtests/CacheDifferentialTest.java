package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Random calls of every method of a cache, on Redis and on Quorate. {@code -Dcache.seed} repeats a run. */
class CacheDifferentialTest {
    private static final int SEQUENCES = 40;
    private static final int STEPS = 30;

    record Row(int id, String text) implements Serializable {}

    /** It has no toString, and equals disregards the case. */
    static final class Code {
        private final String text;

        Code(final String text) {
            this.text = text;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Code that && text.equalsIgnoreCase(that.text);
        }

        @Override
        public int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode();
        }
    }

    /** Neighbours are alike, and are used together. */
    private static final List<Object> KEYS = List.of(
            "",
            "a",
            "ä*",
            "x".repeat(3_000),
            1,
            2L,
            2.5,
            'c',
            true,
            new UUID(1, 2),
            new BigDecimal("3.0"),
            new BigDecimal("3.00"),
            TimeUnit.DAYS,
            LocalDate.of(2020, 1, 2),
            List.of(4, 5),
            List.of(5, 4),
            new int[] {6, 7},
            Map.of("a", 1),
            Map.of("a", 2),
            new Row(1, "a"),
            new Row(1, "a"),
            new Row(1, "b"),
            SimpleKey.EMPTY,
            new SimpleKey("a", null),
            new SimpleKey("a", 1),
            new SimpleKey("a", PageRequest.of(0, 3)),
            new SimpleKey("a", Pageable.unpaged()),
            new SimpleKey("a", Pageable.unpaged(Sort.by("name"))),
            new SimpleKey("a", Limit.of(3)),
            new SimpleKey("a", Limit.unlimited()),
            new SimpleKey("a", new Code("fr")),
            new SimpleKey("a", new Code("fr")),
            new SimpleKey("a", new Code("it")));

    private static final List<Object> VALUES = Arrays.asList(
            null,
            "",
            "text",
            7,
            7L,
            0.5,
            false,
            new byte[0],
            new byte[] {1},
            new UUID(3, 4),
            Instant.EPOCH,
            List.of(1L),
            Map.of("a", 1),
            new Row(2, "x".repeat(5_000)));

    private static ServerProcess server;
    private static LettuceConnectionFactory connections;
    private static QuorateClient client;

    private enum Call {
        GET,
        GET_TYPED,
        LOAD,
        FAIL_TO_LOAD,
        RETRIEVE,
        LOAD_LATER,
        FAIL_LATER,
        PUT,
        PUT_IF_ABSENT,
        EVICT,
        EVICT_IF_PRESENT,
        CLEAR,
        INVALIDATE
    }

    /** The calls whose miss waits for a put. */
    private static final Set<Call> LOOKUPS = Set.of(Call.GET, Call.GET_TYPED, Call.RETRIEVE);

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        final int port = Ports.take(1).get(0);
        server = RedisServers.start(port, folder);
        connections = new LettuceConnectionFactory("127.0.0.1", port);
        connections.start();
        client = QuorateClient.connect("quorate+embedded://?timeout=60s");
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            client.close();
            connections.destroy();
            server.close();
        }
    }

    private static Cache onRedis(final String name) throws ReflectiveOperationException {
        return RedisCacheManager.builder(SameAsRedisTest.OnRedis.immediateWriter(connections))
                .build()
                .getCache(name);
    }

    @Test
    void shouldAnswerAsRedisDoesWhenCallsAreRandom() throws ReflectiveOperationException {
        final long seed = Long.getLong("cache.seed", new Random().nextLong());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final Cache redis = onRedis("random");
        final List<Cache> ours =
                List.of(Caches.remote(client, "remote"), Caches.local(client, "local", Duration.ofHours(1)));
        final Set<Object> missed = new HashSet<>();
        for (int sequence = 0; sequence < SEQUENCES; sequence++) {
            for (int step = 0; step < STEPS; step++) {
                final Call call = Call.values()[random.nextInt(Call.values().length)];
                final Object key = KEYS.get((sequence + random.nextInt(3)) % KEYS.size());
                final Object value = VALUES.get(random.nextInt(VALUES.size()));
                final String expected = answer(redis, call, key, value);
                for (final Cache cache : ours) {
                    assertEquals(
                            expected,
                            answer(cache, call, key, value),
                            "seed %d, step %d.%d: %s %s of %s"
                                    .formatted(seed, sequence, step, cache.getName(), call, key));
                }
                if (call == Call.PUT) {
                    missed.remove(key);
                } else if (LOOKUPS.contains(call) && expected.equals("null") && !missed.add(key)) {
                    // Two puts would pass for the loads of the two misses, which the next test covers. An evict ends
                    // both misses.
                    Stream.concat(Stream.of(redis), ours.stream()).forEach(cache -> cache.evict(key));
                    missed.remove(key);
                }
            }
        }
    }

    @Test
    void shouldKeepNeitherValueWhenTwoDirectPutsFollowTwoMisses() {
        for (final Cache cache :
                List.of(Caches.remote(client, "twice"), Caches.local(client, "twice locally", Duration.ofHours(1)))) {
            assertNull(cache.retrieve("k").join());
            assertNull(cache.retrieve("k").join());

            cache.put("k", "first");
            assertEquals("first", cache.get("k", String.class));
            cache.put("k", "second");

            assertNull(cache.get("k"));
        }
    }

    @ParameterizedTest
    @EnumSource(Quotes.Style.class)
    @Tag("slow")
    @Tag("full")
    void shouldEndAsRedisDoesWhenAnnotatedMethodsRunConcurrently(final Quotes.Style style) throws Exception {
        final long seed = Long.getLong("cache.seed", new Random().nextLong());
        System.out.println("seed " + seed);
        final RedisCacheManager redis = RedisCacheManager.builder(SameAsRedisTest.OnRedis.immediateWriter(connections))
                .build();

        try (var theirs = new ConcurrentCalls(Quotes.start(redis), style);
                var ours = new ConcurrentCalls(Quotes.start(client), style)) {
            assertIterableEquals(theirs.run(seed), ours.run(seed), "seed " + seed);
        }
    }

    @Test
    void shouldBeInTheManualWhenTheAnswersDiffer() throws Exception {
        final Cache redis = onRedis("differs");
        for (final Cache cache : List.of(
                redis,
                Caches.remote(client, "differs"),
                Caches.local(client, "differs locally", Duration.ofHours(1)))) {
            cache.put(7, "v");
            assertEquals(cache.equals(redis), cache.get("7") != null);
            cache.put(new LinkedHashSet<>(List.of(1, 2)), "v");
            cache.put(new LinkedHashSet<>(List.of(2, 1)), "w");
            assertEquals(cache.equals(redis) ? "v" : null, cache.get(new LinkedHashSet<>(List.of(1, 2)), String.class));
            cache.put(new SimpleKey(new Code("fr")), "v");
            assertEquals(cache.equals(redis), cache.get(new SimpleKey(new Code("FR"))) != null);
            cache.evict(new SimpleKey(new Code("FR")));
            assertNull(cache.get(new SimpleKey(new Code("fr"))));
            assertThrows(RuntimeException.class, () -> cache.put(7, new Object()));
            assertEquals(cache.equals(redis), cache.get(7) != null);
        }
        final String manual = Files.readString(Path.of("../../docs/spring-reference.md"));
        Stream.of(
                        "keys of different types",
                        "equal maps or sets",
                        "keys with the same text",
                        "a put that throws",
                        "the results of `evictIfPresent`")
                .forEach(row -> assertTrue(manual.contains("| " + row), row));
    }

    private static String answer(final Cache cache, final Call call, final Object key, final Object value) {
        try {
            return describe(
                    switch (call) {
                        case GET -> cache.get(key);
                        case GET_TYPED -> cache.get(key, Number.class);
                        case LOAD -> cache.get(key, () -> value);
                        case FAIL_TO_LOAD ->
                            cache.get(key, () -> {
                                throw new IOException();
                            });
                        case RETRIEVE -> cache.retrieve(key).join();
                        case LOAD_LATER ->
                            cache.retrieve(key, () -> CompletableFuture.completedFuture(value))
                                    .join();
                        case FAIL_LATER ->
                            cache.retrieve(key, () -> CompletableFuture.failedFuture(new IOException()))
                                    .join();
                        case PUT -> withoutResult(() -> cache.put(key, value));
                        case PUT_IF_ABSENT -> cache.putIfAbsent(key, value);
                        case EVICT -> withoutResult(() -> cache.evict(key));
                        case EVICT_IF_PRESENT -> withoutResult(() -> cache.evictIfPresent(key));
                        case CLEAR -> withoutResult(cache::clear);
                        case INVALIDATE -> withoutResult(cache::invalidate);
                    });
        } catch (final RuntimeException e) {
            return e.getClass() + " by " + e.getCause();
        }
    }

    private static String withoutResult(final Runnable call) {
        call.run();
        return "done";
    }

    private static String describe(final Object result) {
        if (result instanceof Cache.ValueWrapper hit) {
            return "hit " + describe(hit.get());
        }
        return result == null ? "null" : result.getClass() + Arrays.deepToString(new Object[] {result});
    }
}
