package io.quorate;

import io.quorate.call.internal.Values;
import io.quorate.error.BatchFailedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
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

    List<byte[]> values() {
        return values;
    }

    <T> ByteEntries<T> entries() {
        return new ByteEntries<>(keys, values);
    }

    Map<String, V> plainValues(final List<KeyResult<GetResult>> results) {
        return decode(results, format::decode);
    }

    Map<String, V> atomicValues(final List<KeyResult<AtomicValue>> results) {
        return decode(results, format::decode);
    }

    private <T> Map<String, V> decode(
            final List<KeyResult<T>> results, final BiFunction<String, T, Optional<V>> decoder) {
        check(results, Outcome.NOT_APPLIED);
        final Map<String, V> found = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            final String name = names.get(i);
            decoder.apply(name, results.get(i).orElseThrow()).ifPresent(value -> found.put(name, value));
        }
        return Collections.unmodifiableMap(found);
    }

    void checkWrites(final List<? extends KeyResult<?>> results) {
        check(results, results.stream().allMatch(MapBatch::isNotApplied) ? Outcome.NOT_APPLIED : Outcome.INDETERMINATE);
    }

    private static boolean isNotApplied(final KeyResult<?> result) {
        final QuorateException error = result.error();
        return error != null && error.outcome() == Outcome.NOT_APPLIED;
    }

    private void check(final List<? extends KeyResult<?>> results, final Outcome outcome) {
        final Map<String, QuorateException> failures = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            final QuorateException error = results.get(i).error();
            if (error != null) {
                failures.put(names.get(i), error);
            }
        }
        if (!failures.isEmpty()) {
            final QuorateException first = failures.values().iterator().next();
            final boolean isRetryable =
                    outcome == Outcome.NOT_APPLIED && failures.values().stream().allMatch(QuorateException::retryable);
            throw new BatchFailedException(
                    failures.size() + " of " + names.size() + " keys of map " + format.name()
                            + " have failed, see failures(); the first: " + first.getMessage(),
                    failures,
                    new ErrorDetails(outcome, null, isRetryable, List.of(), first));
        }
    }
}
