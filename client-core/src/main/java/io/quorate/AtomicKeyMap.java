package io.quorate;

import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.version.Version;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A map over atomic keys.
 *
 * @param <V> the values
 * @param view stores them
 * @param format of keys and values
 */
record AtomicKeyMap<V>(AtomicKeys view, MapFormat<V> format) implements AtomicMap<V> {

    @Override
    public Optional<V> get(final String key) {
        return format.decode(key, view.get(format.key(key)));
    }

    @Override
    public void put(final String key, final V value) {
        view.put(format.key(key), format.encode(value));
    }

    @Override
    public void set(final String key, final V value) {
        view.set(format.key(key), format.encode(value));
    }

    @Override
    public void delete(final String key) {
        view.delete(format.key(key));
    }

    @Override
    public boolean putIfAbsent(final String key, final V value) {
        return view.putIfAbsent(format.key(key), format.encode(value)).applied();
    }

    @Override
    public Optional<V> update(final String key, final UnaryOperator<@Nullable V> function) {
        final MapUpdate<V> update = new MapUpdate<>(format, key, function);
        return update.valueOf(view.call("update", update::start));
    }

    @Override
    public MapResult<V> updateIf(
            final String key, final Predicate<@Nullable V> condition, final UnaryOperator<@Nullable V> function) {
        return format.resultOf(key, view.call("updateIf", new MapUpdate<>(format, key, condition, function)::start));
    }

    @Override
    public Map<String, V> getAll(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        return batch.atomicValues(view.call("getAll", calls -> calls.batches().getAllForMap(batch.entries())));
    }

    @Override
    public void putAll(final Map<String, V> entries) {
        final MapBatch<V> batch = new MapBatch<>(format, entries);
        view.call("putAll", calls -> calls.batches().putAll(batch.entries()));
    }

    @Override
    public void setAll(final Map<String, V> entries) {
        final MapBatch<V> batch = new MapBatch<>(format, entries);
        view.call("setAll", calls -> calls.batches().setAll(batch.entries()));
    }

    @Override
    public void deleteAll(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        view.call("deleteAll", calls -> calls.batches().deleteAll(batch.entries()));
    }

    @Override
    public Optional<MapEntry<V>> getEntry(final String key) {
        return format.entryOf(key, view.get(format.key(key)));
    }

    @Override
    public Map<String, MapEntry<V>> getEntries(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        return batch.atomicEntries(
                view.call("getEntries", calls -> calls.batches().getAllForMap(batch.entries())));
    }

    @Override
    public Stream<MapEntry<V>> entries(final ScanOptions options) {
        return view.scans().stream(format.prefix(), options, format::entryOf);
    }

    @Override
    public ScanPage<MapEntry<V>> scanPage(final ScanOptions options) {
        return view.scans().awaitPage(format.prefix(), options, format::entryOf);
    }

    @Override
    public MapResult<V> putIfAbsentEntry(final String key, final V value) {
        return format.resultOf(
                key,
                view.call(
                        "putIfAbsentEntry",
                        calls -> calls.put(format.key(key), format.encode(value).clone(), Changes::ifAbsent)));
    }

    @Override
    public MapResult<V> updateEntry(final String key, final UnaryOperator<@Nullable V> function) {
        return format.resultOf(key, view.call("updateEntry", new MapUpdate<>(format, key, function)::start));
    }

    @Override
    public MapResult<V> replace(final String key, final V value, final Version expected) {
        return format.resultOf(key, view.call("replace", calls -> format.replace(calls, key, value, expected)));
    }

    @Override
    public MapResult<V> delete(final String key, final Version expected) {
        return format.resultOf(
                key,
                view.call(
                        "delete",
                        calls -> calls.change(format.key(key), null, Changes.ifVersion(expected, Changes.DELETE))));
    }
}
