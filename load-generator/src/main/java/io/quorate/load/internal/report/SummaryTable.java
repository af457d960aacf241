package io.quorate.load.internal.report;

import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.health.HealthSummary;
import io.quorate.load.internal.record.Figure;
import io.quorate.load.internal.record.Histograms;
import io.quorate.load.internal.record.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.HdrHistogram.Histogram;

/**
 * Formats the results of a run as a table.
 *
 * <p><b>Units.</b> Milliseconds. A percentile with fewer than ten operations beyond it is marked {@code ~}, as chance decides it; a time that
 * is only a lower bound, because operations did not end, is marked {@code >=}.
 */
final class SummaryTable {

    static final double[] PERCENTILES = {50, 90, 99, 99.9, 99.99};
    private static final int TIME_WIDTH = 10;

    /** Minimum widths of operation, kind of time, count and rate. Columns grow with their content. */
    private static final int[] WIDTHS = {7, 9, 10, 13};

    private static final int LEFT_ALIGNED = 2;

    private static final double MAX = 100;

    private final RunSummary summary;
    private final List<String> lines = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();

    private SummaryTable(final RunSummary summary) {
        this.summary = summary;
    }

    /** With all details. */
    static List<String> lines(final RunSummary summary) {
        final SummaryTable table = withTimes(summary);
        table.generator();
        table.verdict(true);
        return table.lines;
    }

    /** Without the generator's figures, and without the verdict's reasons if one line says what they mean. */
    static List<String> briefLines(final RunSummary summary) {
        final SummaryTable table = withTimes(summary);
        table.verdict(summary.timesHoldUpTo().isEmpty());
        return table.lines;
    }

    private static SummaryTable withTimes(final RunSummary summary) {
        final SummaryTable table = new SummaryTable(summary);
        table.head();
        summary.operations().forEach(table::operation);
        table.align();
        table.legend();
        for (final OperationSummary operation : summary.operations()) {
            table.lines.addAll(OperationNotes.absent(operation));
            table.lines.addAll(OperationNotes.failures(operation));
        }
        table.counts();
        return table;
    }

    private void legend() {
        final String cells = String.join("", lines);
        lines.add("in ms; response: from the intended start; service: from the actual send"
                + (cells.contains("~") ? "; ~: fewer than ten operations beyond it" : ""));
        if (cells.contains(">=")) {
            lines.add(">=: lower bound, because operations did not finish");
        }
    }

    private void head() {
        final List<String> row = new ArrayList<>(List.of("", "", "count", "rate"));
        for (final double percentile : PERCENTILES) {
            row.add(percentileName(percentile));
        }
        row.add("max");
        rows.add(row);
    }

    /** Lines the rows up, so that no cell touches the next. */
    private void align() {
        final int[] widths = new int[rows.get(0).size()];
        for (int column = 0; column < widths.length; column++) {
            widths[column] = column < WIDTHS.length ? WIDTHS[column] : TIME_WIDTH;
            for (final List<String> row : rows) {
                widths[column] = Math.max(widths[column], row.get(column).length() + 1);
            }
        }
        for (final List<String> row : rows) {
            final StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                final String blanks =
                        " ".repeat(widths[column] - row.get(column).length());
                line.append(column < LEFT_ALIGNED ? row.get(column) + blanks : blanks + row.get(column));
            }
            lines.add(line.toString());
        }
    }

    private void operation(final OperationSummary operation) {
        final String rate = Figure.text("%,.1f/s", summary.perSecond(operation.succeededInWindow()));
        rows.add(row(
                operation.type().label(),
                "response",
                String.format(Locale.ROOT, "%,d", operation.succeeded()),
                rate,
                operation.response(),
                operation.shortestCensoredNs()));
        rows.add(row("", "service", "", "", operation.service(), operation.shortestUnfinishedNs()));
    }

    /** Formats a row. A time is marked as a lower bound if it reaches that of the shortest unfinished operation, whose real time is unknown. */
    private static List<String> row(
            final String name,
            final String kind,
            final String count,
            final String rate,
            final Histogram times,
            final long shortestOpenNs) {
        final List<String> row = new ArrayList<>(List.of(name, kind, count, rate));
        final long total = times.getTotalCount();
        for (final double percentile : PERCENTILES) {
            final long ns = times.getValueAtPercentile(percentile);
            final boolean byChance = total * (100 - percentile) / 100 < Histograms.MIN_SAMPLES_BEYOND;
            row.add(cell(total, ns, byChance, shortestOpenNs));
        }
        row.add(cell(total, times.getMaxValue(), false, shortestOpenNs));
        return row;
    }

    private static String cell(final long total, final long ns, final boolean byChance, final long shortestOpenNs) {
        if (total == 0) {
            return "-";
        }
        final String mark = shortestOpenNs <= ns ? ">=" : byChance ? "~" : "";
        return mark + Times.ms(ns);
    }

    private static String lateness(final Histogram lateness, final double percentile) {
        return lateness.getTotalCount() == 0 ? "-" : Times.ms(lateness.getValueAtPercentile(percentile));
    }

    /** Describes the requested load. A closed loop is marked, because its times are not comparable with those of an open one. */
    private String asked() {
        return summary.plan().closed()
                ? String.format(
                        Locale.ROOT, "CLOSED LOOP of %,d", summary.plan().maxInFlight())
                : String.format(Locale.ROOT, "asked %,.1f/s", summary.askedPerSecond());
    }

    private void counts() {
        final LoadResult result = summary.result();
        lines.add(String.format(
                Locale.ROOT,
                "%s; due %,d (%s); sent %,d; succeeded %,d, failed %,d, unfinished %,d, unsent %,d",
                asked(),
                result.offered(),
                Figure.text("%,.1f/s", summary.perSecond(result.offered())),
                summary.sent(),
                summary.succeeded(),
                summary.failed(),
                summary.unfinished(),
                summary.unsent()));
        OperationNotes.cap(summary).forEach(line -> lines.add("  " + line));
    }

    private void generator() {
        final LoadResult result = summary.result();
        lines.add(String.format(
                Locale.ROOT,
                "generator: start lateness p50 %s, p99 %s, max %s ms; in-flight cap (%,d) full for %s",
                lateness(result.lateness(), PERCENTILES[0]),
                lateness(result.lateness(), PERCENTILES[2]),
                lateness(result.lateness(), MAX),
                summary.plan().maxInFlight(),
                Times.seconds(result.blockedNs())));
        final HealthSummary health = summary.health();
        if (health != null) {
            lines.add(HealthText.line(health));
        }
    }

    private void verdict(final boolean withReasons) {
        final Verdict verdict = summary.verdict();
        final OptionalInt holds = summary.timesHoldUpTo();
        lines.add("verdict: " + verdict.status() + comment(verdict.status())
                + (holds.isPresent()
                        ? ", the times hold up to p" + holds.getAsInt()
                                + "; higher ones may include stalls of this machine"
                        : "")
                + (summary.result().interrupted() ? ", interrupted" : ""));
        if (withReasons) {
            verdict.reasons().forEach(reason -> lines.add("  " + reason));
        }
    }

    private static String comment(final Verdict.Status status) {
        return switch (status) {
            case NONE -> ", nothing was measured";
            case INVALID -> ", the generator could not sustain the rate";
            case VALID, SUSPECT -> "";
        };
    }

    static String percentileName(final double percentile) {
        return "p"
                + (percentile == Math.rint(percentile)
                        ? Integer.toString((int) percentile)
                        : Double.toString(percentile));
    }
}
