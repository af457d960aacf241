package io.quorate.cli.support.internal.option;

import io.quorate.url.internal.DurationText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 500ms}, {@code 2s} and {@code 1.5m}. */
public final class Durations implements ITypeConverter<Duration> {

    @Override
    public Duration convert(final String text) {
        final Duration duration = DurationText.parse(text);
        if (duration == null) {
            throw new TypeConversionException(
                    "\"" + text + "\" is not a duration: use " + DurationText.ADVICE + ", for example 500ms or 2s");
        }
        return duration;
    }

    /** {@return a duration as text that can be parsed again} */
    public static String text(final Duration duration) {
        return DurationText.of(duration);
    }
}
