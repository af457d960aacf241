package io.quorate.internal.files;

import java.math.BigDecimal;
import java.util.regex.Matcher;

/** Applies the unit that users write behind a number, for example in {@code 2.5k}. */
public final class Units {

    private static final int KILO_DIGITS = 3;
    private static final int MEGA_DIGITS = 6;

    private Units() {}

    /**
     * Reads a number with k for thousands, M for millions, or neither.
     *
     * @param form a match whose groups are the number and the unit
     */
    public static BigDecimal number(final Matcher form) {
        final int shift =
                switch (form.group(2)) {
                    case "k" -> KILO_DIGITS;
                    case "M" -> MEGA_DIGITS;
                    default -> 0;
                };
        return new BigDecimal(form.group(1)).scaleByPowerOfTen(shift);
    }
}
