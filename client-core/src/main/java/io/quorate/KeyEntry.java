package io.quorate;

import io.quorate.call.internal.Values;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A key that a scan has found.
 *
 * <p><b>Threads.</b> Immutable, unless you modify an array. <b>Ownership.</b> The arrays belong to the caller.
 *
 * @param keyBytes the whole key, with its prefix
 * @param value null in a scan of {@linkplain ScanOptions#keysOnly() keys alone}
 * @param version of the value, as a get reports it
 * @param expiresAt when an atomic key expires; null for never
 * @since 0.10.0
 */
@SuppressWarnings("ArrayRecordComponent") // compared by content below
public record KeyEntry(
        byte[] keyBytes,
        byte @Nullable [] value,
        Version version,
        @Nullable Instant expiresAt) {
    /** {@return the key decoded as UTF-8, with malformed bytes replaced} */
    public String key() {
        return new String(keyBytes, StandardCharsets.UTF_8);
    }

    /** {@return the value decoded in the same way; null in a scan of keys alone} */
    public @Nullable String text() {
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof KeyEntry that
                && Arrays.equals(keyBytes, that.keyBytes)
                && Arrays.equals(value, that.value)
                && version.equals(that.version)
                && Objects.equals(expiresAt, that.expiresAt);
    }

    @Override
    public int hashCode() {
        return Objects.hash(Arrays.hashCode(keyBytes), Arrays.hashCode(value), version, expiresAt);
    }

    /** Shows the value's length, never its content. */
    @Override
    public String toString() {
        return KeyText.of(keyBytes) + ": " + Values.lengthOf(value) + ", version " + version;
    }
}
