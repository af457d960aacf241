package io.quorate.load.internal.workload;

import io.quorate.internal.files.Units;
import io.quorate.url.internal.DurationText;
import io.quorate.url.internal.SizeText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers and times in the text of an option, and explains errors.
 *
 * @param option its name
 * @param text all of it, as it was given
 * @param fix what would be right, for the end of a message
 */
record SpecText(String option, String text, String fix) {

    private static final Pattern NUMBER = Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,12})?)([kM]?)");

    IllegalArgumentException wrong(final String problem) {
        return new IllegalArgumentException(option + "=" + text + ": " + problem + "; " + fix);
    }

    /** A number of 0 or more, perhaps with k for thousands or M for millions. */
    BigDecimal number(final String what, final String digits) {
        final Matcher matcher = NUMBER.matcher(digits.strip());
        if (!matcher.matches()) {
            throw wrong(what + ", \"" + digits + "\", is not a number");
        }
        return Units.number(matcher);
    }

    /** A whole number within a range. */
    int whole(final String what, final String digits, final int min, final int max) {
        final BigDecimal number = number(what, digits);
        if (number.stripTrailingZeros().scale() > 0) {
            throw wrong(what + ", \"" + digits + "\", is not a whole number");
        }
        if (number.compareTo(BigDecimal.valueOf(min)) < 0 || number.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw wrong(what + ", " + plain(number) + ", must be " + min + " to " + max);
        }
        return number.intValueExact();
    }

    /** A number of bytes within a range, perhaps with a unit such as KiB. */
    int bytes(final String what, final String size, final int min, final int max) {
        final Long bytes = NUMBER.matcher(size.strip()).matches() ? null : SizeText.parse(size.strip());
        return whole(what, bytes == null ? size : bytes.toString(), min, max);
    }

    /** A time in nanoseconds. */
    long ns(final String what, final String time) {
        final Duration duration = DurationText.parse(time.strip());
        if (duration == null) {
            throw wrong(what + ", \"" + time + "\", is not a time: write " + DurationText.ADVICE);
        }
        return duration.toNanos();
    }

    /** A number without an exponent and without idle zeros. */
    static String plain(final BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }

    static String plain(final double number) {
        return plain(BigDecimal.valueOf(number));
    }

    /** A time as {@link #ns} reads it. */
    static String time(final long ns) {
        return DurationText.of(Duration.ofNanos(ns));
    }
}
