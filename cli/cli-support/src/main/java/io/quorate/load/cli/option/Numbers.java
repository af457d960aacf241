package io.quorate.load.cli.option;

import io.quorate.internal.files.Units;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses numbers such as {@code 2500}, {@code 2.5k} and {@code 1M}. */
public final class Numbers {

    private static final Pattern FORM = Pattern.compile("(-?[0-9]{1,15}(?:\\.[0-9]{1,9})?)([kM]?)");
    private static final double MIN_NOT_EXACT = 1e15;

    private Numbers() {}

    private static BigDecimal read(final String text) {
        final Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new TypeConversionException("\"" + text
                    + "\" is not a number: use digits, optionally followed by k (thousands) or M (millions)");
        }
        return Units.number(matcher);
    }

    /** {@return a count with its noun, for example 1 byte, 2 bytes} */
    public static String counted(final long count, final String thing) {
        return count + " " + thing + (count == 1 ? "" : "s");
    }

    /** {@return a number as text that can be parsed again} */
    public static String text(final double number) {
        return number == Math.rint(number) && Math.abs(number) < MIN_NOT_EXACT
                ? Long.toString((long) number)
                : BigDecimal.valueOf(number).toPlainString();
    }

    /** Any number. */
    public static final class Real implements ITypeConverter<Double> {
        @Override
        public Double convert(final String text) {
            return read(text).doubleValue();
        }
    }

    /** A whole number. */
    public static final class Whole implements ITypeConverter<Integer> {
        @Override
        public Integer convert(final String text) {
            try {
                return read(text).intValueExact();
            } catch (final ArithmeticException e) {
                throw new TypeConversionException("\"" + text + "\" is not a whole number up to " + Integer.MAX_VALUE);
            }
        }
    }
}
