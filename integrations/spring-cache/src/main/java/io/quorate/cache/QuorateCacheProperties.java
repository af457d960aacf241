package io.quorate.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties below {@code spring.cache.quorate}. One that is not set is taken from {@code spring.cache.redis}.
 *
 * @param timeToLive How long an entry lives. By default one hour.
 * @param cacheNullValues Whether null is cached like any value. By default true.
 * @param keyPrefix Applications with the same prefix share their caches. By default empty.
 * @param useKeyPrefix Whether the prefix applies. By default true.
 * @param enableStatistics Whether Micrometer gets the metrics of caches. By default true.
 * @param caches Settings of single caches, by their names.
 * @param allowedClasses Further classes that entries may hold, as patterns of ObjectInputFilter such as com.example.**.
 */
@ConfigurationProperties(prefix = "spring.cache.quorate", ignoreUnknownFields = false)
public record QuorateCacheProperties(
        @Nullable Duration timeToLive,
        @Nullable Boolean cacheNullValues,
        @Nullable String keyPrefix,
        @Nullable Boolean useKeyPrefix,
        @Nullable Boolean enableStatistics,
        @DefaultValue Map<String, OneCache> caches,
        @DefaultValue List<String> allowedClasses) {

    /**
     * The settings of one cache.
     *
     * @param timeToLive How long its entries live.
     */
    public record OneCache(Duration timeToLive) {}
}
