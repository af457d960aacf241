package io.quorate;

import java.util.Optional;

/**
 * Typed values under a key prefix: the map {@code users} keeps {@code ada} in the key {@code users/ada}. Get one from
 * {@link QuorateClient#map}, or implement it as a fake for tests.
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
}
