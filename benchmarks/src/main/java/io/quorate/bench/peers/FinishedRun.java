package io.quorate.bench.peers;

import io.quorate.bench.Cell;
import io.quorate.bench.results.Row;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.recorded.RecordedTimeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * The folder of a {@code quorate run}that has got to its end.
 *
 * @param json its {@code run.json}
 */
record FinishedRun(RecordedRun run, Row json) {

    private static final int DIGITS = 3;
    private static final double NS_PER_US = 1e3;

    /** Rows of the timeline that are shorter than this are the ends of a load, and too short for a rate. */
    private static final double SHORTEST_ROW_S = 0.5;

    /**
     * A row of the timeline.
     *
     * @param seconds its end, from the start of the load
     * @param opsPerSecond successes in it
     */
    record Second(double seconds, double opsPerSecond) {}

    static FinishedRun in(final Path folder, final String said) throws IOException {
        if (!Files.exists(folder.resolve("run.json"))) {
            throw new Cell.Failed("a run did not finish:\n" + said);
        }
        final Row json = Row.parse(RecordedRun.readJson(folder).toString());
        if (!json.text("state").equals("finished")) {
            throw new Cell.Failed("a run did not finish:\n" + said);
        }
        return new FinishedRun(RecordedRun.read(folder), json);
    }

    double opsPerSecond() {
        return json.rows("operations").stream()
                .mapToDouble(type -> type.number("ratePerSecond"))
                .sum();
    }

    /** Operations that did not succeed, and reads that returned a wrong value. */
    long failedCount() {
        final Row load = json.row("load");
        return (long) (load.number("failed") + load.number("unfinished") + load.number("unsent")) + violationCount();
    }

    long violationCount() {
        return json.has("check") ? (long) json.row("check").number("violations") : 0;
    }

    /** A percentile of the response times of all types together. */
    double responseUs(final double percentile) {
        return sumOf("rt.").getValueAtPercentile(percentile) / NS_PER_US;
    }

    /** The response times of one type, in nanoseconds. */
    Histogram responses(final String type) {
        final Histogram times = sumOf("rt." + type + ".");
        if (times.getTotalCount() == 0) {
            throw new IllegalStateException("the run has no times of " + type + ", only " + run.tags());
        }
        return times;
    }

    private Histogram sumOf(final String tagPrefix) {
        final Histogram sum = new Histogram(DIGITS);
        run.tags().stream().filter(tag -> tag.startsWith(tagPrefix)).forEach(tag -> sum.add(run.total(tag)));
        return sum;
    }

    List<Second> timeline() throws IOException {
        final List<Second> seconds = new ArrayList<>();
        double begin = 0;
        for (final RecordedTimeline.Row row : run.timeline().rows()) {
            final double end = row.number("elapsed_s");
            if (end - begin >= SHORTEST_ROW_S) {
                seconds.add(new Second(end, row.number("succeeded") / (end - begin)));
            }
            begin = end;
        }
        return seconds;
    }
}
