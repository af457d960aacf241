package io.quorate.load.internal.workload;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells the values of any load from other data. <b>Threads.</b> One. */
public final class ValueOrigin {
    private static final Pattern ALPHABET = Pattern.compile("[A-Za-z0-9_-]*");

    /** Of random text, two fifths are capitals and two fifths are small letters. */
    private static final int RAREST_CASE_ONE_IN = 5;

    private final ValueStamp stamp = new ValueStamp();

    /**
     * {@return whether a load has written the value for certain}
     *
     * @param source holds the value
     * @param length how many bytes it has
     */
    public boolean isStamped(final ByteBuffer source, final int offset, final int length) {
        return stamp.read(source, offset, length, Long.MAX_VALUE);
    }

    /** {@return the stamp of the last value that {@link #isStamped}} */
    public ValueStamp stamp() {
        return stamp;
    }

    /**
     * {@return the value if it is too short for a stamp, and has only characters that loads write; otherwise null}
     *
     * @param source holds the value
     * @param length how many bytes it has
     */
    public static @Nullable String shortText(final ByteBuffer source, final int offset, final int length) {
        if (length >= ValueStamp.BYTES) {
            return null;
        }
        final String text =
                StandardCharsets.ISO_8859_1.decode(source.slice(offset, length)).toString();
        return ALPHABET.matcher(text).matches() ? text : null;
    }

    /**
     * {@return whether short values together look like a load's random text, and not like words or numbers}
     *
     * @param values from {@link #shortText}
     */
    public static boolean lookRandom(final Collection<String> values) {
        final StringBuilder drawn = new StringBuilder();
        // Without the end that --compressible repeats.
        values.forEach(value -> drawn.append(value.replaceFirst("A+$", "")));
        final long rarer = Math.min(
                drawn.chars().filter(Character::isUpperCase).count(),
                drawn.chars().filter(Character::isLowerCase).count());
        return drawn.isEmpty() || rarer * RAREST_CASE_ONE_IN > drawn.length();
    }
}
