package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.node.MemoryEngine;
import io.quorate.node.internal.Nodes;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SplitReads;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.version.Version;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

class QuorateCacheTest {
    private static final int WAITERS = 4;

    private final List<Thread> threads = new ArrayList<>();
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().storeLimits(Long.MAX_VALUE, 2 << 20).start();
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();
    private final Cache cache = cacheOf("", "c");
    private final Cache other = cacheOf("", "c");

    private Cache cacheOf(final String prefix, final String name) {
        final GenericApplicationContext context = new GenericApplicationContext();
        context.setEnvironment(new MockEnvironment().withProperty("spring.cache.quorate.key-prefix", prefix));
        return new QuorateCacheManager(client, context).getCache(name);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    record Pair(Object first, Object second) {}

    /** Its text hides a field. */
    static class Query {
        final Object owner;

        Query(final Object owner) {
            this.owner = owner;
        }

        @Override
        public String toString() {
            return "query";
        }
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // as applications use it
    void shouldKeepAnEntryForEachKeyWhenTheirTextsAreAlike() {
        final List<Object> keys = List.of(
                "1",
                1,
                1L,
                '1',
                List.of(1),
                Set.of(1),
                new int[] {1},
                Optional.of(1),
                "",
                SimpleKey.EMPTY,
                "\ud800",
                "\ud801",
                new SimpleKey("a, b", "c"),
                new SimpleKey("a", "b, c"),
                new SimpleKey(null, 1),
                new SimpleKey("null", 1),
                new Pair("a", 1),
                new Pair("a", "1"),
                Map.of("a", "b"),
                Map.of("b", "a"),
                new Date(1),
                new Date(2),
                "x".repeat(100_000) + "a",
                "x".repeat(100_000) + "b",
                ByteBuffer.wrap(new byte[] {1}),
                ByteBuffer.wrap(new byte[] {2}));
        IntStream.range(0, keys.size()).forEach(i -> cache.put(keys.get(i), i));
        IntStream.range(0, keys.size()).forEach(i -> assertEquals(i, other.get(keys.get(i), Integer.class)));

        cache.put(new Query(1), "mine");
        assertNull(other.get(new Query(2)));
        assertEquals("mine", other.get(new Query(1), String.class));
        assertThrows(IllegalStateException.class, () -> cache.get(new Object()));

        final Function<Object, Object> deep =
                leaf -> Stream.iterate(leaf, Query::new).skip(100).findFirst().orElseThrow();
        cache.put(deep.apply(1), "mine");
        assertNull(other.get(deep.apply(2)));
    }

    @Test
    void shouldShareAnEntryWhenKeysAreEqual() {
        cache.put(new SimpleKey(new LinkedHashSet<>(List.of(1, 2)), List.of(TimeUnit.DAYS)), "v");
        assertEquals("v", other.get(new SimpleKey(Set.of(2, 1), Arrays.asList(TimeUnit.DAYS)), String.class));
    }

    @Test
    void shouldKeepCachesApartWhenTheirNamesAreAlike() {
        final List<Cache> caches = List.of(
                cacheOf("a", "b"), cacheOf("", "ab"), cacheOf("", "ä"), cacheOf("", "ö"), cacheOf("", "n".repeat(999)));
        caches.forEach(each -> each.put("k", caches.indexOf(each)));
        for (final Cache each : caches) {
            assertEquals(caches.indexOf(each), each.get("k", Integer.class));
            each.clear();
        }
    }

    @Test
    void shouldMissWhenTheValueWasLoadedBeforeAClear() {
        assertNull(cache.get("blocking"));
        assertNull(cache.retrieve("future").join());
        cache.get("sync", () -> {
            other.clear();
            return "old";
        });
        cache.put("blocking", "old");
        cache.put("future", "old");
        List.of("blocking", "future", "sync").forEach(key -> assertNull(other.get(key), key));
    }

    @Test
    void shouldLeaveNoOlderValueWhenTheNewOneCannotBeStoredOrRead() {
        for (final Object value : List.of(new byte[2 << 20], new File("not allowed"))) {
            cache.put("k", "old");
            cache.put("k", value);
            assertNull(other.get("k"));
        }
        cache.put("k", "old");
        assertThrows(IllegalArgumentException.class, () -> cache.put("k", new Object()));
        assertNull(other.get("k"));
    }

    @Test
    void shouldLoadOnceWhenManyCallersMissAtOnce() {
        final ExecutorService callers = Executors.newFixedThreadPool(8);
        final AtomicInteger loads = new AtomicInteger();
        for (int key = 1; key <= 50; key++) {
            final int wanted = key;
            IntStream.range(0, 16)
                    .mapToObj(i -> i % 2 == 0
                            ? CompletableFuture.supplyAsync(() -> cache.get(wanted, loads::incrementAndGet), callers)
                            : cache.retrieve(wanted, () -> CompletableFuture.completedFuture(loads.incrementAndGet())))
                    .toList()
                    .forEach(value -> assertEquals(wanted, value.join()));
        }
        callers.shutdown();
    }

    @Test
    void shouldLetTheNextCallerLoadWhenALoadHasFailed() {
        assertThrows(
                Cache.ValueRetrievalException.class,
                () -> cache.get("k", () -> List.of().iterator().next()));
        assertThrows(CompletionException.class, () -> cache.retrieve(
                        "k", () -> CompletableFuture.failedFuture(new IOException()))
                .join());
        assertNull(cache.get("k", () -> null));
        assertNull(other.get("k").get());
    }

    @Test
    void shouldHaveOneWinnerWhenManyPutIfAbsent() {
        for (final Runnable before : List.<Runnable>of(() -> {}, () -> cache.evict("k"), cache::clear)) {
            before.run();
            assertEquals(
                    1,
                    IntStream.range(0, 20)
                            .parallel()
                            .filter(i -> (i % 2 == 0 ? cache : other).putIfAbsent("k", i) == null)
                            .count());
        }
    }

    @Test
    void shouldKeepTheWinnerWhenItCreatesTheGenerationDuringAnotherPutIfAbsent() {
        assertEquals(new SimpleValueWrapper("winner"), putIfAbsentAround(() -> cache.putIfAbsent("k", "winner")));
        assertEquals("winner", other.get("k", String.class));
    }

    @Test
    void shouldKeepTheWinnerWhenItClearsDuringAnotherPutIfAbsent() {
        cache.put("k", "old");
        assertEquals(new SimpleValueWrapper("winner"), putIfAbsentAround(() -> {
            cache.clear();
            cache.putIfAbsent("k", "winner");
        }));
        assertEquals("winner", other.get("k", String.class));
    }

    @Test
    void shouldKeepItsValueWhenAClearAndAnEvictComeBetweenTheReadsOfPutIfAbsent() {
        cache.put("k", "old");
        assertNull(putIfAbsentAround(() -> {
            cache.clear();
            cache.evict("k");
        }));
        assertEquals("late", other.get("k", String.class));
    }

    /** Another instance reads the generation before the writes, and the entry after them. */
    private Cache.ValueWrapper putIfAbsentAround(final Runnable writes) {
        final SplitReads reads = new SplitReads(cluster.transport(), ".generation", "spring-cache/");
        try (QuorateClient slow = cluster.clientBuilder()
                .transport(reads)
                .requestTimeout(Duration.ofMinutes(1))
                .connect()) {
            final Cache rival = new QuorateCacheManager(slow, new GenericApplicationContext()).getCache("c");
            final CompletableFuture<Cache.ValueWrapper> result = CompletableFuture.supplyAsync(
                    () -> rival.putIfAbsent("k", "late"), task -> new Thread(task).start());
            reads.awaitSplit(cluster.nodes().size());
            writes.run();
            reads.release();
            return result.join();
        }
    }

    @Test
    void shouldEvictAndClearWhenOtherDataHasFilledTheNodes() {
        List.of("evicted", "replaced", "cleared").forEach(key -> cache.put(key, "old"));
        for (final int bytes : new int[] {10_000, 1}) {
            assertThrows(OverloadedException.class, () -> IntStream.range(0, 10_000)
                    .forEach(i -> client.put(bytes + "/" + i, "x".repeat(bytes))));
        }
        cacheOf("", "c").evict("evicted");

        assertNull(other.get("evicted"));

        assertEquals("old", other.get("cleared", String.class));
        cacheOf("", "c").put("replaced", "new");
        assertNull(other.get("replaced"));
        cacheOf("", "c").clear();
        assertNull(other.get("cleared"));
        assertEquals("loaded", other.get("cleared", () -> "loaded"));
    }

    @Test
    void shouldStopAtItsShareWhenEveryWriteIsAFullRound() {
        cluster.nodes().forEach(node -> Nodes.partsOf(node.storage()).refuseShortSets());
        final AtomicKeys keys = client.atomic().asCache();
        final String value = "x".repeat(10_000);
        for (final IntConsumer write : List.<IntConsumer>of(
                i -> keys.set("set" + i, value),
                i -> keys.put("put" + i, value),
                i -> keys.putIfAbsent("claim" + i, value))) {
            assertTrue(assertThrows(QuorateException.class, () -> IntStream.range(0, 1_000)
                            .forEach(write))
                    .getMessage()
                    .contains("up to 60%"));
        }
        cluster.nodes().forEach(node -> assertEquals(60, node.storage().space().usedPercent(), 2));
        assertEquals(0, client.metrics().value(Counter.NODES_SICK));
        assertTrue(keys.delete("set0").applied());
    }

    @Test
    void shouldNotBringAValueBackWhenOnlyOneReplicaHasTakenItsPut() {
        final AtomicInteger started = new AtomicInteger();
        try (EmbeddedCluster unequal = EmbeddedCluster.builder()
                        .engines((node, env) -> new MemoryEngine(
                                env,
                                RingConfig.DEFAULT.hash(),
                                Long.MAX_VALUE,
                                started.getAndIncrement() == 0 ? 64 << 20 : 2 << 20))
                        .start();
                QuorateClient own = unequal.clientBuilder()
                        .requestTimeout(Duration.ofMinutes(1))
                        .connect()) {
            final Cache entries = new QuorateCacheManager(own, new GenericApplicationContext()).getCache("c");
            assertNull(entries.get("k"));
            IntStream.range(0, 130).forEach(i -> own.put("k" + i, "x".repeat(10_000)));

            entries.put("k", "refused by two");
            unequal.node(2).crash();
            assertNull(entries.get("k"));
        }
    }

    @Test
    void shouldKeepWhatAThreadPutsWhenItHasClearedTheCacheItself() {
        assertNull(cache.get("blocking"));
        assertNull(cache.retrieve("future").join());
        cache.clear();
        cache.put("blocking", "new");
        cache.put("future", "new");
        List.of("blocking", "future").forEach(key -> assertEquals("new", other.get(key, String.class), key));

        cache.retrieve("continued")
                .thenRun(() -> {
                    cache.clear();
                    cache.put("continued", "new");
                })
                .join();
        assertEquals("new", other.get("continued", String.class));
    }

    @Test
    void shouldKeepNoOldValueWhenFuturesOverlapAClear() {
        cache.retrieve("k").join();
        cache.retrieve("k").join();
        other.clear();
        cache.retrieve("k").join();
        for (final String value : List.of("new", "old", "old")) {
            cache.put("k", value);
            assertNotEquals("old", other.get("k", String.class));
        }
        cache.put("k", "later");
        assertEquals("later", other.get("k", String.class));
    }

    @Test
    void shouldKeepNoOldValueWhenALoadEndsAfterItsThreadHasRefilledTheCache() {
        cache.retrieve("k").join();
        cache.clear();
        cache.put("k", "new");
        CompletableFuture.runAsync(() -> cache.put("k", "old"), task -> new Thread(task).start())
                .join();
        assertNotEquals("old", other.get("k", String.class));
    }

    @Test
    void shouldForgetAFuturesMissWhenItsPutIsLongOverdue() {
        final AtomicLong clockNs = new AtomicLong();
        final OpenMisses misses = new OpenMisses(clockNs::get);
        final Entries.Found later = new Entries.Found(new Version(2, 1), null, null);
        misses.addForFuture("k", new Entries.Found(new Version(1, 1), null, null), new OpenMisses.FutureCall(), null);
        clockNs.set(TimeUnit.SECONDS.toNanos(11));
        misses.addForFuture("k", later, new OpenMisses.FutureCall(), null);
        assertEquals(later, misses.take("k", null));
    }

    @Test
    @Timeout(50)
    void shouldNotWaitWhenALoadAsksForItsOwnKey() {
        assertEquals("v", cache.get("a", () -> cache.get("b", () -> cache.get("a", () -> "v"))));
        assertEquals(
                "v",
                cache.retrieve("c", () -> cache.retrieve("c", () -> CompletableFuture.completedFuture("v")))
                        .join());
        assertEquals("v", cache.get("d", () -> cache.retrieve("d", () -> CompletableFuture.completedFuture("v"))
                .join()));
    }

    @Test
    @Timeout(50)
    void shouldNotWaitWhenTwoLoadsNeedEachOther() {
        final CyclicBarrier both = new CyclicBarrier(2);
        Stream.of(0, 1)
                .map(key -> CompletableFuture.supplyAsync(
                        () -> cache.get(key, () -> {
                            both.await();
                            return cache.get(1 - key, () -> "v");
                        }),
                        task -> new Thread(task).start()))
                .toList()
                .forEach(value -> assertEquals("v", value.join()));
    }

    @Test
    void shouldCacheAPopularKeyWhenItsFuturesKeepOverlappingAfterAClear() {
        cache.retrieve("k").join();
        other.clear();

        for (int loads = 1; cache.retrieve("k").join() == null; loads++) {
            assertTrue(loads <= 3);
            cache.put("k", "load " + loads);
        }

        assertEquals("load 3", other.get("k", String.class));
    }

    @Test
    void shouldLetAllWaitersLoadAtOnceWhenTheirLoadCannotBeReadBack() {
        final CompletableFuture<Object> first = new CompletableFuture<>();
        final CyclicBarrier all = new CyclicBarrier(WAITERS);
        final List<CompletableFuture<Object>> waiters = waitFor(first, () -> all.await(30, TimeUnit.SECONDS));

        first.complete(new File("not allowed"));

        assertEquals(
                WAITERS,
                waiters.stream().map(CompletableFuture::join).distinct().count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShareOneFurtherTryWhenALoadFails(final boolean failsTwice) {
        final CompletableFuture<Object> first = new CompletableFuture<>();
        final AtomicInteger loads = new AtomicInteger();
        final List<CompletableFuture<Object>> waiters = waitFor(first, () -> {
            final int number = loads.incrementAndGet();
            Poll.until("the others wait once more", () -> loads.get() > 1 || countWaiting(2) == WAITERS - 1);
            if (failsTwice && number == 1) {
                throw new IOException("second");
            }
            return "value";
        });

        first.completeExceptionally(new IOException("first"));

        final long served = waiters.stream()
                .map(waiter -> waiter.exceptionally(error -> "failed").join())
                .filter("value"::equals)
                .count();
        assertEquals(failsTwice ? WAITERS - 1 : WAITERS, served, "a caller gets only its own load's failure");
        assertEquals(failsTwice ? WAITERS : 1, loads.get());
    }

    private List<CompletableFuture<Object>> waitFor(
            final CompletableFuture<Object> first, final Callable<Object> loader) {
        final CompletableFuture<Object> call = cache.retrieve("k", () -> first);
        Poll.until("it loads", () -> first.getNumberOfDependents() > 0);
        final List<CompletableFuture<Object>> waiters = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> cache.get("k", loader), task -> threads.add(new Thread(task))))
                .limit(WAITERS)
                .toList();
        threads.forEach(Thread::start);
        Poll.until("all wait", () -> countWaiting(1) == WAITERS);
        assertFalse(call.isDone());
        return waiters;
    }

    /** The threads that have begun so many waits for a load. */
    private long countWaiting(final int waits) {
        return threads.stream()
                .filter(thread -> Stream.of(thread.getStackTrace())
                                .filter(frame -> frame.getMethodName().equals("after"))
                                .count()
                        == waits)
                .count();
    }

    @Test
    void shouldMissButEvictWhenOnlyTheOrderOfAKeyDiffers() {
        final List<Function<List<String>, Object>> kinds = List.of(LinkedHashSet::new, columns -> columns.stream()
                .collect(Collectors.toMap(name -> name, name -> "asc", (a, b) -> a, LinkedHashMap::new)));
        for (final Function<List<String>, Object> kind : kinds) {
            final Object key = new SimpleKey(1, kind.apply(List.of("name", "age")));
            final Object reversed = new SimpleKey(1, kind.apply(List.of("age", "name")));
            cache.put(key, "v");
            assertEquals("v", other.get(key, String.class));
            assertNull(other.get(reversed));
            other.evict(reversed);
            assertNull(cache.get(key));
        }
    }

    @Test
    void shouldDescribeAKeyAsRelease6DidWhenItWorkedThere() {
        final Object key = List.of(Map.of("a", "b"), Collections.unmodifiableSet(Set.of("y", "x")));
        final String text = "list 33:map set 22:entry 6:text a6:text b20:set 6:text x6:text y";
        assertEquals(text, CacheKey.textOf(key, KeyConverters.NONE));
        assertEquals(text, CacheKey.fingerprintOf(key, KeyConverters.NONE));
        assertEquals(
                Pair.class.getName() + " 6:text a4:null", CacheKey.textOf(new Pair("a", null), KeyConverters.NONE));
    }
}
