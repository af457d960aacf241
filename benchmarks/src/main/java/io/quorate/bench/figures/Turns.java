package io.quorate.bench.figures;

import io.quorate.bench.Spread;
import io.quorate.bench.results.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The measurements of all sides under one load, as cells of a table. A side in which anything failed has no figure.
 *
 * @param op the operation or workload
 * @param inFlight operations in flight
 * @param sides the row of each
 */
record Turns(String op, int inFlight, Map<String, Row> sides) {

    static final String RATE = "opsPerSecond";

    /** Groups the rows of a section, in their order. */
    static List<Turns> in(final Row results, final String section) {
        final Map<String, Turns> loads = new LinkedHashMap<>();
        for (final Row row : results.rows(section)) {
            final String op = row.text("op");
            final int inFlight = (int) row.number("inFlight");
            loads.computeIfAbsent(op + " " + inFlight, any -> new Turns(op, inFlight, new LinkedHashMap<>()))
                    .sides()
                    .put(row.text("side"), row);
        }
        return List.copyOf(loads.values());
    }

    /** The median of a side's throughput. */
    String rate(final String side) {
        return median(side, RATE, Markdown::rounded);
    }

    String median(final String side, final String what, final Function<Double, String> format) {
        final Row row = measured(side);
        return row == null ? Markdown.FAILED : format.apply(row.spread(what, 1).median());
    }

    /** A side's throughput relative to another's within each turn: median and range. */
    String ratio(final String side, final String reference) {
        return ratio(side, reference, RATE, Markdown::times);
    }

    String ratio(final String side, final String reference, final String what, final Function<Spread, String> format) {
        final Row over = measured(side);
        final Row under = measured(reference);
        if (over == null
                || under == null
                || over.rows("samples").size() != under.rows("samples").size()) {
            return Markdown.FAILED;
        }
        return format.apply(Spread.ofRatios(over.samples(what), under.samples(what)));
    }

    private @Nullable Row measured(final String side) {
        final Row row = sides.get(side);
        return row == null
                        || row.rows("samples").isEmpty()
                        || row.rows("samples").stream()
                                .anyMatch(sample -> sample.has("failed") && sample.number("failed") > 0)
                ? null
                : row;
    }
}
