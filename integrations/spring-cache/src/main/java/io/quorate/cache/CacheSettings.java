package io.quorate.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/**
 * The properties in effect: Quorate's, or else those for Redis, or else the defaults.
 *
 * @param prefix null if none is set. An empty one is set, and shares the caches on purpose
 * @param application the owner of the entries of caches without a prefix; empty if the application has no name
 */
record CacheSettings(
        Duration ttl,
        Map<String, QuorateCacheProperties.OneCache> caches,
        Duration maxLoadWait,
        boolean isTransactionAware,
        boolean cachesNull,
        @Nullable String prefix,
        String application,
        boolean hasMetrics,
        List<String> names,
        List<String> allowedClasses) {
    static final String OWN = "spring.cache.quorate";

    private static final String REDIS = "spring.cache.redis.";

    static CacheSettings of(final Environment environment) {
        final Binder binder = Binder.get(environment);
        final QuorateCacheProperties own = binder.bindOrCreate(OWN, QuorateCacheProperties.class);

        final List<String> allowed = new ArrayList<>(own.allowedClasses());
        allowed.addAll(listAt(binder, "spring.session.quorate.allowed-classes"));
        final String prefix = own.keyPrefix() == null ? prefixOfRedis(binder) : own.keyPrefix();
        return new CacheSettings(
                own.timeToLive() == null ? ttlOfRedis(binder) : checked(OWN + ".", own.timeToLive()),
                own.caches(),
                CacheLimits.loadWait(
                        OWN + ".max-load-wait",
                        Objects.requireNonNullElse(own.maxLoadWait(), CacheLimits.DEFAULT_LOAD_WAIT)),
                !Boolean.FALSE.equals(own.transactionAware()),
                isOn(own.cacheNullValues(), binder, "cache-null-values"),
                // A placeholder that has lost its variable is the same text in every application.
                isOn(own.useKeyPrefix(), binder, "use-key-prefix") && prefix != null && !prefix.contains("${")
                        ? prefix
                        : null,
                ownerIn(binder),
                isOn(own.enableStatistics(), binder, "enable-statistics"),
                listAt(binder, "spring.cache.cache-names"),
                allowed);
    }

    QuorateCacheConfiguration defaults() {
        final QuorateCacheConfiguration all = QuorateCacheConfiguration.defaultCacheConfig()
                .entryTtl(ttl)
                .orPrefix(prefix)
                .maxLoadWait(maxLoadWait);
        return cachesNull ? all : all.disableCachingNullValues();
    }

    /** The properties of a single cache outrank the code, so that an operator can change them. */
    QuorateCacheConfiguration applyTo(final String cache, final QuorateCacheConfiguration ofCode) {
        final QuorateCacheConfiguration base = ofCode.orPrefix(prefix);
        final QuorateCacheProperties.OneCache own = caches.get(cache);
        if (own == null) {
            return base;
        }
        final String path = OWN + ".caches." + cache + ".";
        return withLocalHits(
                path, own, own.timeToLive() == null ? base : base.entryTtl(checked(path, own.timeToLive())));
    }

    private static QuorateCacheConfiguration withLocalHits(
            final String path, final QuorateCacheProperties.OneCache own, final QuorateCacheConfiguration base) {
        final boolean needsLocalHits = own.maxStaleness() != null || Boolean.TRUE.equals(own.refreshAhead());
        if (needsLocalHits && own.localSize() == null && base.local() == null) {
            final String setting =
                    own.maxStaleness() == null ? "refresh-ahead=true" : "max-staleness=" + own.maxStaleness();
            throw new IllegalArgumentException(path + setting + " applies only to local hits: set " + path
                    + "local-size to a size such as 32MB, or to 0 for none");
        }
        final LocalLimits ofCode = Objects.requireNonNullElse(
                base.local(), new LocalLimits(DataSize.ofBytes(0), CacheLimits.DEFAULT_STALENESS, false));
        final DataSize size = Objects.requireNonNullElse(own.localSize(), ofCode.size());
        final Duration staleness = CacheLimits.staleness(
                path + "max-staleness", Objects.requireNonNullElse(own.maxStaleness(), ofCode.maxStaleness()));
        if (size.toBytes() == 0) {
            return base.disableLocalHits();
        }
        final QuorateCacheConfiguration local =
                base.enableLocalHits(CacheLimits.localSize(path + "local-size", size), staleness);
        return Objects.requireNonNullElse(own.refreshAhead(), ofCode.refreshesAhead()) ? local.refreshAhead() : local;
    }

    /** Applications that keep their sessions apart are not the same. Those that share them may still cache different things under one name. */
    private static String ownerIn(final Binder binder) {
        return Stream.of(
                        "spring.application.name",
                        "spring.session.data.redis.namespace",
                        "spring.session.redis.namespace")
                .map(setting -> binder.bind(setting, String.class).orElse(""))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static boolean isOn(final @Nullable Boolean own, final Binder binder, final String name) {
        return own == null ? binder.bind(REDIS + name, Boolean.class).orElse(true) : own;
    }

    private static List<String> listAt(final Binder binder, final String name) {
        return binder.bind(name, Bindable.listOf(String.class)).orElse(List.of());
    }

    private static @Nullable String prefixOfRedis(final Binder binder) {
        final String prefix = binder.bind(REDIS + "key-prefix", String.class).orElse("");
        return prefix.isEmpty() ? null : prefix;
    }

    private static Duration ttlOfRedis(final Binder binder) {
        final Duration ttl = binder.bind(REDIS + "time-to-live", Duration.class).orElse(CacheLimits.DEFAULT_TTL);
        if (ttl.isZero() || ttl.isNegative()) {
            LoggerFactory.getLogger(CacheSettings.class)
                    .warn(
                            "{}time-to-live={} means for ever, but entries expire after an hour, since nothing is evicted: set {}.time-to-live",
                            REDIS,
                            ttl,
                            OWN);
            return CacheLimits.DEFAULT_TTL;
        }
        return checked(REDIS, ttl);
    }

    private static Duration checked(final String prefix, final Duration ttl) {
        return CacheLimits.ttl(prefix + "time-to-live", ttl);
    }
}
