package io.quorate.load.internal.trace;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;

/**
 * Reads the time of a line: a number, or a date and time as in ISO 8601.
 *
 * <p>A number without a known unit is in seconds, unless it is so large that it must count milliseconds, microseconds or
 * nanoseconds since 1970.
 *
 * <p><b>Threads.</b> One. <b>Allocation.</b> When the date changes, and for numbers with an exponent.
 */
final class TimeText {

    /** Not a time. */
    static final long WRONG = -1;

    /** The unit is to be told from each number. */
    static final long ANY_UNIT = 0;

    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int DECIMAL = 10;
    private static final int THOUSAND = 1_000;
    /** A timestamp this large must be in a finer unit: as seconds since 1970 it is in the year 5138, as milliseconds in 1973. */
    private static final long FIRST_OF_FINER_UNIT = 100_000_000_000L;

    private static final int DATE_CHARS = "2000-01-01T".length();
    private static final int CLOCK_CHARS = "00:00:00".length();
    private static final int SIXTY = 60;
    private static final int HOURS = 24;

    private final long unitNs;
    private byte[] bytes = new byte[0];
    private int at;
    private int end;
    private long lastDate = -1;
    private long lastDay;

    TimeText(final long unitNs) {
        this.unitNs = unitNs;
    }

    /** Returns nanoseconds, or {@link #WRONG}. */
    long parse(final byte[] line, final int from, final int to) {
        bytes = line;
        at = from;
        end = to;
        final long whole = digits();
        if (whole < 0) {
            return WRONG;
        }
        if (at < to && line[at] == '-') {
            return to - from >= DATE_CHARS + CLOCK_CHARS ? dateAndClock(whole) : WRONG;
        }
        final long unit = unitNs == ANY_UNIT ? unitOf(whole) : unitNs;
        if (whole >= Long.MAX_VALUE / unit) {
            return WRONG;
        }
        final long ns = whole * unit + fraction(unit);
        return at == to ? ns : withExponent(from);
    }

    private static long unitOf(final long number) {
        long unit = SECOND_NS;
        for (long rest = number; rest >= FIRST_OF_FINER_UNIT && unit > 1; rest /= THOUSAND) {
            unit /= THOUSAND;
        }
        return unit;
    }

    /** Such as 1e-05 or 1.25E+00. A spreadsheet's 1.7E+09 has lost whole seconds, so every digit of them must be written. */
    private long withExponent(final int from) {
        final String text = new String(bytes, from, end - from, StandardCharsets.ISO_8859_1);
        if (!text.matches("[0-9]([.,][0-9]{1,30})?[eE][-+]?[0-9]{1,2}")) {
            return WRONG;
        }
        final BigDecimal number = new BigDecimal(text.replace(',', '.'));
        final long unit = unitNs == ANY_UNIT ? unitOf(number.longValue()) : unitNs;
        final BigDecimal ns = number.multiply(BigDecimal.valueOf(unit));
        return number.scale() < 0 || ns.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) >= 0 ? WRONG : ns.longValue();
    }

    private long dateAndClock(final long year) {
        final long month = after('-');
        final long day = after('-');
        final long hour = at < end && bytes[at] == 'T' ? after('T') : after(' ');
        final long minute = after(':');
        final long second = after(':');
        if ((month | day | hour | minute | second) < 0 || hour >= HOURS || minute >= SIXTY || second > SIXTY) {
            return WRONG;
        }
        final long fractionNs = fraction(SECOND_NS);
        final long offset = offsetMinutes();
        try {
            final long minutes = (epochDay(year, month, day) * HOURS + hour) * SIXTY + minute - offset;
            return at == end && minutes >= 0
                    ? Math.addExact(Math.multiplyExact(minutes * SIXTY + second, SECOND_NS), fractionNs)
                    : WRONG;
        } catch (final DateTimeException | ArithmeticException e) {
            return WRONG;
        }
    }

    private long epochDay(final long year, final long month, final long day) {
        final long date = (year * THOUSAND + month) * THOUSAND + day;
        if (date != lastDate) {
            lastDay = LocalDate.of(Math.toIntExact(year), Math.toIntExact(month), Math.toIntExact(day))
                    .toEpochDay();
            lastDate = date;
        }
        return lastDay;
    }

    /** Reads Z, +02, +0200 or +02:00, if there is one. */
    private long offsetMinutes() {
        if (at == end || (bytes[at] != '+' && bytes[at] != '-')) {
            at += at < end && bytes[at] == 'Z' ? 1 : 0;
            return 0;
        }
        final int sign = bytes[at++] == '-' ? -1 : 1;
        final int from = at;
        final long number = Math.max(0, digits());
        final int hundred = DECIMAL * DECIMAL;
        return sign
                * (at - from > 2
                        ? number / hundred * SIXTY + number % hundred
                        : number * SIXTY + Math.max(0, after(':')));
    }

    private long after(final char separator) {
        if (at == end || bytes[at] != separator) {
            return WRONG;
        }
        at++;
        return digits();
    }

    private long digits() {
        final int from = at;
        long number = 0;
        while (at < end && isDigit(bytes[at])) {
            if (number >= Long.MAX_VALUE / DECIMAL) {
                return WRONG;
            }
            number = number * DECIMAL + (bytes[at++] - '0');
        }
        return at == from ? WRONG : number;
    }

    private long fraction(final long unit) {
        if (at == end || (bytes[at] != '.' && bytes[at] != ',')) {
            return 0;
        }
        at++;
        long ns = 0;
        for (long worth = unit / DECIMAL; at < end && isDigit(bytes[at]); worth /= DECIMAL) {
            ns += worth * (bytes[at++] - '0');
        }
        return ns;
    }

    private static boolean isDigit(final byte b) {
        return b >= '0' && b <= '9';
    }
}
