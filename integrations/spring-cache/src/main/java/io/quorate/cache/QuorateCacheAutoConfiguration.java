package io.quorate.cache;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.QuorateClient;
import io.quorate.spring.QuorateAutoConfiguration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Keeps the caches of an application with {@code @EnableCaching} in the cluster, unless it has chosen another manager. */
@AutoConfiguration(
        after = QuorateAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration",
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration"
        })
@ConditionalOnBean(CacheAspectSupport.class)
@EnableConfigurationProperties(QuorateCacheProperties.class)
public class QuorateCacheAutoConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(QuorateCacheAutoConfiguration.class);
    private static final String REDIS_MANAGER = "org.springframework.data.redis.cache.RedisCacheManager";
    private static final List<String> CUSTOMIZERS = List.of(
            "org.springframework.data.redis.cache.RedisCacheConfiguration",
            "org.springframework.boot.autoconfigure.cache.RedisCacheManagerBuilderCustomizer",
            "org.springframework.boot.autoconfigure.cache.CacheManagerCustomizer",
            "org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer",
            "org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer");

    QuorateCacheAutoConfiguration() {}

    @Bean
    @Conditional(NoOtherType.class)
    @ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
    QuorateCacheManager cacheManager(
            final QuorateClient client,
            final ConfigurableApplicationContext context,
            final ObjectProvider<QuorateCacheConfiguration> defaults,
            final ObjectProvider<QuorateCacheManagerBuilderCustomizer> customizers) {
        final QuorateCacheManagerBuilder builder = QuorateCacheManager.builder(client, context);
        defaults.ifAvailable(builder::cacheDefaults);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder.build();
    }

    @Bean
    static AsyncResults quorateCacheAsyncResults(final ObjectProvider<QuorateCacheManager> managers) {
        return new AsyncResults(managers);
    }

    @Bean
    SmartInitializingSingleton quorateCacheWarnings(final ApplicationContext context) {
        return () -> {
            if (!namesOf(context, QuorateCacheManager.class.getName()).isEmpty()) {
                CUSTOMIZERS.forEach(type -> namesOf(context, type)
                        .forEach(name -> LOG.warn(
                                "the bean {} has no effect on Quorate's caches: move its settings, such as TTLs, prefixes and serializers,"
                                        + " to a QuorateCacheManagerBuilderCustomizer or to {}.*",
                                name,
                                CacheSettings.OWN)));
            } else if (!namesOf(context, REDIS_MANAGER).isEmpty()) {
                LOG.warn(
                        "caches stay in Redis: to move them, remove spring.cache.type and the application's RedisCacheManager");
            }
        };
    }

    private static List<String> namesOf(final ApplicationContext context, final String type) {
        final ClassLoader loader = context.getClassLoader();
        return ClassUtils.isPresent(type, loader)
                ? List.of(context.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false))
                : List.of();
    }

    /** The type {@code redis} is a leftover once no driver for Redis is there. */
    static final class NoOtherType implements Condition {
        private static boolean hasRedis(final @Nullable ClassLoader loader) {
            return ClassUtils.isPresent(REDIS_MANAGER, loader)
                    && Stream.of("io.lettuce.core.RedisClient", "redis.clients.jedis.Jedis", "org.redisson.Redisson")
                            .anyMatch(name -> ClassUtils.isPresent(name, loader));
        }

        @Override
        public boolean matches(final ConditionContext context, final AnnotatedTypeMetadata metadata) {
            final String type = context.getEnvironment().getProperty("spring.cache.type", "");
            return type.isBlank()
                    || type.equalsIgnoreCase("quorate")
                    || (type.equalsIgnoreCase("redis") && !hasRedis(context.getClassLoader()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class Metrics {
        @Bean
        MeterBinder quorateCacheMetrics(final Map<String, QuorateCacheManager> managers) {
            return registry -> managers.forEach(
                    (name, manager) -> manager.observe(cache -> new CacheMeters(cache, name).bindTo(registry)));
        }
    }
}
