package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.spring.QuorateAutoConfiguration;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.mock.env.MockEnvironment;

class CacheConfigurationTest {
    @EnableCaching
    static class Caching {}

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    QuorateAutoConfiguration.class, QuorateCacheAutoConfiguration.class, CacheAutoConfiguration.class))
            .withUserConfiguration(Caching.class)
            .withPropertyValues("quorate.url=quorate+embedded://?timeout=60s");

    @Test
    void shouldTakeThePropertiesOfRedisWhenItsOwnAreNotSet() {
        final MockEnvironment environment = new MockEnvironment();
        assertEquals(Duration.ofHours(1), CacheSettings.of(environment).ttl());
        assertEquals(
                Duration.ofHours(1),
                CacheSettings.of(environment.withProperty("spring.cache.redis.time-to-live", "0"))
                        .ttl());
        final CacheSettings settings = CacheSettings.of(environment
                .withProperty("spring.cache.redis.time-to-live", "5000")
                .withProperty("spring.cache.redis.key-prefix", "shop:")
                .withProperty("spring.cache.redis.cache-null-values", "false")
                .withProperty("spring.cache.quorate.caches.topUsers.time-to-live", "2m"));
        assertEquals(Duration.ofSeconds(5), settings.ttlOf("any"));
        assertEquals(Duration.ofMinutes(2), settings.ttlOf("topUsers"));
        assertEquals("shop:", settings.prefix());
        assertFalse(settings.cachesNull());
        assertEquals(
                "own",
                CacheSettings.of(environment.withProperty("spring.cache.quorate.key-prefix", "own"))
                        .prefix());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time-to-live=0",
                "time-to-life=1m",
                "caches.a.time-to-live=-1s",
                "caches.a.ttl=1s",
                "allowed-classes=a=b"
            })
    void shouldNameThePropertyWhenItIsWrong(final String setting) {
        runner.withPropertyValues("spring.cache.quorate." + setting)
                .run(context ->
                        assertTrue(Stream.iterate(context.getStartupFailure(), Objects::nonNull, Throwable::getCause)
                                .anyMatch(cause -> cause.getMessage()
                                        .contains("spring.cache.quorate." + setting.split("=", -1)[0]))));
    }

    @Test
    void shouldStepBackWhenTheApplicationHasChosenAnotherCache() {
        runner.withPropertyValues("spring.cache.type=none")
                .run(context -> assertInstanceOf(NoOpCacheManager.class, context.getBean(CacheManager.class)));
        runner.withBean(ConcurrentMapCacheManager.class)
                .run(context -> assertInstanceOf(ConcurrentMapCacheManager.class, context.getBean(CacheManager.class)));
        runner.withPropertyValues("spring.cache.type=redis")
                .withClassLoader(new FilteredClassLoader("io.lettuce", "redis.clients"))
                .run(context -> assertInstanceOf(QuorateCacheManager.class, context.getBean(CacheManager.class)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "cache"})
    void shouldCountAHitWhenEitherListAllowsTheClass(final String kind) {
        runner.withPropertyValues("spring." + kind + ".quorate.allowed-classes=java.io.File")
                .run(context -> {
                    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
                    context.getBean(MeterBinder.class).bindTo(meters);
                    final Cache cache = context.getBean(CacheManager.class).getCache("later");
                    IntStream.range(0, 3).forEach(i -> cache.get("k", () -> new File("f")));

                    assertEquals(
                            2,
                            meters.get("cache.gets")
                                    .tags("result", "hit", "cache", "later", "cache.manager", "cacheManager")
                                    .functionCounter()
                                    .count());
                    assertEquals(
                            1,
                            meters.get("cache.gets")
                                    .tags("result", "miss")
                                    .functionCounter()
                                    .count());
                    assertEquals(1, meters.get("cache.puts").functionCounter().count());
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorateCacheSerializer", "springSessionConversionService"})
    void shouldUseTheApplicationsSerializerWhenThereIsSuchABean(final String name) {
        final GenericConversionService text = new GenericConversionService();
        text.addConverter(Object.class, byte[].class, value -> value.toString().getBytes(StandardCharsets.UTF_8));
        text.addConverter(byte[].class, Object.class, bytes -> new String(bytes, StandardCharsets.UTF_8));
        runner.withBean(name, GenericConversionService.class, () -> text).run(context -> {
            final Cache cache = context.getBean(CacheManager.class).getCache("c");
            cache.put("k", Optional.empty());
            assertEquals("Optional.empty", cache.get("k", String.class));
        });
    }
}
