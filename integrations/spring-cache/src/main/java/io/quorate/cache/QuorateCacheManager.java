package io.quorate.cache;

import io.quorate.QuorateClient;
import io.quorate.serializer.internal.ValueSerializer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.SimpleCacheErrorHandler;
import org.springframework.cache.support.AbstractCacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps caches in atomic keys, so that all instances of an application share them. A cache is created when it is first used.
 *
 * <p><b>Guarantee.</b> Once an evict or a clear has returned, no instance reads an entry whose put had returned before it began.
 * With {@linkplain QuorateCacheConfiguration#enableLocalHits local hits}, other instances may do so for {@code maxStaleness}.
 * A load never undoes an evict or a clear that came after its miss and has returned before its put.
 *
 * <p><b>Transactions.</b> Within one of Spring's transactions, puts wait for the commit. Evicts and clears happen at once, and again after it.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block like those of the client. Futures complete on daemon threads of this manager, which end when idle.
 *
 * <p><b>Errors.</b> A put that the nodes refuse removes the entry, and is no error. A cluster that cannot be reached causes a
 * {@link io.quorate.error.QuorateException}, which Spring passes to its {@code CacheErrorHandler}. After a write that has thrown, its key
 * is removed in the background.
 */
public final class QuorateCacheManager extends AbstractCacheManager implements DisposableBean {
    static final String SERIALIZER_BEAN = "quorateCacheSerializer";

    private final QuorateClient client;
    private final ManagerOptions options;
    private final CacheWrites writes;
    private final ValueFormat format;
    private final CacheThreads executor;
    private final PendingRemovals removals;
    private final Supplier<CacheErrorHandler> errorHandler;
    private final Map<String, QuorateCache> created = new ConcurrentHashMap<>();
    private final List<Consumer<QuorateCache>> observers = new CopyOnWriteArrayList<>();

    /**
     * Creates a manager.
     *
     * @param client must allow binary values, as one from a URL does; the caller closes it
     * @param context has the properties below {@code spring.cache.quorate}, the application's classes and its serializer
     */
    public QuorateCacheManager(final QuorateClient client, final ConfigurableApplicationContext context) {
        this(client, context, builder(client, context).options());
    }

    QuorateCacheManager(
            final QuorateClient client, final ConfigurableApplicationContext context, final ManagerOptions options) {
        this.client = client;
        this.options = options;
        this.writes = new CacheWrites(client.atomic());
        this.format = defaultFormat(context, options);
        this.executor = new CacheThreads(client, context.getClassLoader());
        this.removals = new PendingRemovals(executor, System::nanoTime);
        final ObjectProvider<CacheAspectSupport> interceptors =
                context.getBeanFactory().getBeanProvider(CacheAspectSupport.class);
        this.errorHandler = () -> interceptors.stream()
                .findFirst()
                .map(CacheAspectSupport::getErrorHandler)
                .orElseGet(SimpleCacheErrorHandler::new);
    }

    /**
     * {@return a builder that begins with the properties} Customizer beans do not apply to it.
     *
     * @param client must allow binary values, as one from a URL does; the caller closes it
     * @param context has the properties, the application's classes and its serializer
     * @since 0.7.0
     */
    public static QuorateCacheManagerBuilder builder(
            final QuorateClient client, final ConfigurableApplicationContext context) {
        return new QuorateCacheManagerBuilder(client, context);
    }

    private static ValueFormat defaultFormat(
            final ConfigurableApplicationContext context, final ManagerOptions options) {
        final ValueSerializer ofSessions = ValueSerializer.of(
                options.allowedClasses(), CacheSettings.OWN + ".allowed-classes", context.getBeanFactory());
        final ValueSerializer own = ofSessions.withoutCustom().preferring(SERIALIZER_BEAN, context.getBeanFactory());
        if (own.isCustom() || !ofSessions.isCustom()) {
            return new ValueFormat.Own(own);
        }
        if (options.configurations().anyMatch(each -> each.serializer().isEmpty())) {
            LoggerFactory.getLogger(QuorateCacheManager.class)
                    .warn(
                            "the serializer of sessions (springSessionDefaultRedisSerializer or springSessionConversionService) also writes the caches,"
                                    + " unlike on Redis: declare a bean {}, or choose serializeValuesWithJava() in a QuorateCacheManagerBuilderCustomizer",
                            SERIALIZER_BEAN);
        }
        return new ValueFormat.OfSessions(ofSessions, new RareWarning());
    }

    @Override
    protected Collection<? extends Cache> loadCaches() {
        return options.named().entrySet().stream()
                .map(each -> cacheOf(each.getKey(), each.getValue()))
                .toList();
    }

    @Override
    protected @Nullable Cache getMissingCache(final String name) {
        final QuorateCacheConfiguration configuration = options.named().getOrDefault(name, options.ofOthers());
        return configuration == null ? null : cacheOf(name, configuration);
    }

    /** Spring initializes a built manager once more, which must not double its caches. */
    private QuorateCache cacheOf(final String name, final QuorateCacheConfiguration configuration) {
        final QuorateCache cache = created.computeIfAbsent(name, same -> newCache(name, configuration));
        observers.forEach(observer -> observer.accept(cache));
        return cache;
    }

    private QuorateCache newCache(final String name, final QuorateCacheConfiguration configuration) {
        final ValueFormat chosen = configuration
                .serializer()
                .<ValueFormat>map(choice -> new ValueFormat.Own(choice.apply(format.serializer())))
                .orElse(format);
        final CacheValues values = new CacheValues(name, configuration, chosen);
        final CacheCounts counts = new CacheCounts();
        final String owner = configuration.hasPrefix() ? "" : options.application();
        return new QuorateCache(name, configuration, counts, (cache, prefix) -> {
            final Entries entries = new Entries(client, writes, removals, prefix, name, owner, configuration);
            final EntryWriter writer = new EntryWriter(entries, removals, executor);
            return new Region(
                    entries,
                    writer,
                    new WritePaths(
                            new WritePath.Direct(writer, counts),
                            new LateFailures(cache, errorHandler),
                            options.isTransactionAware()),
                    new CacheableKeys(configuration.converters()),
                    values,
                    counts,
                    new SharedLoads(configuration.loadWait()),
                    executor);
        });
    }

    /**
     * Frees the local copies, and ends the retries of failed writes. Later hits are read by quorum. Spring calls it for a bean. It does not close the client.
     *
     * @since 0.7.0
     */
    @Override
    public void destroy() {
        created.values().forEach(QuorateCache::endLocalHits);
        removals.close();
    }

    CacheThreads executor() {
        return executor;
    }

    /** Tells of every cache at least once, also of later ones, unless metrics are off. */
    void observe(final Consumer<QuorateCache> observer) {
        if (options.hasMetrics()) {
            observers.add(observer);
            created.values().forEach(observer);
        }
    }
}
