package io.quorate;

import io.quorate.call.internal.Values;
import io.quorate.error.BatchFailedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The keys of one batch of a typed map. All are encoded before any is sent, so a codec that throws writes nothing.
 *
 * @param <V> the type of the map's values
 */
final class MapBatch<V> {

    private final MapFormat<V> format;
    private final List<String> names = new ArrayList<>();
    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> values = new ArrayList<>();

    MapBatch(final MapFormat<V> format, final Collection<String> names) {
        this.format = format;
        new LinkedHashSet<>(names).forEach(name -> add(name, Values.EMPTY));
    }

    MapBatch(final MapFormat<V> format, final Map<String, V> entries) {
        this.format = format;
        // A codec may return the caller's array, or reuse its own.
        entries.forEach((name, value) -> add(name, format.encode(value).clone()));
    }

    private void add(final String name, final byte[] value) {
        names.add(name);
        keys.add(format.key(name));
        values.add(value);
    }

    List<byte[]> keys() {
        return keys;
    }

    <T> ByteEntries<T> entries() {
        return new ByteEntries<T>(keys, values) {
            @Override
            BatchFailedException failureOfWrites() {
                return BatchFailures.ofWrites(what(), names, result());
            }
        };
    }

    Map<String, V> plainValues(final List<KeyResult<GetResult>> results) {
        return decode(results, format::decode);
    }

    Map<String, V> atomicValues(final List<KeyResult<AtomicValue>> results) {
        return decode(results, format::decode);
    }

    Map<String, MapEntry<V>> plainEntries(final List<KeyResult<GetResult>> results) {
        return decode(results, format::entryOf);
    }

    Map<String, MapEntry<V>> atomicEntries(final List<KeyResult<AtomicValue>> results) {
        return decode(results, format::entryOf);
    }

    private <T, E> Map<String, E> decode(
            final List<KeyResult<T>> results, final BiFunction<String, T, Optional<E>> decoder) {
        if (!results.stream().allMatch(KeyResult::isOk)) {
            throw BatchFailures.ofReads(what(), names, results);
        }
        final Map<String, E> found = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            final String name = names.get(i);
            decoder.apply(name, results.get(i).orElseThrow()).ifPresent(value -> found.put(name, value));
        }
        return Collections.unmodifiableMap(found);
    }

    private String what() {
        return "keys of map " + format.name();
    }
}
