package io.quorate.near;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import java.util.function.ToLongFunction;

/**
 * Publishes Micrometer's usual {@code cache.*} metrics of a near cache, and {@code cache.weight} in bytes. It needs {@code micrometer-core}.
 *
 * @since 0.7.0
 */
public final class NearCacheMetrics extends CacheMeterBinder<NearView<?>> {

    /**
     * Creates the binder; call {@code bindTo} next.
     *
     * @param cache the near cache
     * @param name the value of the tag {@code cache}
     * @param tags further tags
     */
    public NearCacheMetrics(final NearView<?> cache, final String name, final Iterable<Tag> tags) {
        super(cache, name, tags);
    }

    @Override
    protected Long size() {
        return count(NearCacheStats::size);
    }

    @Override
    protected long hitCount() {
        return count(NearCacheStats::hits);
    }

    @Override
    protected Long missCount() {
        return count(NearCacheStats::misses);
    }

    @Override
    protected Long evictionCount() {
        return count(NearCacheStats::evictions);
    }

    @Override
    protected long putCount() {
        return count(NearCacheStats::loads);
    }

    @Override
    protected void bindImplementationSpecificMetrics(final MeterRegistry registry) {
        Gauge.builder("cache.weight", () -> count(NearCacheStats::bytes))
                .tags(getTagsWithCacheName())
                .baseUnit("bytes")
                .description("About how much of the heap the copies take.")
                .register(registry);
    }

    private long count(final ToLongFunction<NearCacheStats> which) {
        final NearView<?> cache = getCache();
        return cache == null ? 0 : which.applyAsLong(cache.stats());
    }
}
