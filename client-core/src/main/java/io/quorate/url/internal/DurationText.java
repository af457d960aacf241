package io.quorate.url.internal;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Durations as URLs and the command line write them: {@code 500ms}, {@code 2s}, {@code 1.5m}. */
public final class DurationText {
    /** What {@link #parse} accepts, for messages. */
    public static final String ADVICE = "a number followed by us, ms, s, m or h";

    private static final Pattern FORM = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)(us|ms|s|m|h)");
    private static final int NS_DIGITS = 9;

    private DurationText() {}

    /** Null if the text has another form. Rounds down to nanoseconds, of which it has at most {@link Long#MAX_VALUE}. */
    public static @Nullable Duration parse(final String text) {
        final Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return null;
        }
        final TimeUnit unit =
                switch (form.group(2)) {
                    case "us" -> TimeUnit.MICROSECONDS;
                    case "ms" -> TimeUnit.MILLISECONDS;
                    case "s" -> TimeUnit.SECONDS;
                    case "m" -> TimeUnit.MINUTES;
                    default -> TimeUnit.HOURS;
                };
        final BigDecimal ns = new BigDecimal(form.group(1)).multiply(BigDecimal.valueOf(unit.toNanos(1)));
        // What is longer than 292 years must not wrap around to a time that an option accepts.
        return Duration.ofNanos(ns.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
    }

    /** Text that can be parsed again. */
    public static String of(final Duration duration) {
        return BigDecimal.valueOf(duration.toNanos(), NS_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString() + "s";
    }
}
