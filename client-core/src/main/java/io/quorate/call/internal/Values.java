package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.RedactedException;
import io.quorate.error.UndecodableValueException;
import io.quorate.error.ValidationException;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys, values and versions.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions.
 */
public final class Values {

    /** An empty array. */
    public static final byte[] EMPTY = new byte[0];

    private Values() {}

    /**
     * Encodes text as UTF-8. Refuses text that cannot be encoded, instead of storing a question mark.
     *
     * @param what "key" or "value", for the message
     * @param text the text
     * @return its UTF-8 form
     */
    public static byte[] encode(final String what, final String text) {
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                final boolean paired = Character.isHighSurrogate(c)
                        && i + 1 < text.length()
                        && Character.isLowSurrogate(text.charAt(i + 1));
                if (!paired) {
                    throw new ValidationException(
                            what + " has half of a surrogate pair at index " + i
                                    + ", which has no UTF-8 form: pass well-formed text, or bytes",
                            ErrorDetails.PERMANENT);
                }
                i++;
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Copies the value of an operation.
     *
     * @param view a decided operation
     * @return the bytes
     */
    public static byte[] copyOf(final OperationView view) {
        final byte[] copy = new byte[view.valueLength()];
        view.bytes().get(view.valueOffset(), copy);
        return copy;
    }

    /**
     * Creates the version of a result. A value can have the version (0, 0), so (0, 0) means "no version" only if there is no value.
     *
     * @param exists whether there is a value
     * @param timestamp first half of the version
     * @param writerId second half
     * @return the version, or null if nothing was ever written
     */
    public static @Nullable Version versionOf(final boolean exists, final long timestamp, final long writerId) {
        return exists || timestamp != 0 || writerId != 0 ? new Version(timestamp, writerId) : null;
    }

    /**
     * Describes the length of a value, for text that must not show it.
     *
     * @param value the value, null if it was not fetched
     * @return the length as text
     */
    public static String lengthOf(final byte @Nullable [] value) {
        return value == null ? "(value not fetched)" : value.length + " bytes";
    }

    /** Runs a user's codec on the value of a key. */
    public static <V> V decode(
            final Supplier<byte[]> key,
            final byte[] bytes,
            final @Nullable Version version,
            final Function<byte[], V> codec) {
        try {
            return Objects.requireNonNull(codec.apply(bytes), "the codec has returned null");
        } catch (final Exception e) {
            // A codec in Kotlin throws checked exceptions too.
            throw new UndecodableValueException(
                    "the value of key \"" + KeyText.of(key.get()) + "\", "
                            + (version == null ? "" : "version " + version + ", ") + bytes.length
                            + " bytes, cannot be decoded: use the codec that wrote it, or put or delete the key",
                    new String(key.get(), StandardCharsets.UTF_8),
                    new ErrorDetails(Outcome.NOT_APPLIED, version, false, List.of(), RedactedException.of(e)));
        }
    }
}
