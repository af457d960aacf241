package io.quorate.load.internal.workload;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a trace, as editors and spreadsheets save it. Around its number there may be blanks, quotes, empty cells and a comment after {@code #}.
 * Nothing that could mean two numbers is taken: {@code 1,234} and {@code 1.000} are wrong.
 */
final class TraceLine {
    /** A line that says nothing. */
    static final int EMPTY = -1;

    /** Words without a digit, which may stand above the keys. */
    static final int HEADING = -2;

    static final int WRONG = -3;

    /** Blanks of all kinds, the marks that joined files have within them, the end mark of DOS, and what is left of empty cells. */
    private static final String PADDING = "[\\s\\p{Z}\\x{feff}\\x1a,;\"']*+";

    /** A comma right before the digits may be a decimal one. Programs that know only fractions write 7.0. */
    private static final Pattern KEY = Pattern.compile(PADDING + "(?<!,)\\+?(?<key>[0-9]++)(?:\\.0)?" + PADDING);

    private static final Pattern NOTHING = Pattern.compile(PADDING);
    private static final Pattern WORDS = Pattern.compile(PADDING + "\\p{L}[^\\p{N}\\x00]*+");
    private static final int SAFE_DIGITS = 9;

    private TraceLine() {}

    /** Returns the key's index, or one of the constants. */
    static int key(final String line) {
        // Nearly all lines are like this, and there may be many millions.
        if (isShortNumber(line)) {
            return Integer.parseInt(line);
        }
        final int comment = line.indexOf('#');
        final String text = comment < 0 ? line : line.substring(0, comment);
        final Matcher key = KEY.matcher(text);
        if (key.matches()) {
            try {
                return Integer.parseInt(key.group("key"));
            } catch (final NumberFormatException e) {
                return WRONG;
            }
        }
        if (NOTHING.matcher(text).matches()) {
            return EMPTY;
        }
        return WORDS.matcher(text).matches() ? HEADING : WRONG;
    }

    private static boolean isShortNumber(final String line) {
        for (int i = 0; i < line.length(); i++) {
            if (line.charAt(i) < '0' || line.charAt(i) > '9') {
                return false;
            }
        }
        return !line.isEmpty() && line.length() <= SAFE_DIGITS;
    }
}
