package io.quorate;

import static io.quorate.ApiFutures.converted;
import static io.quorate.ApiFutures.started;
import static io.quorate.ApiFutures.withoutResult;

import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.version.Version;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** {@link AtomicKeyMap} with futures. */
record AsyncAtomicKeyMap<V>(AtomicCalls calls, MapFormat<V> format) implements AsyncAtomicMap<V> {

    @Override
    public CompletableFuture<Optional<V>> get(final String key) {
        return converted(() -> calls.get(format.key(key)), found -> format.decode(key, found));
    }

    @Override
    public CompletableFuture<@Nullable Void> put(final String key, final V value) {
        return withoutResult(() -> keys().put(format.key(key), format.encode(value)));
    }

    @Override
    public CompletableFuture<@Nullable Void> set(final String key, final V value) {
        return withoutResult(() -> keys().set(format.key(key), format.encode(value)));
    }

    @Override
    public CompletableFuture<@Nullable Void> delete(final String key) {
        return withoutResult(() -> keys().delete(format.key(key)));
    }

    @Override
    public CompletableFuture<Boolean> putIfAbsent(final String key, final V value) {
        return converted(() -> keys().putIfAbsent(format.key(key), format.encode(value)), AtomicResult::applied);
    }

    @Override
    public CompletableFuture<Optional<V>> update(final String key, final UnaryOperator<@Nullable V> function) {
        return started(() -> {
            final MapUpdate<V> update = new MapUpdate<>(format, key, function);
            return converted(() -> update.start(calls), update::valueOf);
        });
    }

    @Override
    public CompletableFuture<MapResult<V>> updateIf(
            final String key, final Predicate<@Nullable V> condition, final UnaryOperator<@Nullable V> function) {
        return converted(
                () -> new MapUpdate<>(format, key, condition, function).start(calls),
                result -> format.resultOf(key, result));
    }

    @Override
    public CompletableFuture<Map<String, V>> getAll(final Collection<String> names) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, names);
            return converted(() -> calls.batches().getAllForMap(batch.entries()), batch::atomicValues);
        });
    }

    @Override
    public CompletableFuture<@Nullable Void> putAll(final Map<String, V> entries) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, entries);
            return withoutResult(() -> calls.batches().putAll(batch.entries()));
        });
    }

    @Override
    public CompletableFuture<@Nullable Void> setAll(final Map<String, V> entries) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, entries);
            return withoutResult(() -> calls.batches().setAll(batch.entries()));
        });
    }

    @Override
    public CompletableFuture<@Nullable Void> deleteAll(final Collection<String> names) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, names);
            return withoutResult(() -> calls.batches().deleteAll(batch.entries()));
        });
    }

    private AsyncAtomicKeys keys() {
        return new AsyncAtomicKeys(calls);
    }

    @Override
    public CompletableFuture<Optional<MapEntry<V>>> getEntry(final String key) {
        return converted(() -> calls.get(format.key(key)), found -> format.entryOf(key, found));
    }

    @Override
    public CompletableFuture<Map<String, MapEntry<V>>> getEntries(final Collection<String> names) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, names);
            return converted(() -> calls.batches().getAllForMap(batch.entries()), batch::atomicEntries);
        });
    }

    @Override
    public CompletableFuture<ScanPage<MapEntry<V>>> scan(final ScanOptions options) {
        return started(() -> calls.scans().page(format.prefix(), options, format::entryOf));
    }

    @Override
    public CompletableFuture<MapResult<V>> putIfAbsentEntry(final String key, final V value) {
        return converted(
                () -> calls.put(format.key(key), format.encode(value).clone(), Changes::ifAbsent),
                result -> format.resultOf(key, result));
    }

    @Override
    public CompletableFuture<MapResult<V>> updateEntry(final String key, final UnaryOperator<@Nullable V> function) {
        return converted(
                () -> new MapUpdate<>(format, key, function).start(calls), result -> format.resultOf(key, result));
    }

    @Override
    public CompletableFuture<MapResult<V>> replace(final String key, final V value, final Version expected) {
        return converted(() -> format.replace(calls, key, value, expected), result -> format.resultOf(key, result));
    }

    @Override
    public CompletableFuture<MapResult<V>> delete(final String key, final Version expected) {
        return converted(
                () -> calls.change(format.key(key), null, Changes.ifVersion(expected, Changes.DELETE)),
                result -> format.resultOf(key, result));
    }
}
