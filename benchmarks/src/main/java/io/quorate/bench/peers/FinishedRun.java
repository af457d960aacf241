package io.quorate.bench.peers;

import io.quorate.bench.Cell;
import io.quorate.bench.results.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;

/**
 * The folder of a {@code quorate run}, read as docs/run-folder.md describes it.
 *
 * @param folder where it is
 * @param json its {@code run.json}
 */
record FinishedRun(Path folder, Row json) {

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
        final Path file = folder.resolve("run.json");
        if (!Files.exists(file)) {
            throw new Cell.Failed("a run did not finish:\n" + said);
        }
        final Row json = Row.read(file);
        if (!json.text("state").equals("finished")) {
            throw new Cell.Failed("a run did not finish:\n" + said);
        }
        return new FinishedRun(folder, json);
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
    double responseUs(final double percentile) throws IOException {
        final Histogram all = new Histogram(DIGITS);
        try (HistogramLogReader log =
                new HistogramLogReader(folder.resolve("hist.hlog").toFile())) {
            for (EncodableHistogram next = log.nextIntervalHistogram();
                    next != null;
                    next = log.nextIntervalHistogram()) {
                if (next.getTag() != null && next.getTag().startsWith("rt.")) {
                    all.add((Histogram) next);
                }
            }
        }
        return all.getValueAtPercentile(percentile) / NS_PER_US;
    }

    List<Second> timeline() throws IOException {
        final List<String> lines = Files.readAllLines(folder.resolve("timeline.csv"));
        final List<String> names = List.of(lines.get(0).split(",", -1));
        final List<Second> seconds = new ArrayList<>();
        double begin = 0;
        for (final String line : lines.subList(1, lines.size())) {
            final String[] cells = line.split(",", -1);
            final double end = Double.parseDouble(cells[names.indexOf("elapsed_s")]);
            if (end - begin >= SHORTEST_ROW_S) {
                seconds.add(new Second(end, Double.parseDouble(cells[names.indexOf("succeeded")]) / (end - begin)));
            }
            begin = end;
        }
        return seconds;
    }
}
