package io.quorate.cache;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/** Spring's view of a cache. It passes each call to the {@link Region} of the present prefix. */
final class QuorateCache extends AbstractValueAdaptingCache {
    private final String name;
    private final QuorateCacheConfiguration configuration;
    private final CacheCounts counts;
    private final Function<String, Region> newRegion;
    private final Map<String, Region> regions = new ConcurrentHashMap<>();

    QuorateCache(
            final String name,
            final QuorateCacheConfiguration configuration,
            final CacheCounts counts,
            final BiFunction<Cache, String, Region> newRegion) {
        super(configuration.getAllowCacheNullValues());
        this.name = name;
        this.configuration = configuration;
        this.counts = counts;
        this.newRegion = prefix -> newRegion.apply(this, prefix);
    }

    private Region region() {
        return regions.computeIfAbsent(configuration.getKeyPrefixFor(name), newRegion);
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public Object getNativeCache() {
        return this;
    }

    CacheCounts counts() {
        return counts;
    }

    void endLocalHits() {
        regions.values().forEach(Region::endLocalHits);
    }

    @Override
    protected @Nullable Object lookup(final Object key) {
        return region().get(key);
    }

    /** Spring's own error for another type would show the value. */
    @Override
    @SuppressWarnings("unchecked") // checked, unless the caller gives no type
    public <T> @Nullable T get(final Object key, final @Nullable Class<T> type) {
        final Object value = fromStoreValue(lookup(key));
        if (value != null && type != null && !type.isInstance(value)) {
            throw new IllegalStateException("the cache " + name + " holds a "
                    + value.getClass().getName() + " under this key, which is no " + type.getName());
        }
        return (T) value;
    }

    @Override
    public CompletableFuture<?> retrieve(final Object key) {
        return region().getLater(key).thenApply(value -> toValueWrapper(value.orElse(null)));
    }

    @Override
    @SuppressWarnings("unchecked") // as in Spring's caches
    public <T> @Nullable T get(final Object key, final Callable<T> loader) {
        try {
            return (T) fromStoreValue(
                    region().getOrLoad(key, new Caller.Blocking(key, loader)).join());
        } catch (final CompletionException e) {
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @Override
    @SuppressWarnings("unchecked") // as in Spring's caches
    public <T> CompletableFuture<T> retrieve(final Object key, final Supplier<CompletableFuture<T>> loader) {
        final Region region = region();
        final AsyncCall annotated = AsyncCall.current();
        return region.getOrLoad(key, new Caller.Async(loader, region.executor()))
                // After a failure, Spring may call the method itself.
                .whenComplete((value, error) -> AsyncCall.checkCallerOf(annotated))
                .thenApply(value -> (T) fromStoreValue(value));
    }

    @Override
    public void put(final Object key, final @Nullable Object value) {
        // A caller that has cancelled may have written since.
        if (!AsyncCall.isLate()) {
            region().put(key, value);
        }
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(final Object key, final @Nullable Object value) {
        return value == null && !isAllowNullValues() ? get(key) : toValueWrapper(region().putIfAbsent(key, value));
    }

    @Override
    public void evict(final Object key) {
        region().evict(key);
    }

    @Override
    public void clear() {
        region().clear();
    }
}
