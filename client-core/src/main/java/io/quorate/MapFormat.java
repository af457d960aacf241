package io.quorate;

import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.Values;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.RedactedException;
import io.quorate.error.UndecodableValueException;
import io.quorate.scan.internal.FoundKey;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How a map stores its keys and values.
 *
 * @param <V> the values
 * @param name the prefix of its keys, without the separator
 * @param codec for its values
 */
record MapFormat<V>(String name, Codec<V> codec) {

    private static final char SEPARATOR = '/';

    MapFormat {
        Objects.requireNonNull(codec, "codec");
        if (name.isEmpty() || name.indexOf(SEPARATOR) >= 0) {
            throw new IllegalArgumentException("map name=\"" + name
                    + "\" must not be empty or have a /, so that no two maps share a key: use a name like users");
        }
    }

    byte[] key(final String key) {
        return Values.encode("key", name + SEPARATOR + Objects.requireNonNull(key, "key"));
    }

    byte[] prefix() {
        return key("");
    }

    /** Null for a key that is no text, which no call of a map can have written, or can name. */
    @Nullable
    MapEntry<V> entryOf(final FoundKey found) {
        final String whole = new String(found.key(), StandardCharsets.UTF_8);
        if (!Arrays.equals(found.key(), whole.getBytes(StandardCharsets.UTF_8))) {
            return null;
        }
        return entryOf(whole.substring(name.length() + 1), found.value(), found.version(), found.expiresAt());
    }

    Optional<MapEntry<V>> entryOf(final String key, final GetResult result) {
        return result.found()
                ? Optional.of(entryOf(key, result.value(), Objects.requireNonNull(result.version()), null))
                : Optional.empty();
    }

    Optional<MapEntry<V>> entryOf(final String key, final AtomicValue value) {
        return value.found()
                ? Optional.of(entryOf(key, value.bytes(), Objects.requireNonNull(value.version()), value.expiresAt()))
                : Optional.empty();
    }

    private MapEntry<V> entryOf(
            final String key, final byte @Nullable [] bytes, final Version version, final @Nullable Instant expiresAt) {
        // A copy each time, since a codec may keep its array.
        final Supplier<V> value = () -> decode(key, bytes == null ? null : bytes.clone(), version)
                .orElseThrow(
                        () -> new IllegalStateException("a scan of keys alone has no values: leave out keysOnly()"));
        return new MapEntry<>(key, value, version, expiresAt);
    }

    MapResult<V> resultOf(final String key, final AtomicResult result) {
        return new MapResult<>(result.applied(), entryOf(key, result.value()), entryOf(key, result.previous()));
    }

    /** The stored value is read as for an update, so that the codec can keep what its class does not know. */
    CallFuture<AtomicResult> replace(final AtomicCalls calls, final String key, final V value, final Version expected) {
        // Encoded now, since the caller may change the object while the call is under way.
        final byte[] encoded = encodeUpdate(key, null, value);
        return calls.replaceVersioned(
                key(key), encoded, expected, onBytes(key, stored -> codec.decode(encoded.clone())));
    }

    byte[] encode(final V value) {
        Objects.requireNonNull(value, "value is null: to remove a value, call delete");
        return present(codec.encode(value));
    }

    /** An update would take null for a delete. */
    private static byte[] present(final byte[] encoded) {
        return Objects.requireNonNull(encoded, "the codec has encoded a value as null: return its bytes");
    }

    /** For a write that returns what it has stored: failing to decode that afterwards would report an applied write as not applied. */
    private byte[] encodeUpdate(final String key, final byte @Nullable [] stored, final V value) {
        final byte[] bytes = (stored == null ? encode(value) : present(codec.encodeUpdate(stored, value))).clone();
        try {
            Objects.requireNonNull(codec.decode(bytes.clone()), "the codec has returned null");
        } catch (final Exception e) {
            throw new UndecodableValueException(
                    "the new value of key \"" + KeyText.of(key(key)) + "\", " + bytes.length
                            + " bytes, was not written: use a codec that decodes what it encodes",
                    name + SEPARATOR + key,
                    new ErrorDetails(Outcome.NOT_APPLIED, null, false, List.of(), RedactedException.of(e)));
        }
        return bytes;
    }

    /** The value of a key that has these bytes; empty if it has none. */
    Optional<V> decode(final String key, final byte @Nullable [] bytes, final @Nullable Version version) {
        if (bytes == null) {
            return Optional.empty();
        }
        return Optional.of(Values.decode(() -> key(key), bytes, version, codec::decode));
    }

    Optional<V> decode(final String key, final GetResult result) {
        return decode(key, result.value(), result.version());
    }

    Optional<V> decode(final String key, final AtomicValue value) {
        return decode(key, value.bytes(), value.version());
    }

    /** An update function on bytes. It takes their version for its errors. */
    Function<@Nullable Version, UnaryOperator<byte @Nullable []>> onBytes(
            final String key, final UnaryOperator<@Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return version -> bytes -> {
            // A codec may keep the array that it decodes, and the function may then change it.
            final byte[] stored = bytes == null ? null : bytes.clone();
            final V next = function.apply(decode(key, bytes, version).orElse(null));
            return next == null ? null : encodeUpdate(key, stored, next);
        };
    }

    Optional<V> decodeUpdate(final String key, final AtomicResult result) {
        try {
            return decode(key, result.value());
        } catch (final UndecodableValueException e) {
            // Only an inconsistent codec fails here: it decoded the same bytes before the write.
            throw new UndecodableValueException(
                    "the update of key \"" + KeyText.of(key(key))
                            + "\" was applied, but then its codec failed: do not repeat it",
                    e.key(),
                    new ErrorDetails(Outcome.INDETERMINATE, result.value().version(), false, List.of(), e.getCause()));
        }
    }

    /** A fake map for tests need not implement what its tests do not call. */
    static UnsupportedOperationException lackedBy(final Object map, final String method) {
        return new UnsupportedOperationException(map.getClass().getName() + " does not implement " + method);
    }
}
