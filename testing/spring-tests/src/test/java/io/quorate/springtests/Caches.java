package io.quorate.springtests;

import io.quorate.QuorateClient;
import io.quorate.cache.QuorateCacheConfiguration;
import io.quorate.cache.QuorateCacheManager;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.cache.Cache;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.unit.DataSize;

/** Quorate's caches without an application. They may hold the classes of these tests. */
final class Caches {
    private Caches() {}

    static Cache of(
            final QuorateClient client, final String name, final UnaryOperator<QuorateCacheConfiguration> change) {
        final GenericApplicationContext context = new GenericApplicationContext();
        AutoConfigurationPackages.register(context, Caches.class.getPackageName());
        return QuorateCacheManager.builder(client, context)
                .cacheDefaults(change.apply(QuorateCacheConfiguration.defaultCacheConfig()))
                .build()
                .getCache(name);
    }

    static Cache remote(final QuorateClient client, final String name) {
        return of(client, name, UnaryOperator.identity());
    }

    static Cache local(final QuorateClient client, final String name, final Duration maxStaleness) {
        return of(client, name, settings -> settings.enableLocalHits(DataSize.ofMegabytes(32), maxStaleness));
    }
}
