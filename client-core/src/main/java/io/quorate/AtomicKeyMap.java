package io.quorate;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A map over atomic keys.
 *
 * @param <V> the values
 * @param keys store them
 * @param format of keys and values
 */
record AtomicKeyMap<V>(AtomicKeys keys, MapFormat<V> format) implements AtomicMap<V> {

    @Override
    public Optional<V> get(final String key) {
        return format.decode(key, keys.get(format.key(key)));
    }

    @Override
    public void put(final String key, final V value) {
        keys.put(format.key(key), format.encode(value));
    }

    @Override
    public void set(final String key, final V value) {
        keys.set(format.key(key), format.encode(value));
    }

    @Override
    public void delete(final String key) {
        keys.delete(format.key(key));
    }

    @Override
    public boolean putIfAbsent(final String key, final V value) {
        return keys.putIfAbsent(format.key(key), format.encode(value)).applied();
    }

    @Override
    public Optional<V> update(final String key, final UnaryOperator<@Nullable V> function) {
        return format.decodeUpdate(
                key,
                keys.call("update", calls -> calls.updateVersioned(format.key(key), format.onBytes(key, function))));
    }

    @Override
    public Map<String, V> getAll(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        return batch.atomicValues(keys.call("getAll", calls -> calls.batches().getAllForMap(batch.entries())));
    }

    @Override
    public void putAll(final Map<String, V> entries) {
        final MapBatch<V> batch = new MapBatch<>(format, entries);
        keys.call("putAll", calls -> calls.batches().putAll(batch.entries()));
    }

    @Override
    public void setAll(final Map<String, V> entries) {
        final MapBatch<V> batch = new MapBatch<>(format, entries);
        keys.call("setAll", calls -> calls.batches().setAll(batch.entries()));
    }

    @Override
    public void deleteAll(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        keys.call("deleteAll", calls -> calls.batches().deleteAll(batch.entries()));
    }
}
