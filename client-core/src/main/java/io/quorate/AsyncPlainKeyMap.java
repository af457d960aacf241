package io.quorate;

import static io.quorate.ApiFutures.converted;
import static io.quorate.ApiFutures.started;
import static io.quorate.ApiFutures.withoutResult;
import static io.quorate.PlainKeyMap.WITHOUT_PREVIOUS;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** {@link PlainKeyMap} with futures. */
record AsyncPlainKeyMap<V>(AsyncQuorateClient client, MapFormat<V> format) implements AsyncQuorateMap<V> {

    @Override
    public CompletableFuture<Optional<V>> get(final String key) {
        return converted(() -> client.get(format.key(key)), found -> format.decode(key, found));
    }

    @Override
    public CompletableFuture<@Nullable Void> put(final String key, final V value) {
        return withoutResult(() -> client.put(format.key(key), format.encode(value), WITHOUT_PREVIOUS));
    }

    @Override
    public CompletableFuture<@Nullable Void> delete(final String key) {
        return withoutResult(() -> client.delete(format.key(key), WITHOUT_PREVIOUS));
    }

    @Override
    public CompletableFuture<Map<String, V>> getAll(final Collection<String> names) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, names);
            return converted(() -> client.getAllBytes(batch.keys(), CallOptions.DEFAULT), batch::plainValues);
        });
    }

    @Override
    public CompletableFuture<@Nullable Void> putAll(final Map<String, V> entries) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, entries);
            return withoutResult(() -> client.futures().puts(batch.entries(), WITHOUT_PREVIOUS));
        });
    }

    @Override
    public CompletableFuture<@Nullable Void> deleteAll(final Collection<String> names) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, names);
            return withoutResult(() -> client.futures().deletes(batch.entries(), WITHOUT_PREVIOUS));
        });
    }

    @Override
    public CompletableFuture<Optional<MapEntry<V>>> getEntry(final String key) {
        return converted(() -> client.get(format.key(key)), found -> format.entryOf(key, found));
    }

    @Override
    public CompletableFuture<Map<String, MapEntry<V>>> getEntries(final Collection<String> names) {
        return started(() -> {
            final MapBatch<V> batch = new MapBatch<>(format, names);
            return converted(() -> client.getAllBytes(batch.keys(), CallOptions.DEFAULT), batch::plainEntries);
        });
    }

    @Override
    public CompletableFuture<ScanPage<MapEntry<V>>> scan(final ScanOptions options) {
        return started(() -> client.scans().page(format.prefix(), options, format::entryOf));
    }
}
