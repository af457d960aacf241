package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Spread;
import io.quorate.comparison.internal.rounds.Standing;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The measurements of all sides under one load: a row of a table.
 *
 * @param op the operation or workload
 * @param sides the results of each
 */
record Load(String op, int inFlight, Map<String, Row> sides) {

    private static final String RATE = "opsPerSecond";

    /** Groups the rows of a section. */
    static List<Load> in(final Row results, final String section) {
        final Map<String, Load> loads = new LinkedHashMap<>();
        for (final Row row : results.rows(section)) {
            final String op = row.text("op");
            final int inFlight = (int) row.number("inFlight");
            loads.computeIfAbsent(op + " " + inFlight, any -> new Load(op, inFlight, new LinkedHashMap<>()))
                    .sides()
                    .put(row.text("side"), row);
        }
        return loads.values().stream()
                .sorted(Comparator.comparing(Load::op).thenComparingInt(Load::inFlight))
                .toList();
    }

    /** The median of a side's throughput. */
    double rate(final String side) {
        return spread(side).median();
    }

    Spread spread(final String side) {
        return Spread.of(rates(side));
    }

    Standing standing(final String side, final String reference) {
        return Standing.of(rates(side), rates(reference));
    }

    /** A side's throughput relative to another's within each round. */
    Spread ratio(final String side, final String reference) {
        return Spread.ofRatios(rates(side), rates(reference));
    }

    Row side(final String name) {
        return Objects.requireNonNull(sides.get(name), name);
    }

    private double[] rates(final String side) {
        return side(side).samples(RATE);
    }
}
