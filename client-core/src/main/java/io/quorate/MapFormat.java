package io.quorate;

import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.CheckingCodec;
import io.quorate.call.internal.CheckingCodec.Encoded;
import io.quorate.call.internal.MapCoding;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a map stores its keys and values.
 *
 * @param <V> the values
 * @param name the prefix of its keys, without the separator
 * @param codec for its values
 */
record MapFormat<V>(String name, Codec<V> codec) implements MapCoding<V> {

    private static final char SEPARATOR = '/';

    MapFormat {
        Objects.requireNonNull(codec, "codec");
        if (name.isEmpty() || name.indexOf(SEPARATOR) >= 0) {
            throw new IllegalArgumentException("map name=\"" + name
                    + "\" must not be empty or have a /, so that no two maps share a key: use a name like users");
        }
    }

    @Override
    public byte[] key(final String key) {
        return Values.encode("key", name + SEPARATOR + Objects.requireNonNull(key, "key"));
    }

    byte[] prefix() {
        return key("");
    }

    @Override
    public @Nullable String textOf(final byte[] wholeKey) {
        final String whole = new String(wholeKey, StandardCharsets.UTF_8);
        return Arrays.equals(wholeKey, whole.getBytes(StandardCharsets.UTF_8))
                ? whole.substring(name.length() + 1)
                : null;
    }

    /** Null for a key that is no text. */
    @Nullable
    MapEntry<V> entryOf(final FoundKey found) {
        final String key = textOf(found.key());
        return key == null ? null : entryOf(key, found.value(), found.version(), found.expiresAt());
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
        final byte[] encoded = encodeUpdate(key, null, value).bytes();
        return calls.replaceTyped(
                key(key), encoded, expected, new MapUpdate<>(this, key, stored -> codec.decode(encoded.clone())));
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
    @Override
    @SuppressWarnings("unchecked") // a codec checks its own values
    public Encoded<V> encodeUpdate(final String key, final byte @Nullable [] stored, final V value) {
        if (codec instanceof CheckingCodec<?> checking) {
            return ((CheckingCodec<V>) checking).encodeChecked(stored, value);
        }
        final byte[] bytes = (stored == null ? encode(value) : present(codec.encodeUpdate(stored, value))).clone();
        try {
            return new Encoded<>(
                    bytes, Objects.requireNonNull(codec.decode(bytes.clone()), "the codec has returned null"));
        } catch (final Exception e) {
            throw new UndecodableValueException(
                    "the new value of key \"" + KeyText.of(key(key)) + "\", " + bytes.length
                            + " bytes, was not written: use a codec that decodes what it encodes",
                    name + SEPARATOR + key,
                    new ErrorDetails(Outcome.NOT_APPLIED, null, false, List.of(), RedactedException.of(e)));
        }
    }

    @Override
    public Optional<V> decode(final String key, final byte @Nullable [] bytes, final @Nullable Version version) {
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

    /** A fake map for tests need not implement what its tests do not call. */
    static UnsupportedOperationException lackedBy(final Object map, final String method) {
        return new UnsupportedOperationException(map.getClass().getName() + " does not implement " + method);
    }
}
