package io.quorate.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The properties in effect: Quorate's, or else those for Redis, or else the defaults. */
record CacheSettings(
        Duration ttl,
        Map<String, Duration> ttlByCache,
        boolean cachesNull,
        String prefix,
        boolean hasMetrics,
        List<String> names,
        List<String> allowedClasses) {
    static final String OWN = "spring.cache.quorate";

    private static final String REDIS = "spring.cache.redis.";
    private static final Duration DEFAULT_TTL = Duration.ofHours(1);
    private static final Duration LONGEST_TTL = Duration.ofDays(36_500);

    static CacheSettings of(final Environment environment) {
        final Binder binder = Binder.get(environment);
        final QuorateCacheProperties own = binder.bindOrCreate(OWN, QuorateCacheProperties.class);
        final Map<String, Duration> ttls = new HashMap<>();
        own.caches()
                .forEach((name, cache) -> ttls.put(name, checked(OWN + ".caches." + name + ".", cache.timeToLive())));
        final List<String> allowed = new ArrayList<>(own.allowedClasses());
        allowed.addAll(listAt(binder, "spring.session.quorate.allowed-classes"));
        final String prefix = Objects.requireNonNullElse(
                own.keyPrefix(), binder.bind(REDIS + "key-prefix", String.class).orElse(""));
        return new CacheSettings(
                own.timeToLive() == null ? ttlOfRedis(binder) : checked(OWN + ".", own.timeToLive()),
                ttls,
                isOn(own.cacheNullValues(), binder, "cache-null-values"),
                isOn(own.useKeyPrefix(), binder, "use-key-prefix") ? prefix : "",
                isOn(own.enableStatistics(), binder, "enable-statistics"),
                listAt(binder, "spring.cache.cache-names"),
                allowed);
    }

    Duration ttlOf(final String cache) {
        return ttlByCache.getOrDefault(cache, ttl);
    }

    private static boolean isOn(final @Nullable Boolean own, final Binder binder, final String name) {
        return own == null ? binder.bind(REDIS + name, Boolean.class).orElse(true) : own;
    }

    private static List<String> listAt(final Binder binder, final String name) {
        return binder.bind(name, Bindable.listOf(String.class)).orElse(List.of());
    }

    private static Duration ttlOfRedis(final Binder binder) {
        final Duration ttl = binder.bind(REDIS + "time-to-live", Duration.class).orElse(DEFAULT_TTL);
        if (ttl.isZero() || ttl.isNegative()) {
            LoggerFactory.getLogger(CacheSettings.class)
                    .warn(
                            "{}time-to-live={} means for ever, but entries expire after an hour, since nothing is evicted: set {}.time-to-live",
                            REDIS,
                            ttl,
                            OWN);
            return DEFAULT_TTL;
        }
        return checked(REDIS, ttl);
    }

    private static Duration checked(final String prefix, final Duration ttl) {
        if (ttl.compareTo(Duration.ofMillis(1)) < 0 || ttl.compareTo(LONGEST_TTL) > 0) {
            throw new IllegalArgumentException(prefix + "time-to-live=" + ttl
                    + " must be 1 ms to 100 years, since only expiry frees a cache's space: set a time such as 10m");
        }
        return ttl;
    }
}
