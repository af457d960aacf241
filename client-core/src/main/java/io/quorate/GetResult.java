package io.quorate;

import io.quorate.call.internal.Values;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a get.
 *
 * <p><b>Threads.</b> Immutable, unless you modify the value array.
 *
 * <p><b>Ownership.</b> The value belongs to the caller; the client keeps no reference to it.
 *
 * @param found whether the key has a value
 * @param value the value, null if there is none
 * @param version version of the value, or of the delete that removed it; null if no write is known
 * @param confirmed whether enough replicas hold this result that every later get finds it or something newer; always true against Quorate nodes,
 *     except with {@code EVENTUAL}
 */
@SuppressWarnings("ArrayRecordComponent") // compared by content below
public record GetResult(
        boolean found, byte @Nullable [] value, @Nullable Version version, boolean confirmed) {

    /** {@return the value decoded as UTF-8, with malformed bytes replaced; null if there is none} */
    public @Nullable String text() {
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof GetResult that
                && found == that.found
                && confirmed == that.confirmed
                && Objects.equals(version, that.version)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hash(found, confirmed, version) + Arrays.hashCode(value);
    }

    /** Shows the value's length, never its content. */
    @Override
    public String toString() {
        return (found ? "found " + Values.lengthOf(value) : "not found") + ", version " + version
                + (confirmed ? ", confirmed" : ", not confirmed");
    }
}
