package io.quorate.cli.support.internal.option;

import io.quorate.internal.files.Units;
import io.quorate.url.internal.SizeText;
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

    /** A size; a plain number may also be negative, so that its option can name the limits. */
    private static BigDecimal readBytes(final String text) {
        if (FORM.matcher(text).matches()) {
            return read(text);
        }
        final Long bytes = SizeText.parse(text);
        if (bytes == null) {
            throw new TypeConversionException("\"" + text + "\" is not a size: write " + SizeText.ADVICE);
        }
        return BigDecimal.valueOf(bytes);
    }

    private static int whole(final String text, final BigDecimal number) {
        try {
            return number.intValueExact();
        } catch (final ArithmeticException e) {
            throw new TypeConversionException("\"" + text + "\" is not a whole number up to " + Integer.MAX_VALUE);
        }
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
            return whole(text, read(text));
        }
    }

    /** A size, such as {@code 2G}, {@code 2GB} or {@code 2GiB}. */
    public static final class Bytes implements ITypeConverter<Double> {
        @Override
        public Double convert(final String text) {
            return readBytes(text).doubleValue();
        }
    }

    /** A size below 2 GiB. */
    public static final class SmallBytes implements ITypeConverter<Integer> {
        @Override
        public Integer convert(final String text) {
            return whole(text, readBytes(text));
        }
    }
}
