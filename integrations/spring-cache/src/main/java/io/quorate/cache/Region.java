package io.quorate.cache;

import io.quorate.error.QuorateException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The operations of a cache under one prefix. Outside a transaction, every write has taken effect when it returns. Results are as {@link CacheValues} decodes them. */
final class Region {
    private static final int MAX_REPLACEMENTS = 100;

    private final Entries entries;
    private final EntryWriter writer;
    private final WritePaths paths;
    private final CacheableKeys keys;
    private final CacheValues values;
    private final CacheCounts counts;
    private final SharedLoads loads;
    private final Executor executor;
    private final OpenMisses misses = new OpenMisses(System::nanoTime);
    private final Outage outage = new Outage();

    Region(
            final Entries entries,
            final EntryWriter writer,
            final WritePaths paths,
            final CacheableKeys keys,
            final CacheValues values,
            final CacheCounts counts,
            final SharedLoads loads,
            final Executor executor) {
        this.entries = entries;
        this.writer = writer;
        this.paths = paths;
        this.keys = keys;
        this.values = values;
        this.counts = counts;
        this.loads = loads;
        this.executor = executor;
    }

    Executor executor() {
        return executor;
    }

    void endLocalHits() {
        entries.endLocalHits();
    }

    @Nullable
    Object get(final Object key) {
        final Entries.Address address = entries.addressOf(key);
        final Consumer<Entries.Found> onMiss = found -> misses.addForThisThread(address.name(), found);
        final WritePath path = paths.current();
        try {
            final Object local = path.holds(address) ? null : hit(entries.localValue(address));
            return local != null ? local : hitOrMiss(key, address, path.asSeen(address, entries.get(address)), onMiss);
        } catch (final QuorateException e) {
            noteFailure(key, address, e, onMiss);
            throw e;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the last stage passes every end on
    CompletableFuture<Optional<Object>> getLater(final Object key) {
        final Entries.Address address = entries.addressOf(key);
        final OpenMisses.FutureCall call = new OpenMisses.FutureCall();
        final AsyncCall async = AsyncCall.current();
        final AnnotatedCall annotated = AnnotatedCall.current();
        final Consumer<Entries.Found> onMiss = found -> misses.addForFuture(address.name(), found, call, annotated);
        final CompletableFuture<Optional<Object>> result = new CompletableFuture<>();
        final WritePath path = paths.current();
        final CompletableFuture<Optional<byte[]>> copy = path.holds(address)
                ? CompletableFuture.completedFuture(Optional.empty())
                : entries.localValueLater(address, executor);
        copy.thenApply(bytes -> bytes.map(this::hit))
                .thenCompose(local -> local.isPresent()
                        ? CompletableFuture.completedFuture(local)
                        : entries.getLater(address, executor)
                                .thenApply(found -> Optional.ofNullable(
                                        hitOrMiss(key, address, path.asSeen(address, found), onMiss))))
                .whenComplete((value, error) -> {
                    AsyncCall.checkCallerOf(async);
                    if (error == null) {
                        call.continueHere(() -> AsyncCall.runIn(async, () -> result.complete(value)));
                    } else {
                        noteFailure(key, address, error, onMiss);
                        result.completeExceptionally(error);
                    }
                });
        return result;
    }

    private @Nullable Object hit(final byte @Nullable [] bytes) {
        final Object value = values.decode(bytes);
        if (value != null) {
            counts.hits().increment();
        }
        return value;
    }

    private @Nullable Object hitOrMiss(
            final Object key,
            final Entries.Address address,
            final Entries.Found found,
            final Consumer<Entries.Found> onMiss) {
        final Object value = hit(found.value());
        if (value == null) {
            counts.misses().increment();
            keys.noteMiss(key, address);
            onMiss.accept(found.withValue(null));
        }
        return value;
    }

    private void noteFailure(
            final Object key,
            final Entries.Address address,
            final Throwable error,
            final Consumer<Entries.Found> onMiss) {
        final QuorateException timeout = Outage.timeoutIn(error);
        keys.noteMiss(key, address);
        onMiss.accept(Entries.Found.UNKNOWN);
        if (timeout != null) {
            outage.begin(timeout, () -> entries.read(address));
        }
    }

    CompletableFuture<Object> getOrLoad(final Object key, final Caller caller) {
        return new LoadingCall(entries, paths.current(), keys, values, counts, loads, key, caller).start();
    }

    void put(final Object key, final @Nullable Object value) {
        final Entries.Address address = entries.addressOf(key);
        final AnnotatedCall annotated = AnnotatedCall.current();
        final boolean isLoad = annotated != null && annotated.onlyLoads();
        final Entries.Found taken = misses.take(address.name(), annotated);
        // For an asynchronous method, Spring may look into only the first of its caches.
        final Entries.Found miss = isLoad && taken == null ? Entries.Found.UNKNOWN : taken;
        final boolean isCacheable = keys.admitsPut(key, address);
        if (miss != null && miss.generation() == null) {
            // A load's put fails here, where no removal follows. Otherwise an outage would remove every entry that was
            // read in it.
            outage.failIfLasting();
        }
        final WritePath path = paths.current();
        final Entries.Content content;
        try {
            content = values.encode(key, value);
        } catch (final RuntimeException e) {
            path.evict(key, address);
            throw e;
        }
        if (isCacheable) {
            path.put(new WritePath.Put(key, value, address, content, miss, isLoad));
        } else {
            // This may be a @CachePut, whose older value must not stay.
            path.evict(key, address);
        }
    }

    /** Returns the present value, or null if there was none. */
    @Nullable
    Object putIfAbsent(final Object key, final @Nullable Object value) {
        final Entries.Address address = entries.addressOf(key);
        final Entries.Content content = values.encode(key, value);
        if (!keys.admitsPut(key, address)) {
            return null;
        }
        final WritePath path = paths.current();
        if (!path.holds(address)) {
            return claim(key, address, content, path);
        }
        final Object present =
                values.decode(path.asSeen(address, entries.get(address)).value());
        if (present == null) {
            path.put(new WritePath.Put(key, value, address, content, null, false));
        }
        return present;
    }

    private @Nullable Object claim(
            final Object key, final Entries.Address address, final Entries.Content content, final WritePath path) {
        writer.settle(address);
        for (int i = 0; i < MAX_REPLACEMENTS; i++) {
            final Entries.Found found = entries.getToReplace(address);
            final Object present = values.decode(found.value());
            if (present != null) {
                return present;
            }
            path.noteClaim(key, address);
            final CacheWrites.Replacement end = writer.claim(address, found, content);
            if (end != CacheWrites.Replacement.CHANGED_MEANWHILE) {
                counts.countPut(end == CacheWrites.Replacement.DONE);
                return null;
            }
        }
        counts.countPut(false);
        return null;
    }

    void evict(final Object key) {
        final Entries.Address address = entries.addressOf(key);
        paths.repeatInSubscribersTransaction(writes -> writes.evictAtEnd(key, address));
        paths.current().evict(key, address);
        misses.forgetOfThisThread(address.name());
        counts.removals().increment();
    }

    void clear() {
        paths.repeatInSubscribersTransaction(DeferredWrites::clearAtEnd);
        paths.current().clear();
        misses.forgetOfThisThread();
    }
}
