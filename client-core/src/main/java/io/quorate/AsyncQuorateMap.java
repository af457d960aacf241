package io.quorate;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * {@link QuorateMap} with futures. Get one from {@link AsyncQuorateClient#map}.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. Values are decoded where futures complete, so the codec must not block. Futures fail with what
 * the blocking calls throw. A write whose future is cancelled may have been applied.
 *
 * @param <V> the type of its values
 * @since 0.7.0
 */
public interface AsyncQuorateMap<V> {

    /**
     * Like {@link QuorateMap#get}.
     *
     * @param key the key within the map
     * @return the value, if there is one
     */
    CompletableFuture<Optional<V>> get(String key);

    /**
     * Like {@link QuorateMap#put}.
     *
     * @param key the key within the map
     * @param value the new value
     * @return a future of its end
     */
    CompletableFuture<@Nullable Void> put(String key, V value);

    /**
     * Like {@link QuorateMap#delete}.
     *
     * @param key the key within the map
     * @return a future of its end
     */
    CompletableFuture<@Nullable Void> delete(String key);

    /**
     * Like {@link QuorateMap#getAll}.
     *
     * @param keys the keys
     * @return the keys that have a value, in the order given
     */
    CompletableFuture<Map<String, V>> getAll(Collection<String> keys);

    /**
     * Like {@link QuorateMap#putAll}.
     *
     * @param entries keys and their values
     * @return a future of its end
     */
    CompletableFuture<@Nullable Void> putAll(Map<String, V> entries);

    /**
     * Like {@link QuorateMap#deleteAll}.
     *
     * @param keys the keys
     * @return a future of its end
     */
    CompletableFuture<@Nullable Void> deleteAll(Collection<String> keys);

    /**
     * Like {@link QuorateMap#getEntry}.
     *
     * @param key without the prefix
     * @return the entry, if there is one
     * @since 0.10.0
     */
    default CompletableFuture<Optional<MapEntry<V>>> getEntry(final String key) {
        throw MapFormat.lackedBy(this, "getEntry");
    }

    /**
     * Like {@link QuorateMap#getEntries}.
     *
     * @param keys the keys
     * @return the keys that have a value, in the order given
     * @since 0.10.0
     */
    default CompletableFuture<Map<String, MapEntry<V>>> getEntries(final Collection<String> keys) {
        throw MapFormat.lackedBy(this, "getEntries");
    }

    /**
     * Reads one page of {@link QuorateMap#entries()}.
     *
     * @param options the part, the cursor, and the timeout of a page
     * @return the page, with the cursor of the next
     * @since 0.10.0
     */
    default CompletableFuture<ScanPage<MapEntry<V>>> scan(final ScanOptions options) {
        throw MapFormat.lackedBy(this, "scan");
    }
}
