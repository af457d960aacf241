package io.quorate;

import io.quorate.version.Version;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A {@link QuorateMap} of atomic keys. Get one from {@link AtomicKeys#map}; it has the TTL and the timeout of that view.
 *
 * @param <V> the values
 */
public interface AtomicMap<V> extends QuorateMap<V> {

    /**
     * Writes a value if the key has none.
     *
     * @param key without the prefix
     * @param value not null
     * @return whether it was written
     */
    boolean putIfAbsent(String key, V value);

    /**
     * Replaces a value by a function of it, as {@link AtomicKeys#update(String, UnaryOperator)} does. The function may run several
     * times, and on a thread that the client needs: it must be quick, take no locks, and have no side effects.
     *
     * @param key without the prefix
     * @param function takes the present value, or null; returns the new one, or null to delete it
     * @return the new value, if there is one
     * @throws io.quorate.error.UndecodableValueException if the codec cannot read what is stored, or the new value; nothing is changed
     * @throws io.quorate.error.ValidationException if a codec for JSON would lose a part of the new or of the stored value; nothing is changed
     */
    Optional<V> update(String key, UnaryOperator<@Nullable V> function);

    /**
     * Stores a value by {@link AtomicKeys#set(String, String)}, which is faster and weaker than a put.
     *
     * @param key the key
     * @param value the value
     */
    void set(String key, V value);

    /**
     * Like {@link #putAll}, by {@link #set}.
     *
     * @param entries keys and their values
     * @throws io.quorate.error.BatchFailedException if any key fails
     * @since 0.7.0
     */
    void setAll(Map<String, V> entries);

    /**
     * Like {@link #putIfAbsent}, but tells the value that is present.
     *
     * @param key without the prefix
     * @param value not null
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default MapResult<V> putIfAbsentEntry(final String key, final V value) {
        throw MapFormat.lackedBy(this, "putIfAbsentEntry");
    }

    /**
     * Like {@link #update}, but also tells the previous value, and the versions.
     *
     * @param key without the prefix
     * @param function takes the present value, or null; returns the new one, or null to delete it
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default MapResult<V> updateEntry(final String key, final UnaryOperator<@Nullable V> function) {
        throw MapFormat.lackedBy(this, "updateEntry");
    }

    /**
     * Like {@link #updateEntry}, but leaves the key alone unless a condition holds, as {@link AtomicKeys#updateIf(String, Predicate, UnaryOperator)} does.
     *
     * @param key without the prefix
     * @param condition takes the present value, or null
     * @param function maps that value to the new one; null stands for no value
     * @return whether the condition held, and what the key holds and held
     * @since 0.11.0
     */
    default MapResult<V> updateIf(
            final String key, final Predicate<@Nullable V> condition, final UnaryOperator<@Nullable V> function) {
        throw MapFormat.lackedBy(this, "updateIf");
    }

    /**
     * Writes a value if the key still has a version. As {@link #update} does, it keeps the stored properties that the codec does not know, and fails
     * if the stored value cannot be decoded. The key gets the TTL of this map.
     *
     * @param key without the prefix
     * @param value not null
     * @param expected the version of an entry
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default MapResult<V> replace(final String key, final V value, final Version expected) {
        throw MapFormat.lackedBy(this, "replace");
    }

    /**
     * Deletes a value if the key still has a version.
     *
     * @param key without the prefix
     * @param expected the version of an entry
     * @return whether it was applied, and what the key holds and held
     * @since 0.10.0
     */
    default MapResult<V> delete(final String key, final Version expected) {
        throw MapFormat.lackedBy(this, "delete");
    }
}
