package io.quorate.cache;

import io.quorate.QuorateClient;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * The options of a {@link QuorateCacheManager}, named as in {@code RedisCacheManagerBuilder}. It begins with the
 * properties below {@code spring.cache.quorate}; those of a single cache outrank what is set here. Not thread-safe.
 *
 * @since 0.7.0
 */
public final class QuorateCacheManagerBuilder {
    private final QuorateClient client;
    private final ConfigurableApplicationContext context;
    private final CacheSettings settings;
    private final Set<String> names = new LinkedHashSet<>();
    private final Map<String, QuorateCacheConfiguration> configurations = new HashMap<>();
    private QuorateCacheConfiguration defaults;
    private boolean createsMissing = true;
    private boolean isTransactionAware;
    private boolean hasMetrics;

    QuorateCacheManagerBuilder(final QuorateClient client, final ConfigurableApplicationContext context) {
        this.client = Objects.requireNonNull(client, "client");
        this.context = context;
        this.settings = CacheSettings.of(context.getEnvironment());
        this.defaults = settings.defaults();
        this.isTransactionAware = settings.isTransactionAware();
        this.hasMetrics = settings.hasMetrics();
        names.addAll(settings.names());
        names.addAll(settings.caches().keySet());
    }

    /**
     * {@return the settings of caches that have none of their own}
     *
     * @since 0.7.0
     */
    public QuorateCacheConfiguration cacheDefaults() {
        return defaults;
    }

    /**
     * Sets the settings of caches that have none of their own.
     *
     * @param configuration derive it from {@link #cacheDefaults()} to keep the properties
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder cacheDefaults(final QuorateCacheConfiguration configuration) {
        defaults = Objects.requireNonNull(configuration, "configuration");
        return this;
    }

    /**
     * Creates caches at the start.
     *
     * @param cacheNames further names
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder initialCacheNames(final Set<String> cacheNames) {
        names.addAll(List.copyOf(cacheNames));
        return this;
    }

    /**
     * Creates a cache at the start, with settings of its own.
     *
     * @param name of the cache
     * @param configuration takes the place of the defaults
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder withCacheConfiguration(
            final String name, final QuorateCacheConfiguration configuration) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(configuration, "configuration");
        names.add(name);
        configurations.put(name, configuration);
        return this;
    }

    /**
     * Like {@link #withCacheConfiguration}, for several caches.
     *
     * @param byName the settings of each cache
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder withInitialCacheConfigurations(
            final Map<String, QuorateCacheConfiguration> byName) {
        byName.forEach(this::withCacheConfiguration);
        return this;
    }

    /**
     * {@return the settings in effect for a cache, if it is created at the start}
     *
     * @param name of the cache
     * @since 0.7.0
     */
    public Optional<QuorateCacheConfiguration> getCacheConfigurationFor(final String name) {
        return Optional.of(name).filter(names::contains).map(this::configurationOf);
    }

    /**
     * {@return the names of the caches that are created at the start}
     *
     * @since 0.7.0
     */
    public Set<String> getConfiguredCaches() {
        return Set.copyOf(names);
    }

    /**
     * Sets whether an unknown name creates a cache.
     *
     * @param isAllowed by default true; otherwise {@code getCache} returns null
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder allowCreateOnMissingCache(final boolean isAllowed) {
        createsMissing = isAllowed;
        return this;
    }

    /**
     * Lets {@code getCache} return null for an unknown name.
     *
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder disableCreateOnMissingCache() {
        createsMissing = false;
        return this;
    }

    /**
     * Lets an unknown name create a cache, which is the default.
     *
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder enableCreateOnMissingCache() {
        createsMissing = true;
        return this;
    }

    /**
     * Publishes Micrometer's metrics of a manager that is a bean, even if a property has turned them off.
     *
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder enableStatistics() {
        hasMetrics = true;
        return this;
    }

    /**
     * Lets puts within a transaction wait for its commit, and repeats evicts and clears after it, even if a property has turned that off.
     *
     * @return this builder
     * @since 0.7.0
     */
    public QuorateCacheManagerBuilder transactionAware() {
        isTransactionAware = true;
        return this;
    }

    /**
     * Builds a manager, without waiting for the cluster.
     *
     * @return a manager that is ready for use
     * @throws IllegalArgumentException if a property is out of range
     * @throws IllegalStateException if an option needs a library that is missing
     * @since 0.7.0
     */
    public QuorateCacheManager build() {
        final QuorateCacheManager manager = new QuorateCacheManager(client, context, options());
        manager.initializeCaches();
        return manager;
    }

    private QuorateCacheConfiguration configurationOf(final String name) {
        return settings.applyTo(name, configurations.getOrDefault(name, defaults));
    }

    ManagerOptions options() {
        final Map<String, QuorateCacheConfiguration> named = new LinkedHashMap<>();
        names.forEach(name -> named.put(name, configurationOf(name)));
        final ManagerOptions options = new ManagerOptions(
                named,
                createsMissing ? defaults.orPrefix(settings.prefix()) : null,
                settings.application(),
                isTransactionAware,
                hasMetrics,
                settings.allowedClasses());
        options.configurations()
                .map(QuorateCacheConfiguration::local)
                .filter(Objects::nonNull)
                .forEach(local -> require(
                        "a cache with local-size=" + local.size() + ", or enableLocalHits,",
                        "io.quorate.near.NearCache",
                        "io.quorate:quorate-near-cache"));
        return options;
    }

    private void require(final String option, final String type, final String artifact) {
        if (!ClassUtils.isPresent(type, context.getClassLoader())) {
            throw new IllegalStateException(
                    option + " needs a library that is missing: add the dependency " + artifact);
        }
    }
}
