package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.springtests.Quotes.Action;
import io.quorate.springtests.Quotes.Style;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedNode;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.reactivestreams.Subscription;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/** Annotated methods whose results end on an event loop. */
class AsyncWritesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(TIMEOUT).connect();
    private final ConfigurableApplicationContext context = Quotes.start(client);
    private final Quotes quotes = context.getBean(Quotes.class);
    private final Cache own = context.getBean(CacheManager.class).getCache("quotes");
    private final Cache other = Caches.remote(client, "quotes");

    @AfterEach
    void stop() {
        context.close();
        client.close();
        cluster.close();
    }

    private static void answerOnEventLoop(final CompletableFuture<String> query, final String value) {
        Mono.fromRunnable(() -> query.complete(value))
                .subscribeOn(Schedulers.single())
                .block(TIMEOUT);
    }

    private CompletableFuture<String> write(final Style style, final Action action) {
        final CompletableFuture<String> query = new CompletableFuture<>();
        final CompletableFuture<String> result = style.call(quotes, action, "k", () -> query);
        answerOnEventLoop(query, "new");
        return result;
    }

    private CompletableFuture<String> miss(final Style style, final CompletableFuture<String> query) {
        final CompletableFuture<String> result = style.call(quotes, Action.GET, "k", () -> query);
        Poll.until("it loads", () -> query.getNumberOfDependents() > 0);
        return result;
    }

    @ParameterizedTest
    @EnumSource(names = {"FUTURE", "MONO", "FLUX"})
    void shouldEvictWhenTheCallerCancelsBeforeTheAcknowledgement(final Style style) {
        own.put("k", "old");
        cluster.nodes().forEach(EmbeddedNode::pause);
        final CompletableFuture<String> put = write(style, Action.PUT);
        assertTrue(write(style, Action.EVICT).cancel(true));
        assertFalse(put.isDone());
        cluster.nodes().forEach(EmbeddedNode::resume);

        put.join();
        Poll.until("it is evicted", () -> other.get("k") == null);
    }

    @ParameterizedTest
    @EnumSource(names = {"FUTURE", "MONO", "FLUX"})
    void shouldCacheOnlyTheLaterLoadWhenAClearComesBetweenTwoMisses(final Style style) {
        final CompletableFuture<String> older = new CompletableFuture<>();
        final CompletableFuture<String> newer = new CompletableFuture<>();
        final CompletableFuture<String> first = miss(style, older);
        other.clear();
        final CompletableFuture<String> second = miss(style, newer);

        answerOnEventLoop(newer, "new");
        assertEquals("new", second.join());
        assertNotNull(other.get("k"));

        answerOnEventLoop(older, "old");
        assertEquals("old", first.join());
        assertEquals(style == Style.FLUX ? List.of("new") : "new", other.get("k", Object.class));
    }

    @ParameterizedTest
    @EnumSource(names = {"FUTURE", "MONO"})
    void shouldLetTheErrorHandlerDecideWhenAWriteFails(final Style style) {
        final List<Action> writes = List.of(Action.PUT, Action.EVICT, Action.CLEAR);
        client.close();

        for (final Action action : writes) {
            assertInstanceOf(
                    QuorateException.class,
                    assertThrows(CompletionException.class, write(style, action)::join)
                            .getCause());
        }
        context.getBean(CacheInterceptor.class).setErrorHandler(new LoggingCacheErrorHandler());
        writes.forEach(action -> assertEquals("new", write(style, action).join()));
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT", "EVICT"})
    void shouldLeaveNoLateResultWhenItsCallerHasTimedOutAndWrittenSince(final Action later) {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        Style.FUTURE
                .call(quotes, Action.PUT, "k", () -> slow)
                .completeOnTimeout("fallback", 0, TimeUnit.SECONDS)
                .join();
        write(Style.FUTURE, later).join();

        slow.complete("old");

        assertEquals(later == Action.PUT ? "new" : null, other.get("k", String.class));
    }

    @Test
    void shouldSkipALatePutWhenTheMethodHasOtherAnnotationsToo() {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        assertTrue(quotes.evictThenPut("a", slow).cancel(true));
        assertTrue(quotes.getOrRefresh("b", true, slow).cancel(true));
        own.put("a", "new");
        own.put("b", "new");

        slow.complete("old");

        assertEquals("new", other.get("a", String.class));
        assertEquals("new", other.get("b", String.class));
    }

    @ParameterizedTest
    @CsvSource({"old, true", "old, false", ", true", ", false"})
    void shouldEvictButNotPutWhenAMonoEmitsAfterItsCancellation(final String value, final boolean isOnEventLoop) {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        quotes.putAndEvictList("k", ignoringCancellation(slow)).subscribe().dispose();
        own.put("k", "new");
        own.put("list", "old");

        if (isOnEventLoop) {
            answerOnEventLoop(slow, value);
        } else {
            slow.complete(value);
        }

        Poll.until("it is evicted", () -> other.get("list") == null);
        assertEquals("new", other.get("k", String.class));
    }

    @Test
    void shouldPutWhenAMonoIsSubscribedAgainAfterACancellation() {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        final Mono<String> save = quotes.putMono("k", ignoringCancellation(slow));
        save.subscribe().dispose();
        final CompletableFuture<String> retry = save.toFuture();

        slow.complete("new");

        assertEquals("new", retry.join());
        assertEquals("new", other.get("k", String.class));
    }

    @Test
    void shouldPassALateValueOnlyToEvictsWhenAMonoIsCancelled() {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        final Mono<String> save = quotes.putMono("k", ignoringCancellation(slow));
        for (final Mono<String> result : List.of(save, quotes.evictMono("list", save))) {
            result.doOnSuccess(value -> own.put("k", value)).subscribe().dispose();
        }
        own.put("k", "new");
        own.put("list", "old");

        slow.complete("old");

        assertEquals("new", other.get("k", String.class));
        assertNull(other.get("list"));
    }

    @Test
    void shouldEvictWhenACallableEndsEmptyAfterItsCancellation() {
        final CompletableFuture<Subscription> subscription = new CompletableFuture<>();
        final Mono<String> delete = Mono.fromCallable(() -> {
            subscription.getNow(null).cancel();
            return null;
        });
        own.put("k", "old");

        quotes.evictMono("k", delete).doOnSubscribe(subscription::complete).subscribe();

        assertNull(other.get("k"));
    }

    @Test
    void shouldTimeOutWhenAMonoBlocksItsSubscriber() {
        final CompletableFuture<String> deadline = new CompletableFuture<>();
        final Mono<String> slow = Mono.just("late").hide().doOnNext(deadline::complete);

        assertEquals(
                "fallback",
                quotes.putMono("k", slow)
                        .timeout(Mono.fromFuture(deadline), Mono.just("fallback"))
                        .block(TIMEOUT));
        assertNull(other.get("k"));
    }

    @Test
    void shouldEvictWhenAFluxEndsOnAWorkerThatItsCancellationHasInterrupted() {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        own.put("k", "old");
        own.put("list", "old");
        final Flux<String> rows = ignoringCancellation(slow).flux().doOnCancel(Thread.currentThread()::interrupt);
        quotes.evictFlux("list", quotes.evictFlux("k", rows)).subscribe().dispose();
        // Spring 7.1 stays subscribed, so there the source is not cancelled.
        final boolean wasInterrupted = Thread.currentThread().isInterrupted();

        slow.complete(null);

        assertEquals(wasInterrupted, Thread.interrupted());
        assertNull(other.get("k"));
        assertNull(other.get("list"));
    }

    @Test
    void shouldBoundTheDemandWhenSpringAsksForAllRows() {
        final AtomicLong largestDemand = new AtomicLong();
        final Flux<String> rows =
                Flux.just("row").hide().doOnRequest(count -> largestDemand.accumulateAndGet(count, Math::max));

        assertEquals("row", quotes.evictBeforeFlux("k", rows).blockLast(TIMEOUT));
        assertEquals(256, largestDemand.get());
    }

    @Test
    void shouldConsumeOnlyTheRowsThatItDeliversWhenAFluxEvicts() {
        final AtomicLong consumed = new AtomicLong();
        final Flux<String> rows = Flux.range(0, 1_000)
                .map(row -> "row " + consumed.incrementAndGet())
                .subscribeOn(Schedulers.single());

        final Long delivered = quotes.evictFlux("k", rows).count().block(TIMEOUT);

        assertEquals(delivered, consumed.get());
    }

    @Test
    void shouldDeliverNoMoreRowsButCacheAllWhenTheCallerCancels() {
        final AtomicLong delivered = new AtomicLong();
        final CompletableFuture<Boolean> allOnTheirWay = new CompletableFuture<>();
        final Flux<String> rows = Flux.range(0, 100)
                .map(String::valueOf)
                .doOnComplete(() -> allOnTheirWay.complete(true))
                .subscribeOn(Schedulers.single());

        quotes.putFlux("k", rows)
                .doOnNext(row -> {
                    allOnTheirWay.join();
                    delivered.incrementAndGet();
                })
                .blockFirst(TIMEOUT);

        Poll.until("it is cached", () -> other.get("k") != null);
        assertEquals(100, other.get("k", List.class).size());
        assertEquals(1, delivered.get());
    }

    @Test
    void shouldStayOnTheEventLoopWhenAMonoFails() {
        final Mono<String> failing =
                Mono.<String>error(new IllegalStateException()).hide().subscribeOn(Schedulers.single());

        assertEquals(
                true,
                quotes.putMono("k", failing)
                        .materialize()
                        .map(error -> Schedulers.isInNonBlockingThread())
                        .block(TIMEOUT));
    }

    @Test
    void shouldCancelAtOnceWhenTheResultOfAnotherSubscriberIsOnItsWay() {
        final List<CompletableFuture<String>> queries = List.of(new CompletableFuture<>(), new CompletableFuture<>());
        final Mono<String> save = quotes.putMono("k", Mono.fromFuture(queries.iterator()::next));
        final CompletableFuture<String> first = save.toFuture();
        cluster.nodes().forEach(EmbeddedNode::pause);
        answerOnEventLoop(queries.get(0), "first");

        save.subscribe().dispose();

        final boolean isCancelled = queries.get(1).isCancelled();
        cluster.nodes().forEach(EmbeddedNode::resume);
        assertTrue(isCancelled);
        assertEquals("first", first.join());
    }

    @ParameterizedTest
    @EnumSource(names = {"FUTURE", "MONO", "FLUX"})
    void shouldPutWhenTheCallerCancelsAfterTheResult(final Style style) {
        cluster.nodes().forEach(EmbeddedNode::pause);
        assertTrue(write(style, Action.PUT).cancel(true));
        cluster.nodes().forEach(EmbeddedNode::resume);

        Poll.until("it is cached", () -> other.get("k") != null);
    }

    /** Like a {@code map} that is in a blocking call. */
    private static Mono<String> ignoringCancellation(final CompletableFuture<String> query) {
        return Mono.fromDirect(subscriber -> {
            subscriber.onSubscribe(Operators.emptySubscription());
            final var unused = query.thenAccept(value -> {
                if (value != null) {
                    subscriber.onNext(value);
                }
                subscriber.onComplete();
            });
        });
    }

    @Test
    void shouldNotLoadWhenTheCallerCancelsDuringTheLookup() {
        final AtomicLong loads = new AtomicLong();
        cluster.nodes().forEach(EmbeddedNode::pause);
        assertTrue(quotes.getFuture("k", () -> CompletableFuture.completedFuture("load " + loads.incrementAndGet()))
                .cancel(true));
        cluster.nodes().forEach(EmbeddedNode::resume);

        // Nothing tells of a load that is skipped, so later ones give it time.
        for (int key = 0; key < 20; key++) {
            quotes.getFuture(key, () -> CompletableFuture.completedFuture("later"))
                    .join();
        }

        assertEquals(0, loads.get());
    }

    @Test
    void shouldNotLoadWhenTheLookupFailsAfterACancellation() {
        final AtomicLong loads = new AtomicLong();
        final Supplier<CompletableFuture<String>> query =
                () -> CompletableFuture.completedFuture("load " + loads.incrementAndGet());
        context.getBean(CacheInterceptor.class).setErrorHandler(new LoggingCacheErrorHandler());
        cluster.nodes().forEach(EmbeddedNode::pause);
        assertTrue(quotes.getFuture("a", query).cancel(true));
        assertTrue(quotes.getShared("b", query).cancel(true));
        final CompletableFuture<String> patient = quotes.getShared("c", query);

        client.close(Duration.ZERO);

        patient.join();
        assertEquals(1, loads.get());
    }

    @Test
    void shouldReleaseTheResultWhenAMissGetsNoPut() {
        cluster.nodes().forEach(EmbeddedNode::pause);
        final CompletableFuture<WeakReference<Object>> result = quotes.getUncached(
                        "k", CompletableFuture.completedFuture(new Object()))
                .thenApply(WeakReference::new);
        cluster.nodes().forEach(EmbeddedNode::resume);

        Poll.until("it is collected", () -> {
            System.gc();
            return result.join().get() == null;
        });
    }

    @Test
    void shouldEvictWhenTheCallerCancelsBeforeTheResult() {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        own.put("k", "old");
        assertTrue(Style.FUTURE.call(quotes, Action.EVICT, "k", () -> slow).cancel(true));

        slow.complete("new");

        assertNull(other.get("k"));
    }

    @Test
    void shouldCacheASlowLoadWhenItsCallerHasTimedOut() {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        miss(Style.FUTURE, slow)
                .completeOnTimeout("fallback", 0, TimeUnit.SECONDS)
                .join();

        answerOnEventLoop(slow, "loaded");

        Poll.until("it is cached", () -> "loaded".equals(other.get("k", String.class)));
    }

    @Test
    void shouldAskForManyRowsAndKeepTheContextWhenAFluxIsCached() {
        final AtomicLong largestDemand = new AtomicLong();
        final Flux<String> rows = Flux.range(0, 1_000)
                .publishOn(Schedulers.single())
                .map(String::valueOf)
                .hide()
                .doOnRequest(count -> largestDemand.accumulateAndGet(count, Math::max));

        assertEquals(1_000, quotes.getFlux("k", rows).count().block(TIMEOUT));
        assertEquals(256, largestDemand.get());
        assertEquals(1_000, other.get("k", List.class).size());
        assertEquals(
                "ada",
                quotes.getMono("user", Mono.deferContextual(view -> Mono.just(view.<String>get("user"))))
                        .contextWrite(Context.of("user", "ada"))
                        .block(TIMEOUT));
    }

    @Test
    void shouldEvictWhenTheCallerCancelsDuringTheWriteOfAnInnerMethod() {
        final CompletableFuture<String> query = new CompletableFuture<>();
        own.put("list", "old");
        cluster.nodes().forEach(EmbeddedNode::pause);
        final CompletableFuture<String> result = quotes.evictMono("list", quotes.putMono("k", Mono.fromFuture(query)))
                .toFuture();
        answerOnEventLoop(query, "new");

        assertTrue(result.cancel(true));
        cluster.nodes().forEach(EmbeddedNode::resume);

        Poll.until("it is evicted", () -> other.get("list") == null);
    }

    @Test
    void shouldLeaveNoOlderValueWhenAnnotatedMethodsAreNested() {
        for (int round = 0; round < 100; round++) {
            final int key = round;
            Flux.just("1", "2", "3")
                    .flatMap(value -> quotes.putMono(
                            key, quotes.evictMono("list", Mono.just(value).publishOn(Schedulers.single()))))
                    .blockLast(TIMEOUT);

            assertEquals("3", other.get(key, () -> "3"));
        }
    }
}
