package io.quorate.load.internal.recorded;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The content of {@code timeline.csv}. Cells are found by name, because the columns depend on the run and the release. */
public record RecordedTimeline(List<String> columns, List<Row> rows) {

    /** Reads the header and the rows. No cell of this file is quoted. */
    public static RecordedTimeline parse(final List<String> lines) {
        final List<String> columns = lines.isEmpty() ? List.of() : cellsOf(lines.get(0));
        final List<Row> rows = new ArrayList<>();
        for (int i = 1; i < lines.size(); i++) {
            rows.add(new Row(i + 1, columns, lines.get(i)));
        }
        return new RecordedTimeline(columns, rows);
    }

    private static List<String> cellsOf(final String line) {
        return Arrays.stream(line.split(",", -1)).map(String::strip).toList();
    }

    /** One interval of the run. It stays one string, since its cells would take many times the memory. */
    public record Row(int lineNumber, List<String> columns, String line) {

        /** Whether the file has the column, and this row reaches it. */
        public boolean has(final String column) {
            return startOf(column) >= 0;
        }

        /** A cell that must be there, or an {@link IllegalArgumentException}. */
        public String text(final String column) {
            final int start = startOf(column);
            if (start < 0) {
                throw new IllegalArgumentException("it has no " + column);
            }
            final int end = line.indexOf(',', start);
            return line.substring(start, end < 0 ? line.length() : end).strip();
        }

        /** A whole number that must be there, or an {@link IllegalArgumentException}. */
        public long whole(final String column) {
            return Long.parseLong(text(column));
        }

        /** NaN unless the cell holds a finite number. */
        public double number(final String column) {
            try {
                final double number = Double.parseDouble(text(column));
                return Double.isInfinite(number) ? Double.NaN : number;
            } catch (final IllegalArgumentException e) {
                return Double.NaN;
            }
        }

        private int startOf(final String column) {
            final int index = columns.indexOf(column);
            int start = index < 0 ? -1 : 0;
            for (int i = 0; i < index && start >= 0; i++) {
                final int comma = line.indexOf(',', start);
                start = comma < 0 ? -1 : comma + 1;
            }
            return start;
        }
    }
}
