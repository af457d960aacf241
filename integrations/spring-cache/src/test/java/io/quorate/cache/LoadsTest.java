package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.AtomicValue;
import io.quorate.KeyEntry;
import io.quorate.QuorateClient;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Loads that overlap other writes. {@code other} is the same cache in another instance. */
@Timeout(120)
class LoadsTest {
    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();
    private final AnnotationConfigApplicationContext context = start();
    private final Roles roles = context.getBean(Roles.class);
    private final Cache cache = context.getBean(CacheManager.class).getCache("roles");
    private final Cache local = context.getBean(CacheManager.class).getCache("local");
    private final CacheManager others = new QuorateCacheManager(client, new GenericApplicationContext());
    private final Cache other = others.getCache("roles");

    @CacheConfig(cacheNames = "roles")
    static class Roles {
        @Cacheable(key = "'k'", unless = "#result == null")
        public String get(final Supplier<String> query) {
            return query.get();
        }

        @Cacheable(cacheNames = "local", key = "'k'")
        public String local(final Supplier<String> query) {
            return query.get();
        }

        @Cacheable(key = "'k'", sync = true)
        public String sync(final Supplier<String> query) {
            return query.get();
        }

        @Cacheable(key = "'k'")
        public CompletableFuture<String> future(final Supplier<String> query) {
            return onNewThread(query);
        }

        @Cacheable(key = "'k'", sync = true)
        public CompletableFuture<String> syncFuture(final Supplier<String> query) {
            return onNewThread(query);
        }

        @Cacheable(key = "'k'")
        public Mono<String> mono(final Supplier<String> query) {
            return Mono.fromFuture(() -> onNewThread(query));
        }

        @Cacheable(key = "'k'")
        public Flux<String> flux(final Supplier<String> query) {
            return Mono.fromFuture(() -> onNewThread(query)).flux();
        }

        @Cacheable(
                cacheNames = {"first", "roles"},
                key = "'k'")
        public CompletableFuture<String> twoCaches(final Supplier<String> query) {
            return onNewThread(query);
        }

        @CachePut(key = "'k'")
        public String put(final String value) {
            return value;
        }
    }

    private AnnotationConfigApplicationContext start() {
        final AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
        application.setEnvironment(
                new MockEnvironment().withProperty("spring.cache.quorate.caches.local.local-size", "1MB"));
        application.getBeanFactory().registerSingleton("client", client);
        application.register(TransactionsTest.Application.class, Roles.class);
        application.refresh();
        return application;
    }

    @AfterEach
    void close() {
        context.close();
        client.close();
        cluster.close();
    }

    private static <T> CompletableFuture<T> onNewThread(final Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
    }

    /** Another request does the work while the query runs. */
    private static Supplier<String> queryDuring(final Runnable work, final String value) {
        return () -> onNewThread(() -> {
                    work.run();
                    return value;
                })
                .join();
    }

    private String call(final String method, final Supplier<String> query) {
        return switch (method) {
            case "get" -> roles.get(query);
            case "local" -> roles.local(query);
            case "sync" -> roles.sync(query);
            case "future" -> roles.future(query).join();
            case "syncFuture" -> roles.syncFuture(query).join();
            case "mono" -> roles.mono(query).block();
            case "flux" -> roles.flux(query).blockLast();
            case "direct" -> hitOrPut(cache.get("k"), query);
            case "retrieve" -> hitOrPut((Cache.ValueWrapper) cache.retrieve("k").join(), query);
            default -> throw new IllegalArgumentException(method);
        };
    }

    private String hitOrPut(final Cache.ValueWrapper hit, final Supplier<String> query) {
        if (hit != null) {
            return (String) hit.get();
        }
        final String value = query.get();
        cache.put("k", value);
        return value;
    }

    private void load(final String method, final boolean inTransaction, final Supplier<String> query) {
        if (inTransaction) {
            new TransactionTemplate(new EmptyTransactions.OfThreads()).execute(status -> call(method, query));
        } else {
            call(method, query);
        }
    }

    private void deleteEntries(final Predicate<Instant> byExpiry) {
        try (Stream<KeyEntry> entries = client.atomic().scan("spring-cache/")) {
            for (final String key : entries.map(KeyEntry::key).toList()) {
                final AtomicValue value = client.atomic().get(key);
                if (value.expiresAt() != null && byExpiry.test(value.expiresAt())) {
                    client.atomic().delete(key);
                }
            }
        }
    }

    /** Does to the keys what five minutes would. */
    private void letTimePass() {
        deleteEntries(Instant.now().plusSeconds(300)::isAfter);
    }

    static Stream<Arguments> loads() {
        return Stream.of("get", "local", "sync", "future", "syncFuture", "mono", "flux", "direct", "retrieve")
                .flatMap(method -> Stream.of(Arguments.of(method, false), Arguments.of(method, true)));
    }

    @ParameterizedTest
    @MethodSource("loads")
    void shouldNotStoreALoadWhenItsKeyIsRemovedMeanwhile(final String method, final boolean inTransaction) {
        final Cache here = "local".equals(method) ? local : cache;
        final Cache there = others.getCache(here.getName());
        final List<Runnable> removals = List.of(
                () -> here.evict("k"),
                () -> there.evict("k"),
                here::clear,
                there::clear,
                // As an evict does on a full node.
                () -> deleteEntries(expiry -> true));
        for (final Runnable removal : removals) {
            for (final Runnable afterwards : List.<Runnable>of(() -> {}, this::letTimePass)) {
                deleteEntries(expiry -> true);
                load(
                        method,
                        inTransaction,
                        queryDuring(
                                () -> {
                                    removal.run();
                                    afterwards.run();
                                },
                                "old"));
                assertNull(there.get("k"), "removal " + removals.indexOf(removal));
                assertEquals("new", call(method, () -> "new"));
                here.evict("k");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("loads")
    void shouldStoreALoadWhenItIsOnlySlow(final String method, final boolean inTransaction) {
        final Cache here = "local".equals(method) ? local : cache;
        for (final Runnable before : List.<Runnable>of(() -> {}, () -> here.evict("k"), here::clear)) {
            before.run();
            final Runnable meanwhile = () -> {
                assertNull(others.getCache(here.getName()).get("k"));
                letTimePass();
            };
            load(method, inTransaction, queryDuring(meanwhile, "slow"));
            assertEquals("slow", call(method, () -> "not cached"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "sync", "future", "syncFuture", "mono"})
    void shouldKeepALaterLoadWhenAnEarlierOneEndsAfterIt(final String method) {
        final Runnable later = () -> {
            other.evict("k");
            assertEquals("new", call(method, () -> "new"));
        };
        call(method, queryDuring(later, "old"));
        assertEquals("new", other.get("k", String.class));
    }

    @Test
    void shouldKeepTheFirstValueWhenOverlappingLoadsDiffer() {
        roles.get(queryDuring(() -> roles.get(() -> "first"), "second"));
        assertEquals("first", other.get("k", String.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "sync"})
    void shouldNotStoreALoadWhenItRemovesItsOwnKey(final String method) {
        for (final Runnable removal : List.<Runnable>of(() -> cache.evict("k"), cache::clear)) {
            call(method, () -> {
                removal.run();
                return "old";
            });
            assertNull(other.get("k"));
        }
    }

    @Test
    void shouldNotStoreALoadWhenThousandsOfMissesFollowTheEvict() {
        final Runnable meanwhile = () -> {
            other.evict("k");
            IntStream.range(0, 4_200).parallel().forEach(cache::get);
        };
        roles.get(queryDuring(meanwhile, "old"));
        assertNull(other.get("k"));
    }

    @Test
    void shouldNotStoreALoadWhenSpringHasNotLookedIntoItsCache() {
        roles.twoCaches(queryDuring(() -> other.evict("k"), "old")).join();
        assertNull(other.get("k"));
        assertEquals("old", others.getCache("first").get("k", String.class));
    }

    @Test
    void shouldStoreAPutWhenAnEarlierMissOfItsThreadHadNone() {
        assertNull(roles.get(() -> null));
        other.put("k", "old");
        roles.put("new");
        assertEquals("new", other.get("k", String.class));
    }

    @Test
    void shouldKeepNeitherValueWhenADirectPutMayBeALoadOrAWrite() {
        assertNull(cache.get("k"));
        other.put("k", "one");
        cache.put("k", "another");
        assertNull(other.get("k"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReplaceALoadOfItsInstanceByADirectPutOnlyWhenNoEvictLiesBetween(final boolean evicts) {
        assertNull(cache.get("k"));
        if (evicts) {
            other.evict("k");
        }
        cache.get("k", () -> "loaded");
        cache.put("k", "put");
        assertEquals(evicts ? null : "put", other.get("k", String.class));
    }

    @Test
    void shouldStoreADirectPutWhenItsThreadHasEvictedTheKeyItself() {
        assertNull(cache.get("k"));
        cache.evict("k");
        cache.put("k", "new");
        assertEquals("new", other.get("k", String.class));
    }

    @Test
    void shouldNotStoreALoadWhenItBeganBeforeTheCommitOfAPutThatIsNotStored() {
        new TransactionTemplate(new EmptyTransactions.OfThreads()).executeWithoutResult(status -> {
            roles.put("new");
            onNewThread(() -> {
                        other.evict("k");
                        return other.retrieve("k").join();
                    })
                    .join();
        });
        other.put("k", "old");
        assertNull(other.get("k"));
    }
}
