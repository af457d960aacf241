package io.quorate;

import io.quorate.version.Version;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * {@link AtomicMap} with futures. Get one from {@link AsyncAtomicKeys#map}.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. Values are decoded where futures complete, so the codec must not block. Futures fail with what
 * the blocking calls throw. A write whose future is cancelled may have been applied.
 *
 * @param <V> the type of its values
 * @since 0.7.0
 */
public interface AsyncAtomicMap<V> extends AsyncQuorateMap<V> {

    /**
     * Like {@link AtomicMap#putIfAbsent}.
     *
     * @param key the key within the map
     * @param value the new value
     * @return whether it has written the value
     */
    CompletableFuture<Boolean> putIfAbsent(String key, V value);

    /**
     * Like {@link AtomicMap#update}.
     *
     * @param key the key within the map
     * @param function gets and returns null for no value
     * @return the new value, if there is one
     */
    CompletableFuture<Optional<V>> update(String key, UnaryOperator<@Nullable V> function);

    /**
     * Like {@link AtomicMap#set}.
     *
     * @param key the key within the map
     * @param value the new value
     * @return a future of its end
     */
    CompletableFuture<@Nullable Void> set(String key, V value);

    /**
     * Like {@link AtomicMap#setAll}.
     *
     * @param entries keys and their values
     * @return a future of its end
     */
    CompletableFuture<@Nullable Void> setAll(Map<String, V> entries);

    /**
     * Like {@link AtomicMap#putIfAbsentEntry}.
     *
     * @param key without the prefix
     * @param value not null
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default CompletableFuture<MapResult<V>> putIfAbsentEntry(final String key, final V value) {
        throw MapFormat.lackedBy(this, "putIfAbsentEntry");
    }

    /**
     * Like {@link AtomicMap#updateEntry}.
     *
     * @param key without the prefix
     * @param function takes the present value, or null; returns the new one, or null to delete it
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default CompletableFuture<MapResult<V>> updateEntry(final String key, final UnaryOperator<@Nullable V> function) {
        throw MapFormat.lackedBy(this, "updateEntry");
    }

    /**
     * Like {@link AtomicMap#updateIf}.
     *
     * @param key without the prefix
     * @param condition takes the present value, or null
     * @param function maps that value to the new one; null stands for no value
     * @return whether the condition held, and what the key holds and held
     * @since 0.11.0
     */
    default CompletableFuture<MapResult<V>> updateIf(
            final String key, final Predicate<@Nullable V> condition, final UnaryOperator<@Nullable V> function) {
        throw MapFormat.lackedBy(this, "updateIf");
    }

    /**
     * Like {@link AtomicMap#replace}.
     *
     * @param key without the prefix
     * @param value not null
     * @param expected the version of an entry
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default CompletableFuture<MapResult<V>> replace(final String key, final V value, final Version expected) {
        throw MapFormat.lackedBy(this, "replace");
    }

    /**
     * Like {@link AtomicMap#delete(String, Version)}.
     *
     * @param key without the prefix
     * @param expected the version of an entry
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default CompletableFuture<MapResult<V>> delete(final String key, final Version expected) {
        throw MapFormat.lackedBy(this, "delete");
    }
}
