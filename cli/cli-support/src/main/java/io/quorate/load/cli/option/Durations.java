package io.quorate.load.cli.option;

import io.quorate.internal.files.Units;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 500ms}, {@code 2s} and {@code 1.5m}. */
public final class Durations implements ITypeConverter<Duration> {

    private static final Pattern FORM = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)(us|ms|s|m|h)");

    @Override
    public Duration convert(final String text) {
        final Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new TypeConversionException("\"" + text
                    + "\" is not a duration: use a number followed by us, ms, s, m or h, for example 500ms or 2s");
        }
        final BigDecimal ns = Units.ns(matcher);
        // What is longer than 292 years must not wrap around to a time that an option accepts.
        return Duration.ofNanos(ns.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
    }

    /** {@return a duration as text that can be parsed again} */
    public static String text(final Duration duration) {
        final BigDecimal seconds = BigDecimal.valueOf(duration.toNanos(), 9).stripTrailingZeros();
        return seconds.toPlainString() + "s";
    }
}
