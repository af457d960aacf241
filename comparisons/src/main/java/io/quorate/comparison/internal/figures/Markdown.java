package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.rounds.Spread;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Tables, paragraphs and numbers as the docs have them. */
final class Markdown {

    private static final int COLUMNS = 120;
    private static final MathContext THREE_DIGITS = new MathContext(3);

    /** A column of a table whose rows are of type T. */
    record Column<T>(String title, Function<T, String> cell) {}

    private Markdown() {}

    /** The first column is aligned to the left, the others to the right. */
    static <T> String table(final List<T> rows, final List<Column<T>> columns) {
        final List<String> lines = new ArrayList<>();
        lines.add(line(columns.stream().map(Column::title).toList()));
        lines.add("|---|" + "--:|".repeat(columns.size() - 1));
        for (final T row : rows) {
            lines.add(line(
                    columns.stream().map(column -> column.cell().apply(row)).toList()));
        }
        return String.join("\n", lines);
    }

    private static String line(final List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    static String paragraph(final String text) {
        final StringBuilder lines = new StringBuilder();
        int lineStart = 0;
        for (final String word : text.split(" ", -1)) {
            if (lines.length() - lineStart + 1 + word.length() > COLUMNS) {
                lineStart = lines.append('\n').length();
            } else if (lines.length() > 0) {
                lines.append(' ');
            }
            lines.append(word);
        }
        return lines.toString();
    }

    static String whole(final double number) {
        return String.format(Locale.ROOT, "%,.0f", number);
    }

    /** At most three digits that count, and two behind the point. */
    static String rounded(final double number) {
        if (!Double.isFinite(number)) {
            return "unknown";
        }
        // Smaller numbers are rounded by their format, and rounding twice would make 1.00 of 0.9946.
        final double value = number < 100
                ? number
                : new BigDecimal(number).round(THREE_DIGITS).doubleValue();
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : value < 100 ? "%.1f" : "%,.0f", value);
    }

    static String range(final Spread spread, final String unit) {
        return rounded(spread.median()) + unit + " (" + rounded(spread.min()) + " to " + rounded(spread.max()) + ")";
    }

    static String ratio(final Spread ratio) {
        return range(ratio, " ×");
    }
}
