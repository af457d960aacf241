package io.quorate.load.internal.record;

import java.util.Locale;

/** Shows a number that may not have been measured. Such a number is NaN here, null in JSON, and an empty cell in CSV. */
public final class Figure {

    private Figure() {}

    /** {@return the number in a format, or a dash if it was not measured} */
    @SuppressWarnings("AnnotateFormatMethod") // the format has one argument, always a double
    public static String text(final String format, final double number) {
        return Double.isNaN(number) ? "-" : String.format(Locale.ROOT, format, number);
    }
}
