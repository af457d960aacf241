package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class BatchBenchmarkTest {

    @Test
    void shouldMeasureOnlySuccessesWhenItRuns() {
        final BatchBenchmark bench = new BatchBenchmark();
        bench.start();
        try {
            assertEquals(
                    BatchBenchmark.KEYS,
                    bench.getAll().values().stream()
                            .filter(key -> key.orElseThrow().found())
                            .count());
            assertEquals(
                    BatchBenchmark.KEYS,
                    bench.putAll().values().stream().filter(KeyResult::isOk).count());
        } finally {
            bench.stop();
        }
    }
}
