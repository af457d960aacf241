package io.quorate.cache;

import io.quorate.serializer.ValueSerializer;
import io.quorate.version.Version;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.NullValue;
import org.springframework.core.NestedExceptionUtils;

/** Spring's view of {@link Entries}. Every write has taken effect when it returns. Within it, a cached null is {@link NullValue}. */
final class QuorateCache extends AbstractValueAdaptingCache {
    private static final byte[] NULL = {};
    private static final int MAX_REPLACEMENTS = 100;

    private final String name;
    private final Entries entries;
    private final ValueSerializer serializer;
    private final Executor executor;
    private final OpenMisses misses = new OpenMisses();
    private final SharedLoads loads = new SharedLoads();
    private final CacheCounts counts = new CacheCounts();
    private final RareWarning unreadable = new RareWarning();

    QuorateCache(
            final String name,
            final boolean cachesNull,
            final Entries entries,
            final ValueSerializer serializer,
            final Executor executor) {
        super(cachesNull);
        this.name = name;
        this.entries = entries;
        this.serializer = serializer;
        this.executor = executor;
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

    @Override
    protected @Nullable Object lookup(final Object key) {
        final Entries.Address address = entries.addressOf(key);
        return valueOrMiss(address, entries.get(address), misses::addForThisThread);
    }

    @Override
    public CompletableFuture<?> retrieve(final Object key) {
        final Entries.Address address = entries.addressOf(key);
        return entries.getLater(address, executor)
                .thenApply(found -> toValueWrapper(valueOrMiss(address, found, misses::addForFuture)));
    }

    private @Nullable Object valueOrMiss(
            final Entries.Address address, final Entries.Found found, final BiConsumer<String, Version> onMiss) {
        final Object value = decode(found.value());
        (value == null ? counts.misses() : counts.hits()).increment();
        if (value == null && found.generation() != null) {
            onMiss.accept(address.name(), found.generation());
        }
        return value;
    }

    @Override
    public <T> @Nullable T get(final Object key, final Callable<T> loader) {
        final Entries.Address address = entries.addressOf(key);
        while (true) {
            final long ended = loads.endedCount(address);
            final Entries.Found found = entries.get(address);
            Object value = decode(found.value());
            if (value == null) {
                final SharedLoads.Load load = loads.of(address, found.generation());
                final CompletableFuture<Optional<byte[]>> other = load.beginOrJoin();
                if (other == null) {
                    try {
                        value = recheck(address, ended);
                        return value != null ? hit(value) : store(address, found, load, call(key, loader));
                    } finally {
                        load.end();
                    }
                }
                value = decode(other.join().orElse(null));
            }
            if (value != null) {
                return hit(value);
            }
        }
    }

    private static <T> @Nullable T call(final Object key, final Callable<T> loader) {
        try {
            return loader.call();
        } catch (final Exception e) {
            throw new ValueRetrievalException(key, loader, e);
        }
    }

    @Override
    public <T> CompletableFuture<T> retrieve(final Object key, final Supplier<CompletableFuture<T>> loader) {
        final Entries.Address address = entries.addressOf(key);
        final long ended = loads.endedCount(address);
        return entries.getLater(address, executor)
                .thenCompose(found -> hitOr(decode(found.value()), () -> {
                    final SharedLoads.Load load = loads.of(address, found.generation());
                    final CompletableFuture<Optional<byte[]>> other = load.beginOrJoin();
                    if (other != null) {
                        return other.thenComposeAsync(
                                shared -> hitOr(decode(shared.orElse(null)), () -> retrieve(key, loader)), executor);
                    }
                    return CompletableFuture.completedFuture(address)
                            .thenCompose(same -> hitOr(recheck(address, ended), () -> loader.get()
                                    .thenApplyAsync(value -> store(address, found, load, value), executor)))
                            .whenComplete((value, error) -> load.end());
                }));
    }

    private <T> CompletableFuture<T> hitOr(
            final @Nullable Object value, final Supplier<CompletableFuture<T>> otherwise) {
        return value == null ? otherwise.get() : CompletableFuture.completedFuture(hit(value));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as in Spring's caches
    private <T> @Nullable T hit(final Object value) {
        counts.hits().increment();
        return (T) fromStoreValue(value);
    }

    /** The last look before a load. */
    private @Nullable Object recheck(final Entries.Address address, final long endedBeforeMiss) {
        final Object value = loads.endedCount(address) == endedBeforeMiss
                ? null
                : decode(entries.get(address).value());
        if (value == null) {
            counts.misses().increment();
        }
        return value;
    }

    private <T> @Nullable T store(
            final Entries.Address address,
            final Entries.Found miss,
            final SharedLoads.Load load,
            final @Nullable T value) {
        final byte[] bytes = encode(value);
        load.share(bytes);
        countPut(entries.put(address, miss.generation(), bytes));
        return value;
    }

    @Override
    public void put(final Object key, final @Nullable Object value) {
        final Entries.Address address = entries.addressOf(key);
        final Version ofMiss = misses.take(address.name());
        final byte[] bytes;
        try {
            bytes = encode(value);
        } catch (final IllegalArgumentException e) {
            entries.evict(address);
            throw e;
        }
        countPut(entries.put(address, ofMiss == null ? entries.generation() : ofMiss, bytes));
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(final Object key, final @Nullable Object value) {
        if (value == null && !isAllowNullValues()) {
            return get(key);
        }
        final Entries.Address address = entries.addressOf(key);
        final byte[] bytes = encode(value);
        for (int i = 0; i < MAX_REPLACEMENTS; i++) {
            final Entries.Found found = entries.get(address);
            final Object present = decode(found.value());
            if (present != null) {
                return toValueWrapper(present);
            }
            final CacheWrites.Replacement end = entries.replace(address, found, bytes);
            if (end != CacheWrites.Replacement.CHANGED_MEANWHILE) {
                countPut(end == CacheWrites.Replacement.DONE);
                return null;
            }
        }
        countPut(false);
        return null;
    }

    private void countPut(final boolean isStored) {
        (isStored ? counts.puts() : counts.dropped()).increment();
    }

    @Override
    public void evict(final Object key) {
        entries.evict(entries.addressOf(key));
        counts.removals().increment();
    }

    @Override
    public void clear() {
        entries.clear();
    }

    private byte[] encode(final @Nullable Object value) {
        final Object stored = toStoreValue(value);
        try {
            return stored instanceof NullValue ? NULL : serializer.write(stored, UnaryOperator.identity());
        } catch (final IOException | RuntimeException | StackOverflowError e) {
            throw new IllegalArgumentException(
                    "the cache " + name + " cannot store a " + stored.getClass().getName() + " ("
                            + NestedExceptionUtils.getMostSpecificCause(e)
                            + "): make it Serializable, or declare a serializer for it as the bean "
                            + QuorateCacheManager.SERIALIZER_BEAN,
                    e);
        }
    }

    /** Returns null for a miss. */
    private @Nullable Object decode(final byte @Nullable [] bytes) {
        if (bytes == null || bytes.length == 0) {
            return bytes != null && isAllowNullValues() ? NullValue.INSTANCE : null;
        }
        try {
            return serializer.read(bytes, null);
        } catch (final IOException | ClassNotFoundException | RuntimeException | LinkageError | StackOverflowError e) {
            unreadable.log(
                    "an entry of the cache " + name + " cannot be read, and counts as a miss",
                    NestedExceptionUtils.getMostSpecificCause(e).toString());
            return null;
        }
    }
}
