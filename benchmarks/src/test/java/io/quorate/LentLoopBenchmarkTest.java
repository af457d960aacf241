package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LentLoopBenchmarkTest {
    @Test
    void shouldDecideEveryGetWhenItsFramesAreDelivered() {
        check(new LentLoopBenchmark());
        check(new PlannedLoopBenchmark());
    }

    private static void check(final LentLoopBenchmark bench) {
        bench.start();
        try {
            assertEquals(LentLoopBenchmark.IN_FLIGHT, bench.throughInbox());
            for (int i = 0; i < 200; i++) {
                assertEquals(LentLoopBenchmark.IN_FLIGHT, bench.chained());
            }
        } finally {
            bench.stop();
        }
    }
}
