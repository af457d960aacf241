package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.spring.QuorateAutoConfiguration;
import io.quorate.testkit.internal.Poll;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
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
        assertEquals(
                Duration.ofSeconds(5),
                settings.applyTo("any", settings.defaults()).ttlOf("k", "v"));
        assertEquals(
                Duration.ofMinutes(2),
                settings.applyTo("topUsers", settings.defaults()).ttlOf("k", "v"));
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
                "caches.a.local-size=1000",
                "caches.a.max-staleness=1s",
                "caches.a.refresh-ahead=true",
                "max-load-wait=0",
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
        runner.withBean(name, GenericConversionService.class, CacheConfigurationTest::asText)
                .run(context -> {
                    final Cache cache = context.getBean(CacheManager.class).getCache("c");
                    cache.put("k", Optional.empty());
                    assertEquals("Optional.empty", cache.get("k", String.class));
                });
    }

    private static GenericConversionService asText() {
        final GenericConversionService text = new GenericConversionService();
        text.addConverter(Object.class, byte[].class, value -> value.toString().getBytes(StandardCharsets.UTF_8));
        text.addConverter(byte[].class, Object.class, bytes -> new String(bytes, StandardCharsets.UTF_8));
        return text;
    }

    private void customized(final QuorateCacheManagerBuilderCustomizer customizer, final Consumer<CacheManager> test) {
        runner.withBean(QuorateCacheManagerBuilderCustomizer.class, () -> customizer)
                .run(context -> test.accept(context.getBean(CacheManager.class)));
    }

    @Test
    void shouldWarnAndKeepTheTypesWhenTheSerializerOfSessionsLosesThem() {
        assertTrue(Warnings.of(() -> runner.withBean(
                                "springSessionConversionService",
                                GenericConversionService.class,
                                CacheConfigurationTest::asText)
                        .run(context -> {
                            final Cache cache =
                                    context.getBean(CacheManager.class).getCache("c");
                            for (final Object value : List.of("text", 7L, new UUID(1, 2), List.of(7L), Map.of(1, 2L))) {
                                cache.put("k", value);
                                assertEquals(value, cache.get("k").get());
                            }
                        }))
                .contains("springSessionConversionService"));
    }

    record Email(String text) {
        @Override
        public boolean equals(final Object other) {
            return other instanceof Email that && lowerCase().equals(that.lowerCase());
        }

        @Override
        public int hashCode() {
            return lowerCase().hashCode();
        }

        String lowerCase() {
            return text.toLowerCase(Locale.ROOT);
        }
    }

    @Test
    void shouldWarnOrEvictByAnEqualKeyWhenARecordHasItsOwnEquals() {
        customized(
                builder -> builder.withCacheConfiguration(
                        "converted", builder.cacheDefaults().withKeyConverter(Email.class, Email::lowerCase)),
                manager -> {
                    final Cache cache = manager.getCache("converted");
                    assertEquals("", Warnings.of(() -> cache.put(new QuorateCacheTest.Pair(1, new Email("Ada")), "v")));
                    assertEquals("v", cache.get(new QuorateCacheTest.Pair(1, new Email("ADA")), String.class));
                    cache.evict(new QuorateCacheTest.Pair(1, new Email("ada")));
                    assertNull(cache.get(new QuorateCacheTest.Pair(1, new Email("Ada"))));
                    assertTrue(Warnings.of(() -> manager.getCache("other").get(new Email("Ada")))
                            .contains("withKeyConverter"));
                });
    }

    @Test
    void shouldGiveEachCacheItsSettingsWhenACustomizerNamesThem() {
        final AtomicReference<String> tenant = new AtomicReference<>("a");
        customized(
                builder -> builder.disableCreateOnMissingCache()
                        .withCacheConfiguration(
                                "bytes",
                                builder.cacheDefaults()
                                        .<Integer>serializeValuesWith(
                                                number -> new byte[] {number.byteValue()}, bytes -> (int) bytes[0]))
                        .withCacheConfiguration(
                                "timed", builder.cacheDefaults().entryTtl((key, value) -> (Duration) value))
                        .withCacheConfiguration(
                                "tenants", builder.cacheDefaults().computePrefixWith(name -> tenant.get())),
                manager -> {
                    assertNull(manager.getCache("unknown"));
                    manager.getCache("bytes").put("k", 257);
                    assertEquals(1, manager.getCache("bytes").get("k", Integer.class));

                    final Cache timed = manager.getCache("timed");
                    timed.put("fixed", Duration.ZERO);
                    timed.put("brief", Duration.ofNanos(1));
                    Poll.until("it has expired", () -> timed.get("brief") == null);
                    assertNotNull(timed.get("fixed"));

                    final Cache tenants = manager.getCache("tenants");
                    tenants.put("k", "of a");
                    tenant.set("b");
                    assertNull(tenants.get("k"));
                    tenants.clear();
                    tenant.set("a");
                    assertEquals("of a", tenants.get("k", String.class));
                });
    }

    @Test
    void shouldNameTheArtifactWhenLocalHitsLackIt() {
        runner.withPropertyValues("spring.cache.quorate.caches.a.local-size=1MB")
                .withClassLoader(new FilteredClassLoader("io.quorate.near"))
                .run(context ->
                        assertTrue(context.getStartupFailure().getMessage().contains("io.quorate:quorate-near-cache")));
    }
}
