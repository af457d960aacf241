package io.quorate.comparison.internal.rounds;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoundsTest {

    private static final Rounds THREE = new Rounds(3, Duration.ofSeconds(1), Duration.ZERO);

    private final StringBuilder order = new StringBuilder();

    @Test
    void shouldShuffleTheSidesOfALoadAmongThemselvesWhenRoundsFollowEachOther() throws Exception {
        final List<Cell<Cell.Sample>> cells = new ArrayList<>();
        for (final String side : List.of("a", "X", "b", "Y", "c")) {
            cells.add(new Cell<>(Character.isLowerCase(side.charAt(0)) ? "get" : "put", side, 1, length -> {
                order.append(side);
                return () -> 1;
            }));
        }

        Rounds.HEADLINE.measure(cells, round -> order.append(' '));

        for (final String round : order.toString().strip().split(" ", -1)) {
            assertTrue(round.matches("[abc]{3}[XY]{2}|[XY]{2}[abc]{3}"), round);
            assertEquals(cells.size(), round.chars().distinct().count(), round);
        }
        for (final String neighbours : List.of("ab", "ac", "ba", "bc", "ca", "cb", "XY", "YX")) {
            assertTrue(order.indexOf(neighbours) >= 0, neighbours + " in " + order);
        }
    }

    @Test
    void shouldRepeatOnceWhenAMeasurementFails() throws Exception {
        final Cell<Cell.Sample> once = cell("a", 5, 0, 6, 7);
        final Cell<Cell.Sample> twice = cell("b", 5, 0, 0);

        THREE.measure(List.of(once, twice), order::append);

        assertArrayEquals(new double[] {5, 6, 7}, once.values(Cell.Sample::opsPerSecond));
        assertEquals(1, once.row().get("repeated"));
        assertTrue(twice.hasFailed());
        assertEquals(List.of(), twice.row().get("samples"));
    }

    /** A rate of 0 is a failure. */
    private Cell<Cell.Sample> cell(final String side, final Integer... rates) {
        final Iterator<Integer> next = List.of(rates).iterator();
        return new Cell<>("get", side, 1, length -> {
            order.append(side);
            final int rate = next.next();
            if (rate == 0) {
                throw new Cell.Failed("planted");
            }
            return () -> rate;
        });
    }
}
