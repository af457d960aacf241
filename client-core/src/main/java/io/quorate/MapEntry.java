package io.quorate;

import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A key of a typed map, with its value and version. The value is decoded when it is asked for, so one that cannot be decoded hides no other entry.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param <V> the values
 * @since 0.10.0
 */
public final class MapEntry<V> {
    private final String key;
    private final Supplier<V> value;
    private final Version version;
    private final @Nullable Instant expiresAt;

    /**
     * Creates an entry, as a fake map for tests needs to.
     *
     * @param key without the prefix
     * @param value called by each {@link #value()}
     * @param version of the value
     * @param expiresAt null for never
     */
    public MapEntry(
            final String key, final Supplier<V> value, final Version version, final @Nullable Instant expiresAt) {
        this.key = key;
        this.value = value;
        this.version = version;
        this.expiresAt = expiresAt;
    }

    /** {@return the key, without the map's prefix} */
    public String key() {
        return key;
    }

    /**
     * Decodes the value, anew at each call.
     *
     * @return the value
     * @throws io.quorate.error.UndecodableValueException if the codec cannot read what is stored
     * @throws IllegalStateException in a scan of {@linkplain ScanOptions#keysOnly() keys alone}
     */
    public V value() {
        return value.get();
    }

    /** {@return the version of the value} */
    public Version version() {
        return version;
    }

    /** {@return when an atomic key expires; null for never} */
    public @Nullable Instant expiresAt() {
        return expiresAt;
    }

    /** Never shows the value. */
    @Override
    public String toString() {
        return KeyText.of(key.getBytes(StandardCharsets.UTF_8)) + ", version " + version;
    }
}
