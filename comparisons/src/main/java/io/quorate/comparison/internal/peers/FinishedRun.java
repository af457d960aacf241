package io.quorate.comparison.internal.peers;

import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.load.internal.recorded.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.HdrHistogram.Histogram;

/**
 * The folder of a {@code quorate run} that has got to its end.
 *
 * @param json its {@code run.json}
 */
record FinishedRun(RecordedRun run, Row json) {

    private static final int DIGITS = 3;
    private static final double NS_PER_US = 1e3;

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
}
