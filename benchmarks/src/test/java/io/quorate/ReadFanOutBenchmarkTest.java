package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.quorum.ReadFanOut;
import org.junit.jupiter.api.Test;

class ReadFanOutBenchmarkTest {

    @Test
    void shouldFindWholeValuesWhenGetsAskLess() {
        for (final int length : new int[] {100, 16_384}) {
            final ReadFanOutBenchmark bench = new ReadFanOutBenchmark();
            bench.fanOut = ReadFanOut.QUORUM;
            bench.valueBytes = length;
            bench.start();
            try {
                for (int i = 0; i < 1_000; i++) {
                    assertEquals(length, bench.get());
                }
            } finally {
                bench.stop();
            }
        }
    }
}
