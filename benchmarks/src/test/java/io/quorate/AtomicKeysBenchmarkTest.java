package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.metrics.Counter;
import org.junit.jupiter.api.Test;

class AtomicKeysBenchmarkTest {

    private static final int OPERATIONS = 256;
    private static final int NODES = 3;

    private final AtomicKeysBenchmark bench = new AtomicKeysBenchmark();

    @Test
    void shouldTakeTheRoundTripsThatItsNamesSayWhenWarm() {
        bench.start();
        try {
            assertEquals(1, roundTrips(() -> assertTrue(bench.get().found())));
            assertEquals(2, roundTrips(bench::firstWrite));
            roundTrips(bench::repeatedWrite);
            assertEquals(1, roundTrips(bench::repeatedWrite));
        } finally {
            bench.stop();
        }
    }

    private long roundTrips(final Runnable operation) {
        final long before = bench.client.metrics().value(Counter.SENDS);
        for (int i = 0; i < OPERATIONS; i++) {
            operation.run();
        }
        return Math.round((bench.client.metrics().value(Counter.SENDS) - before) / (double) (NODES * OPERATIONS));
    }
}
