package io.quorate.engine.internal.atomic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class RoundTripTest {
    private static final long MS = 1_000_000;

    private final RoundTrip writes = new RoundTrip();

    private long afterQuickReads(final long writeMs, final long laterMs) {
        writes.add(writeMs * MS, 0);
        for (int i = 0; i < 20; i++) {
            writes.fadeTo(MS, laterMs * MS);
        }
        return writes.nsOr(writes) / MS;
    }

    @Test
    void shouldFadeWhenAnOverloadHasLeftALongAverageBehind() {
        assertTrue(afterQuickReads(1_500, 2_000) <= 50);
    }

    @Test
    void shouldFadeToTheDistanceWhenReadsAreNotMuchQuicker() {
        writes.add(450 * MS, 0);
        for (int i = 0; i < 3; i++) {
            writes.fadeTo(120 * MS, 2_000 * MS);
        }

        assertTrue(writes.nsOr(writes) <= 170 * MS);
    }

    @Test
    void shouldKeepItsAverageWhenWritesStillMeasureIt() {
        assertEquals(1_500, afterQuickReads(1_500, 500));
    }

    @Test
    void shouldKeepItsAverageWhenADiskExplainsIt() {
        assertEquals(30, afterQuickReads(30, 60_000));
    }
}
