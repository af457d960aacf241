package io.quorate.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.version.internal.HybridLogicalClock;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FineClockTest {

    private long wallUs = 1_700_000_000_000_123L;
    private long monotonicNs = -77_000;
    private int exactReadings;
    private final FineClock clock = new FineClock(() -> wallUs / 1_000, () -> monotonicNs, () -> {
        exactReadings++;
        return wallUs;
    });

    @Test
    void shouldCountMicrosecondsWithoutMeasuringWhenTheClocksAgree() {
        assertEquals(wallUs, clock.nowUs());
        exactReadings = 0;
        for (int i = 0; i < 5_000; i++) {
            wallUs += 7;
            monotonicNs += 7_000;
            assertEquals(wallUs, clock.nowUs());
        }
        assertEquals(0, exactReadings);
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600_000_000L, -2_000, 2_000, 3_600_000_000L})
    void shouldFollowAtOnceWhenTheWallClockJumps(final long jumpUs) {
        clock.nowUs();
        wallUs += jumpUs;

        assertEquals(wallUs, clock.nowUs());
    }

    @Test
    void shouldOrderWritersByTheMicrosecondWhenTheyStampInOneMillisecond() {
        final long seed = System.nanoTime();
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        long before = 0;
        for (long us = 999_000; us < 1_002_000; us++) {
            final long timestamp = new HybridLogicalClock(random.nextLong()).nextAtUs(us);
            assertTrue(timestamp > before);
            assertEquals(us / 1_000, HybridLogicalClock.wallMsOf(timestamp));
            before = timestamp;
        }
    }
}
