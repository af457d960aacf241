package io.quorate.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties below {@code spring.cache.quorate}. One that is not set is taken from {@code spring.cache.redis}.
 *
 * @param timeToLive How long an entry lives. By default one hour.
 * @param cacheNullValues Whether null is cached like any value. By default true.
 * @param keyPrefix Applications with the same prefix share their caches. Without one, each finds only the entries of its spring.application.name.
 * @param useKeyPrefix Whether the prefix applies. By default true.
 * @param enableStatistics Whether Micrometer gets the metrics of caches. By default true.
 * @param caches Settings of single caches, by their names.
 * @param allowedClasses Further classes that entries may hold, as patterns of ObjectInputFilter such as com.example.**.
 * @param transactionAware Whether puts within a transaction wait for its commit, and evicts and clears are repeated after it. By default true.
 * @param maxLoadWait How long a caller with sync = true waits for the load of another. By default one minute.
 */
@ConfigurationProperties(prefix = "spring.cache.quorate", ignoreUnknownFields = false)
record QuorateCacheProperties(
        @Nullable Duration timeToLive,
        @Nullable Boolean cacheNullValues,
        @Nullable String keyPrefix,
        @Nullable Boolean useKeyPrefix,
        @Nullable Boolean enableStatistics,
        @DefaultValue Map<String, OneCache> caches,
        @DefaultValue List<String> allowedClasses,
        @Nullable Boolean transactionAware,
        @Nullable Duration maxLoadWait) {

    /**
     * The settings of one cache.
     *
     * @param timeToLive How long its entries live.
     * @param localSize The heap for local hits. By default 0, which turns them off.
     * @param maxStaleness The time within which changes by other instances reach local hits. By default one second.
     * @param refreshAhead Whether local hits go on, within max-staleness, while a changed entry is read. Off by default.
     */
    record OneCache(
            @Nullable Duration timeToLive,
            @Nullable DataSize localSize,
            @Nullable Duration maxStaleness,
            @Nullable Boolean refreshAhead) {}
}
