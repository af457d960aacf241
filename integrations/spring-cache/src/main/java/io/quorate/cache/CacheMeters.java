package io.quorate.cache;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The meters of one cache, with the tags that Spring Boot gives to those of other caches. */
final class CacheMeters extends CacheMeterBinder<QuorateCache> {
    private final CacheCounts counts;

    CacheMeters(final QuorateCache cache, final String managerBean) {
        super(
                cache,
                cache.getName(),
                Tags.of(
                        "name",
                        cache.getName(),
                        "cache.manager",
                        managerBean.replaceFirst("(?i)(?<=.)cacheManager$", "")));
        this.counts = cache.counts();
    }

    @Override
    protected @Nullable Long size() {
        return null;
    }

    @Override
    protected long hitCount() {
        return counts.hits().sum();
    }

    @Override
    protected Long missCount() {
        return counts.misses().sum();
    }

    @Override
    protected @Nullable Long evictionCount() {
        return null;
    }

    @Override
    protected long putCount() {
        return counts.puts().sum();
    }

    @Override
    protected void bindImplementationSpecificMetrics(final MeterRegistry registry) {
        FunctionCounter.builder("cache.removals", counts.removals(), LongAdder::sum)
                .tags(getTagsWithCacheName())
                .description("Cache removals")
                .register(registry);
        FunctionCounter.builder("cache.puts.dropped", counts.dropped(), LongAdder::sum)
                .tags(getTagsWithCacheName())
                .description("Puts that the cluster has not taken")
                .register(registry);
    }
}
