package io.quorate.comparison.internal.plot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class AxisTest {

    @Test
    void shouldMarkDecadesWhenAnAxisSpansMany() {
        assertEquals(
                List.of(1e3, 1e4, 1e5, 1e6), Axis.around(1_500, 700_000, 0, 1).ticks());
        assertEquals(
                List.of(1e3, 2e3, 5e3, 1e4), Axis.around(1_500, 6_000, 0, 1).ticks());
        assertEquals(0.5, new Axis(1, 100, 0, 1).at(10), 1e-9);
        assertEquals(
                List.of("0.5", "12", "1.2k", "35k", "2M"),
                List.of(
                        Axis.shorten(0.5),
                        Axis.shorten(12),
                        Axis.shorten(1_200),
                        Axis.shorten(35_000),
                        Axis.shorten(2e6)));
    }
}
