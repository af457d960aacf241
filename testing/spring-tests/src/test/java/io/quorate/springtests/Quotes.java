package io.quorate.springtests;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Every annotation on every kind of result. The test supplies what a method does. */
@CacheConfig(cacheNames = "quotes")
class Quotes {

    enum Action {
        GET,
        PUT,
        EVICT,
        CLEAR
    }

    enum Style {
        PLAIN,
        FUTURE,
        MONO,
        FLUX;

        /** A plain method blocks. */
        CompletableFuture<String> call(
                final Quotes quotes,
                final Action action,
                final Object key,
                final Supplier<CompletableFuture<String>> query) {
            final Mono<String> mono = Mono.fromFuture(query);
            return switch (this) {
                case PLAIN ->
                    CompletableFuture.completedFuture(
                            switch (action) {
                                case GET -> quotes.getPlain(key, query);
                                case PUT -> quotes.putPlain(key, query);
                                case EVICT -> quotes.evictPlain(key, query);
                                case CLEAR -> quotes.clearPlain(key, query);
                            });
                case FUTURE ->
                    switch (action) {
                        case GET -> quotes.getFuture(key, query);
                        case PUT -> quotes.putFuture(key, query);
                        case EVICT -> quotes.evictFuture(key, query);
                        case CLEAR -> quotes.clearFuture(key, query);
                    };
                case MONO ->
                    (switch (action) {
                                case GET -> quotes.getMono(key, mono);
                                case PUT -> quotes.putMono(key, mono);
                                case EVICT -> quotes.evictMono(key, mono);
                                case CLEAR -> quotes.clearMono(key, mono);
                            })
                            .toFuture();
                case FLUX ->
                    (switch (action) {
                                case GET -> quotes.getFlux(key, mono.flux());
                                case PUT -> quotes.putFlux(key, mono.flux());
                                case EVICT -> quotes.evictFlux(key, mono.flux());
                                case CLEAR -> quotes.clearFlux(key, mono.flux());
                            })
                            .last()
                            .toFuture();
            };
        }
    }

    @Cacheable(key = "#key")
    public String getPlain(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get().join();
    }

    @CachePut(key = "#key")
    public String putPlain(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get().join();
    }

    @CacheEvict(key = "#key")
    public String evictPlain(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get().join();
    }

    @CacheEvict(allEntries = true)
    public String clearPlain(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get().join();
    }

    @Cacheable(key = "#key")
    public CompletableFuture<String> getFuture(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get();
    }

    @CachePut(key = "#key")
    public CompletableFuture<String> putFuture(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get();
    }

    @CacheEvict(key = "#key")
    public CompletableFuture<String> evictFuture(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get();
    }

    @CacheEvict(allEntries = true)
    public CompletableFuture<String> clearFuture(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get();
    }

    @Cacheable(key = "#key")
    public Mono<String> getMono(final Object key, final Mono<String> query) {
        return query;
    }

    @CachePut(key = "#key")
    public Mono<String> putMono(final Object key, final Mono<String> query) {
        return query;
    }

    @CacheEvict(key = "#key")
    public Mono<String> evictMono(final Object key, final Mono<String> query) {
        return query;
    }

    @CacheEvict(allEntries = true)
    public Mono<String> clearMono(final Object key, final Mono<String> query) {
        return query;
    }

    @Cacheable(key = "#key")
    public Flux<String> getFlux(final Object key, final Flux<String> query) {
        return query;
    }

    @CachePut(key = "#key")
    public Flux<String> putFlux(final Object key, final Flux<String> query) {
        return query;
    }

    @CacheEvict(key = "#key")
    public Flux<String> evictFlux(final Object key, final Flux<String> query) {
        return query;
    }

    @CacheEvict(allEntries = true)
    public Flux<String> clearFlux(final Object key, final Flux<String> query) {
        return query;
    }

    @Cacheable(key = "#key", sync = true)
    public CompletableFuture<String> getShared(final Object key, final Supplier<CompletableFuture<String>> query) {
        return query.get();
    }

    @Cacheable(key = "#key", unless = "true")
    public CompletableFuture<Object> getUncached(final Object key, final CompletableFuture<Object> query) {
        return query;
    }

    @CacheEvict(key = "#key", beforeInvocation = true)
    @CachePut(key = "#key")
    public CompletableFuture<String> evictThenPut(final Object key, final CompletableFuture<String> query) {
        return query;
    }

    @Cacheable(key = "#key", condition = "!#refresh")
    @CachePut(key = "#key", condition = "#refresh")
    public CompletableFuture<String> getOrRefresh(
            final Object key, final boolean refresh, final CompletableFuture<String> query) {
        return query;
    }

    @CachePut(key = "#key")
    @CacheEvict(key = "'list'")
    public Mono<String> putAndEvictList(final Object key, final Mono<String> query) {
        return query;
    }

    @CacheEvict(key = "#key", beforeInvocation = true)
    public Flux<String> evictBeforeFlux(final Object key, final Flux<String> query) {
        return query;
    }

    /** Quorate's manager steps back if the beans have another. */
    static AnnotationConfigApplicationContext start(final Object... beans) {
        final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        for (final Object bean : beans) {
            context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean);
        }
        context.register(CachedMethodsTest.Application.class, Quotes.class);
        context.refresh();
        return context;
    }
}
