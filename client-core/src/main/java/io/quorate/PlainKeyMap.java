package io.quorate;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A map over a client's plain keys.
 *
 * @param <V> the values
 * @param client stores them
 * @param format of keys and values
 */
record PlainKeyMap<V>(QuorateClient client, MapFormat<V> format) implements QuorateMap<V> {

    static final CallOptions WITHOUT_PREVIOUS = CallOptions.DEFAULT.withWantPrevious(false);

    @Override
    public Optional<V> get(final String key) {
        return format.decode(key, client.get(format.key(key)));
    }

    @Override
    public void put(final String key, final V value) {
        client.put(format.key(key), format.encode(value), WITHOUT_PREVIOUS);
    }

    @Override
    public void delete(final String key) {
        client.delete(format.key(key), WITHOUT_PREVIOUS);
    }

    @Override
    public Map<String, V> getAll(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        return batch.plainValues(client.getAllBytes(batch.keys(), CallOptions.DEFAULT));
    }

    @Override
    public void putAll(final Map<String, V> entries) {
        final MapBatch<V> batch = new MapBatch<>(format, entries);
        client.awaitBatch("putAll", futures -> futures.puts(batch.entries(), WITHOUT_PREVIOUS));
    }

    @Override
    public void deleteAll(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        client.awaitBatch("deleteAll", futures -> futures.deletes(batch.entries(), WITHOUT_PREVIOUS));
    }

    @Override
    public Optional<MapEntry<V>> getEntry(final String key) {
        return format.entryOf(key, client.get(format.key(key)));
    }

    @Override
    public Map<String, MapEntry<V>> getEntries(final Collection<String> names) {
        final MapBatch<V> batch = new MapBatch<>(format, names);
        return batch.plainEntries(client.getAllBytes(batch.keys(), CallOptions.DEFAULT));
    }

    @Override
    public Stream<MapEntry<V>> entries(final ScanOptions options) {
        return client.scans().stream(format.prefix(), options, format::entryOf);
    }

    @Override
    public ScanPage<MapEntry<V>> scanPage(final ScanOptions options) {
        return client.scans().awaitPage(format.prefix(), options, format::entryOf);
    }
}
