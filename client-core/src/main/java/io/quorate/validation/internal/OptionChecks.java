package io.quorate.validation.internal;

import java.time.Duration;

/**
 * Checks options, with messages that name the value, the limit and the fix.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions.
 */
public final class OptionChecks {

    private static final Duration MAX_DURATION = Duration.ofHours(24);

    private OptionChecks() {}

    /**
     * Checks a duration that must be more than 0.
     *
     * @param name the option
     * @param value its value
     * @return nanoseconds
     * @throws IllegalArgumentException if it is not, or is more than a day
     */
    public static long durationNs(final String name, final Duration value) {
        return durationNs(name, value, Duration.ofNanos(1), "more than 0");
    }

    /**
     * Checks a duration that may be 0.
     *
     * @param name the option
     * @param value its value
     * @return nanoseconds
     * @throws IllegalArgumentException if it is negative, or more than a day
     */
    public static long durationOrZeroNs(final String name, final Duration value) {
        return durationNs(name, value, Duration.ZERO, "0 or more");
    }

    /**
     * Checks a duration that must not be shorter than a minimum.
     *
     * @param name the option
     * @param value its value
     * @param min shortest valid value
     * @return nanoseconds
     * @throws IllegalArgumentException if it is shorter, or more than a day
     */
    public static long durationNs(final String name, final Duration value, final Duration min) {
        if (value.compareTo(min) < 0 || value.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(name + "=" + value + " must be " + min + " to " + MAX_DURATION);
        }
        return value.toNanos();
    }

    /**
     * Checks a number.
     *
     * @param name the option
     * @param value its value
     * @param min lowest valid value
     * @param max highest valid value
     * @return the value
     * @throws IllegalArgumentException if it is out of range
     */
    public static int range(final String name, final int value, final int min, final int max) {
        range(name, (long) value, min, max);
        return value;
    }

    /**
     * Checks a number.
     *
     * @param name the option
     * @param value its value
     * @param min lowest valid value
     * @param max highest valid value
     * @throws IllegalArgumentException if it is out of range
     */
    public static void range(final String name, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + "=" + value + " must be " + min + " to " + max);
        }
    }

    /**
     * Checks that one option is not larger than another.
     *
     * @param name the first option
     * @param value its value
     * @param limitName the second option
     * @param limit its value
     * @throws IllegalArgumentException if it is
     */
    public static void notMore(final String name, final long value, final String limitName, final long limit) {
        if (value > limit) {
            throw more(name, value, limitName, limit);
        }
    }

    /**
     * Checks that one duration is not longer than another.
     *
     * @param name the first option
     * @param value its value
     * @param limitName the second option
     * @param limit its value
     * @throws IllegalArgumentException if it is
     */
    public static void notLonger(
            final String name, final Duration value, final String limitName, final Duration limit) {
        if (value.compareTo(limit) > 0) {
            throw more(name, value, limitName, limit);
        }
    }

    private static IllegalArgumentException more(
            final String name, final Object value, final String limitName, final Object limit) {
        return new IllegalArgumentException(
                name + "=" + value + " > " + limitName + "=" + limit + ": lower " + name + " or raise " + limitName);
    }

    private static long durationNs(final String name, final Duration value, final Duration min, final String minText) {
        if (value.compareTo(min) < 0 || value.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(
                    name + "=" + value + " must be " + minText + ", and at most " + MAX_DURATION.toHours() + " hours");
        }
        return value.toNanos();
    }
}
