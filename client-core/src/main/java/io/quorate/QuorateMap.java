package io.quorate;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Typed values under a key prefix: the map {@code users} keeps {@code ada} in the key {@code users/ada}. Get one from
 * {@link QuorateClient#map}, or implement it as a fake for tests. {@link AsyncQuorateClient#map} has the same with futures.
 *
 * <pre>{@code
 * QuorateMap<Long> scores = client.map("scores", Codec.LONG);
 * scores.put("ada", 42L);
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe. Calls block like those of {@link QuorateClient}, and have its guarantees and errors.
 *
 * @param <V> the values
 */
public interface QuorateMap<V> {

    /**
     * Reads a key.
     *
     * @param key without the prefix
     * @return the value, if there is one
     * @throws io.quorate.error.UndecodableValueException if the codec cannot read what is stored
     */
    Optional<V> get(String key);

    /**
     * Writes a value, whatever the key holds.
     *
     * @param key without the prefix
     * @param value not null
     */
    void put(String key, V value);

    /**
     * Deletes the value of a key, if it has one.
     *
     * @param key without the prefix
     */
    void delete(String key);

    /**
     * Reads many keys, in parallel. It is no snapshot.
     *
     * @param keys the keys
     * @return the keys that have a value, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails
     * @throws io.quorate.error.UndecodableValueException if the codec cannot read what is stored; {@link #getEntries} still has the other keys
     * @since 0.7.0
     */
    Map<String, V> getAll(Collection<String> keys);

    /**
     * Writes many keys, in parallel. It is no transaction.
     *
     * @param entries keys and their values
     * @throws io.quorate.error.BatchFailedException if any key fails
     * @since 0.7.0
     */
    void putAll(Map<String, V> entries);

    /**
     * Deletes many keys, in the way that {@link #putAll} writes them.
     *
     * @param keys the keys
     * @throws io.quorate.error.BatchFailedException if any key fails
     * @since 0.7.0
     */
    void deleteAll(Collection<String> keys);

    /**
     * Reads a key with its version.
     *
     * @param key without the prefix
     * @return the entry, if there is one
     * @since 0.10.0
     */
    default Optional<MapEntry<V>> getEntry(final String key) {
        throw MapFormat.lackedBy(this, "getEntry");
    }

    /**
     * Like {@link #getAll}, with versions. A value that cannot be decoded fails only its own {@link MapEntry#value()}.
     *
     * @param keys the keys
     * @return the keys that have a value, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails
     * @since 0.10.0
     */
    default Map<String, MapEntry<V>> getEntries(final Collection<String> keys) {
        throw MapFormat.lackedBy(this, "getEntries");
    }

    /**
     * Walks over the map, with the promise and the cost of {@link QuorateClient#scan(String)}.
     *
     * @return a lazy stream, in no order; close it
     * @since 0.10.0
     */
    default Stream<MapEntry<V>> entries() {
        return entries(ScanOptions.DEFAULT);
    }

    /**
     * Like {@link #entries()}, with options.
     *
     * @param options the part, the cursor, and the timeout of a page
     * @return a lazy stream, in no order; close it
     * @since 0.10.0
     */
    default Stream<MapEntry<V>> entries(final ScanOptions options) {
        throw MapFormat.lackedBy(this, "entries");
    }

    /**
     * Reads one page of {@link #entries()}. On Redis, that page has all entries.
     *
     * @param options the part, the cursor, and the timeout of a page
     * @return the page, with the cursor of the next
     * @since 0.11.0
     */
    default ScanPage<MapEntry<V>> scanPage(final ScanOptions options) {
        throw MapFormat.lackedBy(this, "scanPage");
    }

    /**
     * Like {@link #entries()}, but the nodes send no values.
     *
     * @return the keys, without the prefix; close the stream
     * @since 0.10.0
     */
    default Stream<String> keys() {
        return entries(ScanOptions.DEFAULT.keysOnly()).map(MapEntry::key);
    }
}
