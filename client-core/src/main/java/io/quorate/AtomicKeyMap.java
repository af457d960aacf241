package io.quorate;

import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.UndecodableValueException;
import io.quorate.validation.KeyText;
import java.util.List;
import java.util.Objects;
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
        return decode(key, keys.get(format.key(key)));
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
        Objects.requireNonNull(function, "function");
        final AtomicResult result = keys.updateVersioned(format.key(key), version -> bytes -> {
            final V next = function.apply(format.decode(key, bytes, version).orElse(null));
            return next == null ? null : format.encodeReadable(key, next);
        });
        try {
            return decode(key, result.value());
        } catch (final UndecodableValueException e) {
            // Only an inconsistent codec fails here: it decoded the same bytes before the write.
            throw new UndecodableValueException(
                    "the update of key \"" + KeyText.of(format.key(key))
                            + "\" was applied, but then its codec failed: do not repeat it",
                    e.key(),
                    new ErrorDetails(Outcome.INDETERMINATE, result.value().version(), false, List.of(), e.getCause()));
        }
    }

    private Optional<V> decode(final String key, final AtomicValue value) {
        return format.decode(key, value.bytes(), value.version());
    }
}
