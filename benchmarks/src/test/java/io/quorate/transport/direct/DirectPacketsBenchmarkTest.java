package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class DirectPacketsBenchmarkTest {

    @Test
    void shouldHearEveryValueWhenBurstsAreRepeated() {
        for (final int burst : new int[] {1, 128}) {
            final DirectPacketsBenchmark benchmark = new DirectPacketsBenchmark();
            benchmark.burst = burst;
            benchmark.prepare();
            for (int i = 0; i < 2_000; i++) {
                assertEquals(100L * burst, benchmark.readPacket());
                assertEquals(100L * burst, benchmark.roundTrip());
            }
        }
    }
}
