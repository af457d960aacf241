package io.quorate.cache;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.serializer.ValueSerializer;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.cache.Cache;
import org.springframework.cache.support.AbstractCacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps caches in atomic keys, so that all instances of an application share them. A cache is created when it is first used.
 *
 * <p><b>Guarantee.</b> Once an evict or a clear has returned, no instance reads an entry whose put had returned before it began.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block like those of the client. Futures complete on daemon threads of this manager, which end when idle.
 *
 * <p><b>Errors.</b> A put that the nodes refuse removes the entry, and is no error. A cluster that cannot be reached causes a
 * {@link io.quorate.error.QuorateException}, which Spring passes to its {@code CacheErrorHandler}.
 */
public final class QuorateCacheManager extends AbstractCacheManager {
    static final String SERIALIZER_BEAN = "quorateCacheSerializer";

    /** Spring calls the blocking put in a future's continuation. */
    private static final int THREADS = 32;

    private final AtomicKeys keys;
    private final CacheSettings settings;
    private final CacheWrites writes;
    private final ValueSerializer serializer;
    private final Executor executor;
    private final List<QuorateCache> created = new CopyOnWriteArrayList<>();
    private final List<Consumer<QuorateCache>> observers = new CopyOnWriteArrayList<>();

    /**
     * Creates a manager.
     *
     * @param client must allow binary values, as one from a URL does; the caller closes it
     * @param context has the {@linkplain QuorateCacheProperties properties}, the application's classes and its serializer
     */
    public QuorateCacheManager(final QuorateClient client, final ConfigurableApplicationContext context) {
        this.keys = client.atomic();
        this.settings = CacheSettings.of(context.getEnvironment());
        this.writes = new CacheWrites(keys);
        this.serializer = ValueSerializer.of(
                        settings.allowedClasses(), CacheSettings.OWN + ".allowed-classes", context.getBeanFactory())
                .preferring(SERIALIZER_BEAN, context.getBeanFactory());
        final ClassLoader loader = context.getClassLoader();
        this.executor = new ForkJoinPool(
                THREADS,
                pool -> {
                    final ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
                    thread.setName("quorate-cache");
                    thread.setContextClassLoader(loader);
                    return thread;
                },
                null,
                true);
    }

    @Override
    protected Collection<? extends Cache> loadCaches() {
        return Stream.concat(settings.names().stream(), settings.ttlByCache().keySet().stream())
                .distinct()
                .map(this::getMissingCache)
                .toList();
    }

    @Override
    protected Cache getMissingCache(final String name) {
        final QuorateCache cache = new QuorateCache(
                name,
                settings.cachesNull(),
                new Entries(keys, writes, settings.prefix(), name, settings.ttlOf(name)),
                serializer,
                executor);
        created.add(cache);
        observers.forEach(observer -> observer.accept(cache));
        return cache;
    }

    /** Tells of every cache at least once, also of later ones, unless metrics are off. */
    void observe(final Consumer<QuorateCache> observer) {
        if (settings.hasMetrics()) {
            observers.add(observer);
            created.forEach(observer);
        }
    }
}
