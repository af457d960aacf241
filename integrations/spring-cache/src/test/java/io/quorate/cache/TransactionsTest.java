package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.SimpleCacheErrorHandler;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The caches have their defaults. {@code other} is the same cache in another instance, which takes no part in transactions. */
@Timeout(120)
class TransactionsTest {
    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final AnnotationConfigApplicationContext context = start();
    private final Prices prices = context.getBean(Prices.class);
    private final Cache cache = context.getBean(CacheManager.class).getCache("prices");
    private final Cache other = cacheWith("transaction-aware", "false");
    private final TransactionTemplate transactions = new TransactionTemplate(new EmptyTransactions.OfThreads());
    private final DefaultTransactionDefinition reactiveDefinition = new DefaultTransactionDefinition();

    @EnableCaching
    @ImportAutoConfiguration(QuorateCacheAutoConfiguration.class)
    static class Application {}

    /** Like Spring's default, it throws. */
    record Handling(List<String> handled) implements CachingConfigurer {
        @Override
        public CacheErrorHandler errorHandler() {
            return new SimpleCacheErrorHandler() {
                @Override
                public void handleCachePutError(
                        final RuntimeException error, final Cache cache, final Object key, final Object value) {
                    handled.add("put " + key);
                    throw error;
                }

                @Override
                public void handleCacheEvictError(final RuntimeException error, final Cache cache, final Object key) {
                    handled.add("evict " + key);
                    throw error;
                }

                @Override
                public void handleCacheClearError(final RuntimeException error, final Cache cache) {
                    handled.add("clear");
                    throw error;
                }
            };
        }
    }

    @CacheConfig(cacheNames = "prices")
    static class Prices {
        @Cacheable(key = "'k'")
        public String get(final Supplier<String> query) {
            return query.get();
        }

        @Cacheable(key = "'k'", sync = true)
        public String sync(final Supplier<String> query) {
            return query.get();
        }

        @CachePut(key = "'k'")
        public String put(final String value) {
            return value;
        }

        @Cacheable(key = "'k'")
        public CompletableFuture<String> getFuture(final CompletableFuture<String> query) {
            return query;
        }

        @Cacheable(key = "'k'", sync = true)
        public CompletableFuture<String> syncFuture(final CompletableFuture<String> query) {
            return query;
        }

        @CachePut(key = "'k'")
        public CompletableFuture<String> putFuture(final CompletableFuture<String> work) {
            return work;
        }

        @Cacheable(key = "'k'")
        public Mono<String> getMono(final Mono<String> query) {
            return query;
        }

        @CachePut(key = "'k'")
        public Mono<String> putMono(final Mono<String> work) {
            return work;
        }

        @CachePut(key = "'k'")
        public Flux<String> putFlux(final Flux<String> work) {
            return work;
        }

        @CacheEvict(key = "'k'", beforeInvocation = true)
        public Mono<String> evictBefore(final Mono<String> work) {
            return work;
        }

        @CacheEvict(allEntries = true, beforeInvocation = true)
        public Mono<String> clearBefore(final Mono<String> work) {
            return work;
        }

        @CacheEvict(key = "'k'")
        public Mono<String> evictMono(final Mono<String> work) {
            return work;
        }
    }

    private AnnotationConfigApplicationContext start() {
        final AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
        application.getBeanFactory().registerSingleton("client", client);
        application.getBeanFactory().registerSingleton("handling", new Handling(handled));
        application.register(Application.class, Prices.class);
        application.refresh();
        return application;
    }

    private Cache cacheWith(final String property, final String value) {
        final GenericApplicationContext plain = new GenericApplicationContext();
        plain.setEnvironment(new MockEnvironment().withProperty("spring.cache.quorate." + property, value));
        return new QuorateCacheManager(client, plain).getCache("prices");
    }

    @AfterEach
    void close() {
        context.close();
        client.close();
        cluster.close();
    }

    private void inTransaction(final boolean commits, final Runnable work) {
        transactions.executeWithoutResult(status -> {
            work.run();
            if (!commits) {
                status.setRollbackOnly();
            }
        });
    }

    private void with(final int propagation, final Consumer<TransactionStatus> work) {
        final TransactionTemplate inner = new TransactionTemplate(transactions.getTransactionManager());
        inner.setPropagationBehavior(propagation);
        inner.executeWithoutResult(work);
    }

    private String shared() {
        return other.get("k", String.class);
    }

    private static Mono<String> onLoop(final String value) {
        return Mono.just(value).publishOn(Schedulers.single());
    }

    private String call(final String method, final String value) {
        return switch (method) {
            case "get" -> prices.get(() -> value);
            case "sync" -> prices.sync(() -> value);
            case "put" -> prices.put(value);
            case "getFuture" -> prices.getFuture(onLoop(value).toFuture()).join();
            case "syncFuture" -> prices.syncFuture(onLoop(value).toFuture()).join();
            case "putFuture" -> prices.putFuture(onLoop(value).toFuture()).join();
            case "getMono" -> prices.getMono(onLoop(value)).block();
            case "putMono" -> prices.putMono(onLoop(value)).block();
            default -> throw new IllegalArgumentException(method);
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "sync", "put", "getFuture", "syncFuture", "putFuture", "getMono", "putMono"})
    void shouldShowAValueOnlyToItsTransactionWhenThatHasNotCommitted(final String method) {
        for (final boolean commits : List.of(false, true)) {
            inTransaction(commits, () -> {
                assertEquals("new", call(method, "new"));
                assertNull(shared());
                List.of("get", "sync", "getFuture", "syncFuture", "getMono")
                        .forEach(read -> assertEquals("new", call(read, "not cached"), read));
            });
            assertEquals(commits ? "new" : null, shared());
        }
    }

    @Test
    void shouldKeepTheOldValueForOthersWhenAPutWaits() {
        final Cache local = cacheWith("caches.prices.local-size", "1MB");
        local.put("k", "old");
        Poll.until("a copy is kept", () -> local.retrieve("k").isDone());
        inTransaction(true, () -> {
            local.put("k", "new");
            assertEquals("old", shared());
            assertEquals("new", local.get("k", String.class));
            assertEquals("new", local.get("k", () -> "loaded"));
        });
        assertEquals("new", shared());
    }

    @Test
    void shouldRemoveTheOldValueWhenAPutIsRolledBackButItsChangeIsNot() {
        other.put("k", "old");
        inTransaction(false, () -> prices.put("saved in another transaction"));
        assertNull(shared());
    }

    @Test
    void shouldStoreTheValueOfThePutWhenTheCallerChangesItBeforeTheCommit() {
        final List<String> value = new ArrayList<>(List.of("a"));
        inTransaction(true, () -> {
            cache.put("k", value);
            value.clear();
        });
        assertEquals(List.of("a"), other.get("k").get());
    }

    @ParameterizedTest
    @CsvSource({"false, get", "true, get", "false, sync", "true, sync", "false, getFuture", "true, syncFuture"})
    void shouldRemoveAtOnceAndAgainWhenOthersLoadBeforeTheCommit(final boolean clears, final String read) {
        other.put("k", "old");
        inTransaction(true, () -> {
            if (clears) {
                cache.clear();
            } else {
                cache.evict("k");
            }
            assertNull(shared());
            other.put("k", "old");
            assertEquals("own", call(read, "own"));
        });
        assertNull(shared());
    }

    @Test
    void shouldKeepTheOrderWhenATransactionWritesSeveralTimes() {
        inTransaction(true, () -> {
            cache.put("cleared", "v");
            cache.clear();
            cache.evict("k");
            cache.put("k", "refilled");
            cache.put("evicted", "v");
            cache.evict("evicted");
        });
        assertEquals("refilled", shared());
        assertNull(other.get("cleared"));
        assertNull(other.get("evicted"));
    }

    @ParameterizedTest
    @CsvSource({"false, get", "true, get", "false, sync", "true, sync"})
    void shouldDropALoadWhenSomebodyRemovesItsKeyBeforeTheCommit(final boolean clears, final String read) {
        for (final boolean readsAgain : List.of(false, true)) {
            inTransaction(true, () -> {
                call(read, "old");
                if (clears) {
                    other.clear();
                } else {
                    other.evict("k");
                }
                if (readsAgain) {
                    assertEquals("new", call(read, "new"));
                }
            });
            assertEquals(readsAgain ? "new" : null, shared());
        }
    }

    @Test
    void shouldKeepARivalsValueWhenItComesBeforeTheCommitOfALoad() {
        inTransaction(true, () -> {
            prices.get(() -> "loaded");
            other.put("k", "later");
        });
        assertEquals("later", shared());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeNoOlderValueWhenAPutFollowsAMissThatHadNone(final boolean hasSavepoint) {
        assertNull(cache.get("k"));
        other.put("k", "old");
        inTransaction(true, () -> {
            cache.put("k", "new");
            assertNull(cache.get("k"));
            if (hasSavepoint) {
                with(TransactionDefinition.PROPAGATION_NESTED, TransactionStatus::setRollbackOnly);
            }
        });
        assertNull(shared());
    }

    @Test
    void shouldEvictInsteadWhenATransactionHoldsTooMuch() {
        final byte[] large = new byte[1 << 19];
        other.put("k", large);
        inTransaction(true, () -> {
            IntStream.range(0, (int) (DeferredWrites.MAX_BYTES / large.length)).forEach(i -> cache.put(i, large));
            cache.put("k", large);
            assertNull(cache.get("k"));
        });
        assertNull(other.get("k"));
    }

    @Test
    void shouldNotShareALoadWhenItsTransactionMayHaveWritten() {
        inTransaction(
                false,
                () -> prices.sync(() -> {
                    assertEquals(
                            "committed",
                            CompletableFuture.supplyAsync(
                                            () -> prices.sync(() -> "committed"), task -> new Thread(task).start())
                                    .join());
                    return "uncommitted";
                }));
        assertEquals("committed", shared());
    }

    @Test
    void shouldShareALoadWhenItsTransactionIsReadOnly() {
        final CompletableFuture<String> waiter = new CompletableFuture<>();
        final Thread thread = new Thread(() -> waiter.complete(prices.sync(() -> "second load")));
        transactions.setReadOnly(true);
        inTransaction(true, () -> {
            prices.sync(() -> {
                thread.start();
                Poll.until("it waits for the load", () -> List.of(thread.getStackTrace()).stream()
                        .anyMatch(frame -> frame.getMethodName().equals("after")));
                return "first load";
            });
            assertEquals("first load", waiter.join());
            assertNull(shared());
        });
        assertEquals("first load", shared());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowTheTransactionWhenAFutureEndsAfterIt(final boolean commits) {
        final CompletableFuture<String> work = new CompletableFuture<>();
        other.put("k", "old");
        inTransaction(commits, () -> prices.putFuture(work).isDone());

        inTransaction(!commits, () -> work.complete("new"));

        assertEquals(commits ? "new" : null, shared());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStoreAtOnceButUndoWhenPutIfAbsentIsRolledBack(final boolean commits) {
        inTransaction(commits, () -> {
            assertNull(cache.putIfAbsent("k", "first"));
            assertEquals("first", other.putIfAbsent("k", "second").get());
            cache.put("own", "put");
            assertEquals("put", cache.putIfAbsent("own", "second").get());
        });
        assertEquals(commits ? "first" : null, shared());
    }

    @Test
    void shouldFollowTheInnerScopeWhenTransactionsNest() {
        inTransaction(true, () -> {
            cache.put("k", "outer");
            with(TransactionDefinition.PROPAGATION_REQUIRES_NEW, inner -> {
                assertNull(cache.get("k"));
                cache.put("new", "inner");
            });
            assertEquals("inner", other.get("new", String.class));
            with(TransactionDefinition.PROPAGATION_NOT_SUPPORTED, none -> {
                cache.put("none", "at once");
                assertEquals("at once", other.get("none", String.class));
            });
            assertEquals("outer", cache.get("k", String.class));
            with(TransactionDefinition.PROPAGATION_NESTED, nested -> {
                cache.put("k", "behind a savepoint");
                nested.setRollbackOnly();
            });
            assertNull(cache.get("k"));
        });
        assertNull(shared());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheLastPutWhenItComesFromACallbackOfTheCommit(final boolean hasPutBefore) {
        inTransaction(true, () -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    assertEquals(hasPutBefore ? "first" : null, shared());
                    prices.put("last");
                }
            });
            if (hasPutBefore) {
                prices.put("first");
            }
        });
        assertEquals("last", shared());
    }

    @ParameterizedTest
    @ValueSource(strings = {"getMono", "putMono", "putFlux"})
    void shouldKeepNoValueWhenAReactiveSavepointIsRolledBack(final String method) {
        final Mono<String> call =
                switch (method) {
                    case "getMono" -> prices.getMono(onLoop("new"));
                    case "putMono" -> prices.putMono(onLoop("new"));
                    default -> prices.putFlux(onLoop("new").flux()).last();
                };
        final Flux<String> nested = reactive(new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NESTED))
                .execute(status -> call.doOnSuccess(value -> status.setRollbackOnly()));
        inReactiveTransaction(true, nested.last(), () -> assertNull(shared()));
        assertNull(shared());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStoreALoadAfterTheCommitWhenAReactiveTransactionIsReadOnly(final boolean commits) {
        reactiveDefinition.setReadOnly(true);
        inReactiveTransaction(commits, prices.getMono(onLoop("new")), () -> assertNull(shared()));
        assertEquals(commits ? "new" : null, shared());
    }

    @Test
    void shouldFollowTheInnerScopeWhenReactiveTransactionsNest() {
        final Mono<String> inner = reactive(
                        new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW))
                .transactional(prices.evictMono(onLoop("inner")));
        final Mono<String> all = prices.evictMono(onLoop("before")).then(inner).then(prices.evictMono(onLoop("after")));
        inReactiveTransaction(true, all, () -> other.put("k", "old"));
        assertNull(shared());
    }

    /** Spring asks the callbacks for their order whenever somebody asks for the callbacks. */
    private record OfThread(int number, AtomicInteger visits) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            visits.incrementAndGet();
            return number;
        }
    }

    private record OfSubscriber(int number, AtomicInteger visits)
            implements org.springframework.transaction.reactive.TransactionSynchronization, Ordered {
        @Override
        public int getOrder() {
            visits.incrementAndGet();
            return number;
        }
    }

    @Test
    void shouldVisitNoCallbackWhenItHitsInATransaction() {
        final AtomicInteger visits = new AtomicInteger();
        other.put("k", "v");
        inTransaction(true, () -> {
            IntStream.range(0, 3)
                    .forEach(i -> TransactionSynchronizationManager.registerSynchronization(new OfThread(i, visits)));
            List.of("get", "sync", "getFuture", "getMono").forEach(read -> assertEquals("v", call(read, "loaded")));
            assertEquals(0, visits.get());
        });
        assertTrue(TransactionSynchronizationManager.getResourceMap().isEmpty());
    }

    @Test
    void shouldVisitNoCallbackWhenItHitsAgainInAReactiveTransaction() {
        final AtomicInteger visits = new AtomicInteger();
        other.put("k", "v");
        final Mono<?> events = TransactionContextManager.currentContext().doOnNext(shared -> IntStream.range(0, 3)
                .forEach(i -> shared.getSynchronizations().add(new OfSubscriber(i, visits))));
        inReactiveTransaction(
                true,
                prices.getMono(onLoop("loaded")).then(events).then(prices.getMono(onLoop("loaded"))),
                () -> assertEquals(0, visits.get()));
    }

    @Test
    void shouldFollowANewTransactionWhenTheFirstCallbackOfAnotherBeginsIt() {
        inTransaction(true, () -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public int getOrder() {
                    return HIGHEST_PRECEDENCE;
                }

                @Override
                public void afterCompletion(final int status) {
                    with(TransactionDefinition.PROPAGATION_REQUIRES_NEW, inner -> {
                        prices.put("rolled back");
                        inner.setRollbackOnly();
                    });
                }
            });
            prices.put("first");
        });
        assertNull(shared());
    }

    @Test
    void shouldEvictTwiceWhenTheTransactionIsReactive() {
        for (final Mono<String> call : List.of(prices.evictMono(onLoop("done")), prices.putMono(onLoop("new")))) {
            other.put("k", "old");
            inReactiveTransaction(false, call, () -> {
                assertNull(shared());
                other.put("k", "old");
            });
            assertNull(shared());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRemoveAgainWhenAReactiveMethodEvictsBeforeItRuns(final boolean clears) {
        final Mono<String> call = clears ? prices.clearBefore(onLoop("done")) : prices.evictBefore(onLoop("done"));
        inReactiveTransaction(true, call, () -> other.put("k", "old"));
        assertNull(shared());
    }

    @ParameterizedTest
    @CsvSource({"false, evict", "false, clear", "false, put", "true, evict", "true, clear"})
    void shouldDropAPutWhenSomebodyWritesItsKeyBeforeTheCommit(final boolean clearsFirst, final String rival) {
        for (final boolean readsAgain : List.of(false, true)) {
            inTransaction(true, () -> {
                if (clearsFirst) {
                    cache.clear();
                }
                prices.put("stale");
                switch (rival) {
                    case "evict" -> other.evict("k");
                    case "clear" -> other.clear();
                    default -> other.put("k", "later");
                }
                if (readsAgain) {
                    assertNull(cache.get("k"));
                }
            });
            assertNull(shared());
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldWaitOnlyOnceWhenTheClusterIsSilentAtTheCommit() {
        try (QuorateClient impatient = cluster.clientBuilder().connect()) {
            final Cache failing = new QuorateCacheManager(impatient, context).getCache("prices");

            // With a timeout for each put, this would outlast the test's own.
            inTransaction(true, () -> {
                IntStream.range(0, 500).forEach(key -> failing.put(key, "v"));
                cluster.nodes().forEach(node -> node.faults().requests(FaultPlan.NONE.withDrop(1)));
            });
            cluster.nodes().forEach(node -> node.faults().clear());

            assertEquals(500, handled.size());
        }
    }

    private static TransactionalOperator reactive(final TransactionDefinition definition) {
        return TransactionalOperator.create(new EmptyTransactions.Reactive(), definition);
    }

    private void inReactiveTransaction(final boolean commits, final Mono<?> call, final Runnable beforeEnd) {
        reactive(reactiveDefinition)
                .execute(status -> call.publishOn(Schedulers.boundedElastic()).doOnSuccess(result -> {
                    beforeEnd.run();
                    if (!commits) {
                        status.setRollbackOnly();
                    }
                }))
                .blockLast();
    }

    @Test
    @Tag("slow")
    void shouldTellTheHandlerAndSkipNothingWhenWritesFailAfterTheCommit() {
        try (QuorateClient impatient = cluster.clientBuilder().connect();
                QuorateClient elsewhere = QuorateClient.connect("quorate+embedded://?timeout=60s")) {
            final CacheManager failing = new QuorateCacheManager(impatient, context);
            final Cache healthy = new QuorateCacheManager(elsewhere, context).getCache("prices");
            other.put("put", "old");

            final String log = Warnings.of(() -> inTransaction(true, () -> {
                failing.getCache("all").clear();
                failing.getCache("prices").evict("k");
                failing.getCache("prices").put("put", "a secret");
                healthy.put("k", "new");
                other.put("k", "old");
                cluster.nodes().forEach(node -> node.faults().requests(FaultPlan.NONE.withDrop(1)));
            }));
            cluster.nodes().forEach(node -> node.faults().clear());

            assertEquals(List.of("clear", "evict k", "put put"), handled);
            assertTrue(log.contains("after its transaction") && !log.contains("a secret"), log);
            assertEquals("new", healthy.get("k", String.class));
            Poll.until("the entries are removed", () -> shared() == null && other.get("put") == null);
        }
    }

    @Test
    void shouldThrowAtThePutWhenTheValueCannotBeStored() {
        other.put("k", "old");
        inTransaction(true, () -> assertThrows(IllegalArgumentException.class, () -> cache.put("k", new Object())));
        assertNull(shared());
    }
}
