package io.quorate.load.internal.trace;

import io.quorate.internal.files.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The cells of a line as ranges of its array, without quotes and blanks around them. Empty cells at the end do not count.
 *
 * <p>CSV libraries make a string of each cell, which a replay cannot afford.
 *
 * <p><b>Threads.</b> One. <b>Allocation.</b> Only for more cells than ever before. <b>Source.</b> RFC 4180, without line breaks in cells.
 */
final class Cells {

    private static final int FIRST_CELLS = 16;
    /** As many as a spreadsheet has. */
    private static final int MAX_CELLS = 16_384;

    private static final int LONGEST_SHOWN = 40;
    private static final int LONGEST_TEXT = 256;
    private static final int DECIMAL = 10;
    /** What DOS programs end a file with. */
    private static final byte END_MARK = 0x1a;

    private final byte separator;
    private byte[] bytes = new byte[0];
    private int[] starts = new int[FIRST_CELLS];
    private int[] ends = new int[FIRST_CELLS];
    private int count;

    Cells(final byte separator) {
        this.separator = separator;
    }

    /** Splits a line, and changes it where quotes are doubled. */
    void split(final byte[] line, final int from, final int to) {
        bytes = line;
        count = 0;
        int at = from;
        for (int cell = 0; at < to; cell++, at++) {
            if (cell == MAX_CELLS) {
                throw new TraceException("it has more than " + MAX_CELLS + " columns");
            }
            if (cell == starts.length) {
                starts = Arrays.copyOf(starts, 2 * cell);
                ends = Arrays.copyOf(ends, 2 * cell);
            }
            at = afterBlanks(at, to);
            at = at < to && line[at] == '"' ? quoted(cell, at + 1, to) : plain(cell, at, to);
            if (ends[cell] > starts[cell]) {
                count = cell + 1;
            }
        }
    }

    private int afterBlanks(final int from, final int to) {
        int at = from;
        while (at < to && isBlank(bytes[at])) {
            at++;
        }
        return at;
    }

    private boolean isBlank(final byte b) {
        return b <= ' ' && (b == ' ' || b == END_MARK || (b == '\t' && separator != '\t'));
    }

    private int plain(final int cell, final int from, final int to) {
        final byte[] line = bytes;
        int at = from;
        while (at < to && line[at] != separator) {
            at++;
        }
        int end = at;
        while (end > from && isBlank(line[end - 1])) {
            end--;
        }
        starts[cell] = from;
        ends[cell] = end;
        return at;
    }

    private int quoted(final int cell, final int from, final int to) {
        int end = from;
        int at = from;
        while (at < to && (bytes[at] != '"' || (at + 1 < to && bytes[at + 1] == '"'))) {
            bytes[end++] = bytes[at];
            at += bytes[at] == '"' ? 2 : 1;
        }
        if (at == to) {
            throw new TraceException("the quote that begins column " + (cell + 1) + " is not closed on this line");
        }
        starts[cell] = from;
        ends[cell] = end;
        at++;
        while (at < to && bytes[at] != separator) {
            if (!isBlank(bytes[at++])) {
                throw new TraceException("column " + (cell + 1) + " has text after its closing quote");
            }
        }
        return at;
    }

    byte separator() {
        return separator;
    }

    int count() {
        return count;
    }

    byte[] bytes() {
        return bytes;
    }

    int start(final int cell) {
        return starts[cell];
    }

    int end(final int cell) {
        return ends[cell];
    }

    /** Also true of a cell that the line does not have. */
    boolean isEmpty(final int cell) {
        return cell < 0 || cell >= count || starts[cell] == ends[cell];
    }

    /** Whether it begins with a letter. */
    boolean isWord(final int cell) {
        return !isEmpty(cell) && Character.isLetter(bytes[starts[cell]]);
    }

    /** Whether it begins with a digit. */
    boolean isNumeric(final int cell) {
        return !isEmpty(cell) && Character.isDigit(bytes[starts[cell]]);
    }

    /** A whole number from 0 on. Programs that know only fractions write 7.0, but 1.000 and 1,000 could be two numbers. */
    int whole(final int cell, final String what, final int max) {
        int end = ends[cell];
        if (end - starts[cell] > 2 && bytes[end - 1] == '0' && (bytes[end - 2] == '.' || bytes[end - 2] == ',')) {
            end -= 2;
        }
        long number = 0;
        for (int at = starts[cell]; at < end; at++) {
            final int digit = bytes[at] - '0';
            number = number * DECIMAL + digit;
            if (digit < 0 || digit >= DECIMAL || number > max) {
                throw new TraceException(
                        "the " + what + ", \"" + shown(cell) + "\", is not a whole number of 0 to " + max);
            }
        }
        return (int) number;
    }

    /** Its start, which is enough for a name or a message. */
    String text(final int cell) {
        return isEmpty(cell)
                ? ""
                : new String(
                        bytes, starts[cell], Math.min(LONGEST_TEXT, ends[cell] - starts[cell]), StandardCharsets.UTF_8);
    }

    /** For a message. */
    String shown(final int cell) {
        return Excerpt.of(text(cell), LONGEST_SHOWN);
    }
}
