package io.quorate;

import io.quorate.call.internal.Values;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state that a put or delete replaced: the newest that any counted replica reported. Concurrent writes may have come in between.
 *
 * <p><b>Threads.</b> Immutable, unless you modify the value array.
 *
 * <p><b>Ownership.</b> The value belongs to the caller; the client keeps no reference to it.
 *
 * @param known false if a counted replica cannot report the previous state, as older servers cannot, or if the previous values of a batch
 *     would have exhausted the heap; all else is then empty
 * @param exists whether the key had a value
 * @param value the value; null if there was none or the call did not ask for it ({@link CallOptions#withWantPrevious})
 * @param version version of the value, or of the delete that had removed it; null if there was neither
 */
@SuppressWarnings("ArrayRecordComponent") // compared by content below
public record Previous(
        boolean known,
        boolean exists,
        byte @Nullable [] value,
        @Nullable Version version) {

    static final Previous UNKNOWN = new Previous(false, false, null, null);

    /** {@return the value decoded as UTF-8, with malformed bytes replaced; null if there is none} */
    public @Nullable String text() {
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof Previous that
                && known == that.known
                && exists == that.exists
                && Objects.equals(version, that.version)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hash(known, exists, version) + Arrays.hashCode(value);
    }

    /** Shows the value's length, never its content. */
    @Override
    public String toString() {
        if (!known) {
            return "unknown";
        }
        return (exists ? "existed " + Values.lengthOf(value) : "did not exist") + ", version " + version;
    }
}
