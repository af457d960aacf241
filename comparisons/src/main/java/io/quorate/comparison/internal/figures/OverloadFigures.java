package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.figures.Markdown.Column;
import io.quorate.comparison.internal.overload.OverloadComparison;
import io.quorate.comparison.internal.plot.LineChart;
import io.quorate.comparison.internal.results.Row;
import java.util.ArrayList;
import java.util.List;

/** Successes against offered load. */
final class OverloadFigures {
    static final String CHART = "plots/overload.svg";
    private static final String TITLE = "Writes that succeed within 2 s, behind a link of 2 MB a second";

    private OverloadFigures() {}

    /** For a page from which this path leads to the docs. */
    static String table(final Row results) {
        final List<Row> points = results.rows(OverloadComparison.SECTION);
        final List<Column<Double>> columns = new ArrayList<>();
        columns.add(new Column<>("offered, per second", Markdown::whole));
        points.stream()
                .map(point -> point.text("side"))
                .distinct()
                .forEach(side -> columns.add(new Column<>(side, offered -> succeeded(points, side, offered))));
        return "![" + TITLE + "](" + CHART + ")\n\n"
                + Markdown.table(
                        points.stream()
                                .map(point -> point.number("offered"))
                                .distinct()
                                .toList(),
                        columns);
    }

    private static String succeeded(final List<Row> points, final String side, final double offered) {
        return points.stream()
                .filter(point -> point.text("side").equals(side) && point.number("offered") == offered)
                .map(point -> Markdown.whole(point.number("succeeded")))
                .findFirst()
                .orElseThrow();
    }

    static String chart(final Row results) {
        final LineChart chart = new LineChart(TITLE, "successes per second; none is drawn as 1", "offered, per second");
        for (final Row point : results.rows(OverloadComparison.SECTION)) {
            final double offered = point.number("offered");
            chart.add(
                    point.text("side"),
                    Math.log(offered),
                    Markdown.whole(offered),
                    Math.max(1, point.number("succeeded")));
        }
        return chart.draw();
    }
}
