package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cache.QuorateCacheAutoConfiguration;
import io.quorate.cache.QuorateCacheConfiguration;
import io.quorate.cache.QuorateCacheManager;
import io.quorate.cache.QuorateCacheManagerBuilder;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** When, and on which thread, annotated methods write to their cache. */
class CachedMethodsTest {
    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private Prices prices;
    private Cache cache;

    @EnableCaching
    @ImportAutoConfiguration(QuorateCacheAutoConfiguration.class)
    static class Application {}

    static class Prices {
        @CachePut(cacheNames = "prices", key = "'k'")
        public String put(final String value) {
            return value;
        }

        @CacheEvict(cacheNames = "prices", key = "'k'")
        public CompletableFuture<?> evictAfter(final CompletableFuture<?> work) {
            return work;
        }

        @CachePut(cacheNames = "prices", key = "'put'")
        public CompletableFuture<String> putAfter(final CompletableFuture<String> work) {
            return work;
        }

        @CacheEvict(cacheNames = "prices", key = "'k'")
        public Mono<Void> evictMono(final Mono<Void> work) {
            return work;
        }

        @CachePut(cacheNames = "prices", key = "'mono'")
        public Mono<String> putMono(final Mono<String> work) {
            return work;
        }

        @CacheEvict(cacheNames = "prices", key = "'k'")
        public Flux<String> evictFlux(final Flux<String> work) {
            return work;
        }

        @CachePut(cacheNames = "prices", key = "'flux'")
        public Flux<String> putFlux(final Flux<String> work) {
            return work;
        }
    }

    @BeforeEach
    void start() {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of(
                                "spring.cache.quorate.key-prefix",
                                "shop:",
                                "spring.cache.quorate.caches.prices.local-size",
                                "1MB",
                                "spring.cache.quorate.caches.prices.max-staleness",
                                "1h")));
        context.getBeanFactory().registerSingleton("client", client);
        context.register(Application.class, Prices.class);
        context.refresh();
        prices = context.getBean(Prices.class);
        cache = context.getBean(CacheManager.class).getCache("prices");
        prices.put("old");
    }

    @AfterEach
    void stop() {
        context.close();
        client.close();
        cluster.close();
    }

    @Test
    void shouldNeedNoNodeWhenAHitIsLocal() {
        Poll.until("a copy is kept", () -> cache.retrieve("k").isDone());
        cluster.nodes().forEach(EmbeddedNode::pause);
        assertEquals("old", cache.get("k", String.class));
        assertEquals("old", cache.get("k", () -> "loaded"));
        assertEquals(
                "old",
                cache.retrieve("k", () -> CompletableFuture.completedFuture("loaded"))
                        .getNow(null));
        cluster.nodes().forEach(EmbeddedNode::resume);
    }

    @Test
    void shouldWriteWhenAMethodReturnsAFutureOfTheClient() {
        cluster.nodes().forEach(EmbeddedNode::pause);
        final CompletableFuture<?> both = CompletableFuture.allOf(
                prices.evictAfter(client.async().put("a", "b")),
                prices.evictMono(Mono.fromFuture(client.async().put("a", "c")).then())
                        .toFuture(),
                prices.putAfter(client.async().get("a").thenApply(result -> "new")));
        cluster.nodes().forEach(EmbeddedNode::resume);
        both.join();
        assertNull(cache.get("k"));
        assertEquals("new", cache.get("put", String.class));
    }

    @Test
    void shouldKeepTheEventLoopFreeWhenWritesWaitForTheNodes() {
        cluster.nodes().forEach(EmbeddedNode::pause);
        final Mono<String> onLoop = Mono.just("new").publishOn(Schedulers.single());
        final List<CompletableFuture<?>> calls = List.of(
                prices.evictMono(onLoop.then()).toFuture(),
                prices.putMono(onLoop).toFuture(),
                prices.evictFlux(onLoop.flux()).collectList().toFuture(),
                prices.putFlux(onLoop.flux()).collectList().toFuture());
        assertEquals("new", onLoop.block(Duration.ofSeconds(30)));
        assertTrue(calls.stream().noneMatch(CompletableFuture::isDone));
        cluster.nodes().forEach(EmbeddedNode::resume);
        calls.forEach(CompletableFuture::join);
        assertNull(cache.get("k"));
        assertEquals("new", cache.get("mono", String.class));
        assertEquals(List.of("new"), cache.get("flux").get());
    }

    @Test
    void shouldStayOnItsThreadWhenThatMayBlock() {
        final CompletableFuture<String> work = new CompletableFuture<>();
        final CompletableFuture<Thread> ended = prices.evictAfter(work).thenApply(value -> Thread.currentThread());
        work.complete("done");
        assertSame(Thread.currentThread(), ended.getNow(null));
        assertNull(cache.get("k"));
    }

    @Test
    void shouldKeepThePrefixOfThePropertiesWhenTheCodeSetsNone() {
        final QuorateCacheConfiguration plain = QuorateCacheConfiguration.defaultCacheConfig();
        final QuorateCacheManagerBuilder builder =
                QuorateCacheManager.builder(client, context).cacheDefaults(plain);
        context.getBean(CacheManager.class).getCache("other").put("k", "v");
        assertEquals("old", builder.build().getCache("prices").get("k", String.class));
        assertEquals("v", builder.build().getCache("other").get("k", String.class));
        assertNull(builder.cacheDefaults(plain.disableKeyPrefix())
                .build()
                .getCache("other")
                .get("k"));
    }
}
