package io.quorate.cache;

import io.quorate.serializer.internal.ValueSerializer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

/**
 * The settings of a cache, named as in {@code RedisCacheConfiguration}. Immutable: <b>use the copy that each method returns.</b> Its functions
 * are called by many threads at once.
 *
 * @since 0.7.0
 */
public final class QuorateCacheConfiguration {
    /** Changed only before a configuration holds it. */
    private static final class Draft {
        Duration ttl = CacheLimits.DEFAULT_TTL;
        BiFunction<Object, @Nullable Object, @Nullable Duration> ttlFunction = (key, value) -> null;
        boolean cachesNull = true;
        boolean hasOwnPrefix;

        @Nullable
        UnaryOperator<String> prefix;

        @Nullable
        UnaryOperator<ValueSerializer> serializer;

        KeyConverters converters = KeyConverters.NONE;
        Duration maxLoadWait = CacheLimits.DEFAULT_LOAD_WAIT;

        @Nullable
        LocalLimits local;
    }

    private final Draft settings;

    private QuorateCacheConfiguration(final Draft settings) {
        this.settings = settings;
    }

    private QuorateCacheConfiguration with(final Consumer<Draft> change) {
        final Draft copy = new Draft();
        copy.ttl = settings.ttl;
        copy.ttlFunction = settings.ttlFunction;
        copy.cachesNull = settings.cachesNull;
        copy.prefix = settings.prefix;
        copy.hasOwnPrefix = settings.hasOwnPrefix;
        copy.serializer = settings.serializer;
        copy.converters = settings.converters;
        copy.maxLoadWait = settings.maxLoadWait;
        copy.local = settings.local;
        change.accept(copy);
        return new QuorateCacheConfiguration(copy);
    }

    /**
     * {@return the defaults, without any property} {@link QuorateCacheManagerBuilder#cacheDefaults()} has the properties too.
     *
     * @since 0.7.0
     */
    public static QuorateCacheConfiguration defaultCacheConfig() {
        return new QuorateCacheConfiguration(new Draft());
    }

    /**
     * Gives all entries the same TTL. By default it is one hour.
     *
     * @param ttl 1 ms to 100 years
     * @return a changed copy
     * @throws IllegalArgumentException if a value is out of range
     * @since 0.7.0
     */
    public QuorateCacheConfiguration entryTtl(final Duration ttl) {
        return with(copy -> {
            copy.ttl = CacheLimits.ttl("entryTtl", ttl);
            copy.ttlFunction = (key, value) -> null;
        });
    }

    /**
     * Gives each entry a TTL of its own.
     *
     * @param function takes the key and the value. Null, zero or less stands for the fixed TTL; other results are brought within 1 ms and 100 years
     * @return a changed copy
     * @since 0.7.0
     */
    public QuorateCacheConfiguration entryTtl(final BiFunction<Object, @Nullable Object, @Nullable Duration> function) {
        Objects.requireNonNull(function, "function");
        return with(copy -> copy.ttlFunction = function);
    }

    /**
     * Makes a put of null throw {@link IllegalArgumentException}.
     *
     * @return a changed copy
     * @since 0.7.0
     */
    public QuorateCacheConfiguration disableCachingNullValues() {
        return with(copy -> copy.cachesNull = false);
    }

    /**
     * Sets the prefix. Caches with the same prefix and name share their entries, also between applications.
     *
     * @param prefix any text, also an empty one. By default there is none, and an application finds only the entries that were stored under its
     *     {@code spring.application.name}
     * @return a changed copy
     * @since 0.7.0
     */
    public QuorateCacheConfiguration prefixCacheNameWith(final String prefix) {
        Objects.requireNonNull(prefix, "prefix");
        return computePrefixWith(name -> prefix);
    }

    /**
     * Computes the prefix at each call of the cache, on the thread of that call, so it may name the present tenant. Applications that compute the
     * same prefix share its entries.
     *
     * @param function takes the cache's name. The manager keeps some state for each result, so there must not be ever new ones
     * @return a changed copy
     * @since 0.7.0
     */
    public QuorateCacheConfiguration computePrefixWith(final UnaryOperator<String> function) {
        Objects.requireNonNull(function, "function");
        return with(copy -> {
            copy.prefix = function;
            copy.hasOwnPrefix = true;
        });
    }

    /** The prefix of the properties applies unless the code has decided. */
    QuorateCacheConfiguration orPrefix(final @Nullable String prefix) {
        return settings.hasOwnPrefix || prefix == null ? this : prefixCacheNameWith(prefix);
    }

    boolean hasPrefix() {
        return settings.prefix != null;
    }

    /**
     * Drops the prefix. Caches with different names stay apart, and so do applications with different names.
     *
     * @return a changed copy
     * @since 0.7.0
     */
    public QuorateCacheConfiguration disableKeyPrefix() {
        return with(copy -> {
            copy.prefix = null;
            copy.hasOwnPrefix = true;
        });
    }

    /**
     * Sets the serializer, as in {@code serializeValuesWith(json::serialize, json::deserialize)}. It never sees null.
     *
     * @param <T> the type of the values
     * @param writer gives the bytes of a value
     * @param reader gives the value of such bytes. If it throws, the entry is a miss
     * @return a changed copy
     * @since 0.7.0
     */
    public <T> QuorateCacheConfiguration serializeValuesWith(
            final Function<T, byte[]> writer, final Function<byte[], T> reader) {
        Objects.requireNonNull(writer, "writer");
        Objects.requireNonNull(reader, "reader");
        @SuppressWarnings("unchecked") // a value of another type fails its put
        final Function<Object, byte[]> ofAny = (Function<Object, byte[]>) writer;
        return with(copy -> copy.serializer = base -> base.using(ofAny, reader));
    }

    /**
     * Chooses Java serialization with the allow-list, whatever serializer beans there are.
     *
     * @return a changed copy
     * @since 0.7.0
     */
    public QuorateCacheConfiguration serializeValuesWithJava() {
        return with(copy -> copy.serializer = ValueSerializer::withoutCustom);
    }

    /**
     * Lets keys of a type count as a text, also within other keys. That renames their entries, so evicts do not cross between instances with
     * and without the converter.
     *
     * @param <T> the type of the keys
     * @param type also matches its subtypes; the last converter that matches applies
     * @param converter gives the same text, in every JVM, for keys that are to share an entry
     * @return a changed copy
     * @since 0.7.0
     */
    public <T> QuorateCacheConfiguration withKeyConverter(
            final Class<T> type, final Function<? super T, String> converter) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(converter, "converter");
        return with(copy -> copy.converters = copy.converters.and(type, converter));
    }

    /**
     * Sets how long a caller with {@code sync = true} waits for another's load before a further one begins.
     *
     * @param time 1 ms to 24 hours; by default one minute
     * @return a changed copy
     * @throws IllegalArgumentException if a value is out of range
     * @since 0.7.0
     */
    public QuorateCacheConfiguration maxLoadWait(final Duration time) {
        return with(copy -> copy.maxLoadWait = CacheLimits.loadWait("maxLoadWait", time));
    }

    /**
     * Serves hits from copies in this process. It needs {@code io.quorate:quorate-near-cache}.
     *
     * @param size the heap that one cache's copies may take, at least 4 KB
     * @param maxStaleness the time within which puts, evicts and clears of other instances take effect here, 50 ms to 24 hours
     * @return a changed copy
     * @throws IllegalArgumentException if a value is out of range
     * @since 0.7.0
     */
    public QuorateCacheConfiguration enableLocalHits(final DataSize size, final Duration maxStaleness) {
        return with(copy -> copy.local = new LocalLimits(
                CacheLimits.localSize("size", size), CacheLimits.staleness("maxStaleness", maxStaleness), false));
    }

    /**
     * Keeps serving a local entry that another instance has changed, while it is read in the background. The bound is the same, but a change may
     * take all of {@code maxStaleness} to arrive. Call it after {@link #enableLocalHits}.
     *
     * @return a changed copy
     * @throws IllegalStateException if local hits are off
     * @since 0.8.0
     */
    public QuorateCacheConfiguration refreshAhead() {
        final LocalLimits limits = local();
        if (limits == null) {
            throw new IllegalStateException("refreshAhead applies only to local hits: call enableLocalHits first");
        }
        return with(copy -> copy.local = new LocalLimits(limits.size(), limits.maxStaleness(), true));
    }

    /**
     * Reads every hit by quorum, which is the default.
     *
     * @return a changed copy
     * @since 0.7.0
     */
    public QuorateCacheConfiguration disableLocalHits() {
        return with(copy -> copy.local = null);
    }

    /**
     * {@return whether null is cached like any value}
     *
     * @since 0.7.0
     */
    public boolean getAllowCacheNullValues() {
        return settings.cachesNull;
    }

    /**
     * {@return the present prefix of a cache, without its name}
     *
     * @param name of the cache
     * @since 0.7.0
     */
    public String getKeyPrefixFor(final String name) {
        final UnaryOperator<String> prefix = settings.prefix;
        return prefix == null
                ? ""
                : Objects.requireNonNull(prefix.apply(name), "the function of computePrefixWith has returned null");
    }

    Duration fixedTtl() {
        return settings.ttl;
    }

    Duration ttlOf(final Object key, final @Nullable Object value) {
        final Duration own = settings.ttlFunction.apply(key, value);
        return own == null || own.isZero() || own.isNegative() ? settings.ttl : CacheLimits.nearestTtl(own);
    }

    Optional<UnaryOperator<ValueSerializer>> serializer() {
        return Optional.ofNullable(settings.serializer);
    }

    KeyConverters converters() {
        return settings.converters;
    }

    Duration loadWait() {
        return settings.maxLoadWait;
    }

    @Nullable
    LocalLimits local() {
        return settings.local;
    }
}
