package io.quorate.load.internal.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BurstsTest {

    @Test
    void shouldBoundEveryRowWithinThreeTimesWhenAmountsAreDrawn() {
        for (int seed = 0; seed < 300; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final int oneIn = 1 << random.nextInt(8);
            final long[] amounts = new long[1 + random.nextInt(700)];
            Arrays.setAll(amounts, i -> random.nextInt(oneIn) == 0 ? random.nextInt(1_000_000) : 0);
            final Bursts bursts = new Bursts();
            Arrays.stream(amounts).forEach(bursts::add);
            final int width = 1 + random.nextInt(amounts.length);

            final long greatest = IntStream.rangeClosed(0, amounts.length - width)
                    .mapToLong(
                            from -> Arrays.stream(amounts, from, from + width).sum())
                    .max()
                    .orElseThrow();

            final double bound = bursts.mostIn(width);
            assertTrue(bound >= greatest && bound <= 3.0 * greatest, "seed " + seed + ": " + bound + ", " + greatest);
            assertEquals(Arrays.stream(amounts).sum(), bursts.total(), "seed " + seed);
        }
    }

    @Test
    void shouldStillCoverEveryValueWhenATraceHasTooManyLongOnesToKeep() {
        final TraceVolume volume = new TraceVolume();
        for (int key = 0; key < 100_000; key++) {
            volume.onKey(key, Action.PUT, key == 0 ? 1_000_000 : 3_000);
            volume.endOperation(1);
        }
        for (int read = 0; read < 50; read++) {
            volume.onKey(0, Action.GET, TraceReader.UNKNOWN_SIZE);
            volume.endOperation(1);
        }

        assertEquals(4_096, volume.shortBytes());
        assertTrue(volume.longBytes().mostIn(50) >= 50_000_000);
    }
}
