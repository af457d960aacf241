package io.quorate;

import io.quorate.call.internal.Values;
import io.quorate.error.ValidationException;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an atomic key holds.
 *
 * <p><b>Threads.</b> Immutable, unless you modify the array. <b>Ownership.</b> The array belongs to the caller.
 *
 * @param bytes the value, null if there is none
 * @param version its version, null if there is no value. Every write of a key has a higher one than all before it, also
 *     after a delete or an expiry
 * @param expiresAt when it expires, null for never
 */
@SuppressWarnings("ArrayRecordComponent") // compared by content below
public record AtomicValue(
        byte @Nullable [] bytes,
        @Nullable Version version,
        @Nullable Instant expiresAt) {

    /** No value. */
    public static final AtomicValue ABSENT = new AtomicValue(null, null, null);

    /** {@return whether there is a value} */
    public boolean found() {
        return bytes != null;
    }

    /** {@return the value decoded as UTF-8, with malformed bytes replaced; null if there is none} */
    public @Nullable String text() {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Reads a counter.
     *
     * @return its number, 0 if there is no value
     * @throws ValidationException if the value is no whole number. Its outcome says nothing of the call that has returned
     *     this value
     */
    public long number() {
        return bytes == null ? 0 : Changes.numberOf(bytes);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof AtomicValue that
                && Arrays.equals(bytes, that.bytes)
                && Objects.equals(version, that.version)
                && Objects.equals(expiresAt, that.expiresAt);
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hash(version, expiresAt) + Arrays.hashCode(bytes);
    }

    /** Shows the value's length, never its content. */
    @Override
    public String toString() {
        return bytes == null
                ? "no value"
                : Values.lengthOf(bytes) + ", version " + version + (expiresAt == null ? "" : ", expires " + expiresAt);
    }
}
