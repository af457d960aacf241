package io.quorate.engine.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HedgeDelayTest {

    private static final long MS = 1_000_000;

    @Test
    void shouldBeDueOnTheGridAfterNearlyAllGetsWhenLatenciesAreSpreadEvenly() {
        final long seed = 7;
        final SplittableRandom random = new SplittableRandom(seed);
        final HedgeDelay delay = new HedgeDelay(500 * MS);
        long sumNs = 0;
        for (int i = -1_000; i < 10_000; i++) {
            delay.record(random.nextLong(100 * MS));
            final long nowNs = random.nextLong();
            assertEquals(0, delay.dueNs(nowNs) % HedgeDelay.FINEST_GRID_NS, "seed " + seed);
            sumNs += i < 0 ? 0 : delay.dueNs(nowNs) - nowNs - delay.gridNs() / 2;
        }
        assertEquals(95, sumNs / 10_000.0 / MS, 3, "seed " + seed);
    }
}
