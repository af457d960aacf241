package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LentLoopBenchmarkTest {
    @Test
    void shouldDecideEveryGetWhenItsFramesAreDelivered() {
        final LentLoopBenchmark bench = new LentLoopBenchmark();
        bench.start();
        try {
            assertEquals(LentLoopBenchmark.IN_FLIGHT, bench.throughInbox());
            for (int i = 0; i < 3; i++) {
                assertEquals(LentLoopBenchmark.IN_FLIGHT, bench.chained());
            }
        } finally {
            bench.stop();
        }
    }
}
