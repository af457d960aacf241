package io.quorate.load.internal.trace;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Recognises the format of a trace by one of its first lines. */
final class Formats {

    static final String FIX = "a trace is Twitter's or CacheLib's CSV, the output of redis-cli MONITOR, or a CSV file"
            + " with the columns time,op,key,size";

    private static final int MAX_SHOWN = 20;
    private static final String SEPARATORS = ",;\t| ";

    /**
     * A format.
     *
     * @param isHeader whether the line that showed it holds no operation
     */
    record Found(LineParser parser, boolean isHeader) {}

    private Formats() {}

    /** Returns null if the line is neither a header nor an operation. */
    static @Nullable Found of(final ByteLines line, final Consumer<String> notes) {
        if (MonitorParser.fits(line)) {
            return new Found(new MonitorParser(notes), false);
        }
        final boolean isComment = isComment(line);
        for (final byte separator : SEPARATORS.getBytes(StandardCharsets.US_ASCII)) {
            final Cells cells = split(line, separator);
            // A comment is never a space-separated header: ordinary sentences contain "key" and "operation" too.
            if (cells == null || (isComment && separator == ' ')) {
                continue;
            }
            final Columns named = Columns.ofHeader(cells);
            if (named != null && (separator != ' ' || named.uses(0))) {
                noteUnused(named, cells, notes);
                return new Found(new CsvParser(separator, named), true);
            }
            final Columns guessed = isComment ? null : Columns.ofOperation(cells);
            if (guessed != null && (separator != ' ' || CsvParser.knows(cells, guessed.operation()))) {
                return new Found(new CsvParser(separator, guessed), false);
            }
        }
        return null;
    }

    /** Whether a line that {@link #of} does not know names columns, so that their order must not be guessed. */
    static boolean looksLikeHeader(final ByteLines line) {
        for (final byte separator : SEPARATORS.getBytes(StandardCharsets.US_ASCII)) {
            final Cells cells = split(line, separator);
            if (cells == null || (isComment(line) && separator == ' ')) {
                continue;
            }
            final long names = IntStream.range(0, cells.count())
                    .filter(cell -> !cells.isEmpty(cell) && !cells.isNumeric(cell))
                    .count();
            final boolean isAllNames =
                    names >= 3 && IntStream.range(0, cells.count()).noneMatch(cells::isNumeric);
            if (Columns.knownNames(cells) >= 2 || (isAllNames && separator != ' ' && !isComment(line))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isComment(final ByteLines line) {
        return line.start() < line.end() && line.bytes()[line.start()] == '#';
    }

    private static @Nullable Cells split(final ByteLines line, final byte separator) {
        final byte[] copy = Arrays.copyOfRange(line.bytes(), line.start(), line.end());
        final Cells cells = new Cells(separator);
        try {
            cells.split(copy, 0, copy.length);
        } catch (final TraceException e) {
            // Its quotes do not fit this separator.
            return null;
        }
        return cells;
    }

    /** In a user's own file, a column may be meant to count and have a name that is not known. */
    private static void noteUnused(final Columns columns, final Cells header, final Consumer<String> notes) {
        final List<String> unused = IntStream.range(0, header.count())
                .filter(column -> !columns.uses(column) && !header.isEmpty(column))
                .limit(MAX_SHOWN)
                .mapToObj(header::shown)
                .toList();
        if (columns.format().equals(Columns.PLAIN) && !unused.isEmpty()) {
            notes.accept("ignored columns: " + String.join(", ", unused));
        }
    }
}
