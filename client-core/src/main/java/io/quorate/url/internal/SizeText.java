package io.quorate.url.internal;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a number of bytes, as users write it in a URL or an option. {@code 2G} and {@code 2GB} count in thousands, {@code 2GiB} in 1,024s. */
public final class SizeText {
    public static final String ADVICE =
            "a whole number of bytes, optionally with a unit, for example 4096, 64M, 64MB or 64MiB";

    private static final Pattern FORM = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,12})?)(?:([KMGT])(I?))?B?");
    private static final String PREFIXES = "KMGT";
    private static final int DECIMAL = 1_000;
    private static final int BINARY = 1_024;

    private SizeText() {}

    /** Returns null if the text is no size, or one beyond 63 bits. A fraction of a byte is dropped only behind a unit. */
    public static @Nullable Long parse(final String text) {
        final Matcher form = FORM.matcher(text.toUpperCase(Locale.ROOT));
        if (!form.matches()) {
            return null;
        }
        BigDecimal bytes = new BigDecimal(form.group(1));
        if (form.group(2) != null) {
            bytes = bytes.multiply(BigDecimal.valueOf(form.group(3).isEmpty() ? DECIMAL : BINARY)
                    .pow(PREFIXES.indexOf(form.group(2)) + 1));
        } else if (bytes.stripTrailingZeros().scale() > 0) {
            return null;
        }
        return bytes.toBigInteger().bitLength() < Long.SIZE ? bytes.longValue() : null;
    }
}
