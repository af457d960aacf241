package io.quorate.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.SeededRandom;
import org.junit.jupiter.api.Test;

class SeededRandomTest {

    @Test
    void shouldRepeatWhenSeedIsSame() {
        final SeededRandom once = new SeededRandom(42);
        final SeededRandom again = new SeededRandom(42);
        for (int i = 0; i < 100; i++) {
            assertEquals(once.next(), again.next());
        }
        assertNotEquals(new SeededRandom(42).next(), new SeededRandom(43).next());
    }

    /** Seeds in bug reports must mean the same tomorrow. */
    @Test
    void shouldGiveTheNumbersItAlwaysGave() {
        final SeededRandom random = new SeededRandom(1);
        assertEquals(6791897765849424158L, random.next());
    }

    @Test
    void shouldSplitWithoutRegardToWhatWasDrawn() {
        final SeededRandom fresh = new SeededRandom(7);
        final SeededRandom used = new SeededRandom(7);
        used.next();

        assertEquals(fresh.split("a").next(), used.split("a").next());
        assertNotEquals(fresh.split("a").next(), fresh.split("b").next());
        assertNotEquals(fresh.split("ab").next(), fresh.split("ba").next());
    }

    @Test
    void shouldStayInsideRanges() {
        final SeededRandom random = new SeededRandom(3);
        final int[] below = new int[5];
        final int[] between = new int[3];
        int heads = 0;
        double sum = 0;
        for (int i = 0; i < 10_000; i++) {
            below[random.below(5)]++;
            between[(int) random.between(-1, 1) + 1]++;
            final double fraction = random.fraction();
            assertTrue(fraction >= 0 && fraction < 1);
            heads += random.chance(0.25) ? 1 : 0;
            sum += random.exponential(1_000);
        }
        for (final int count : below) {
            assertEquals(2_000, count, 200);
        }
        for (final int count : between) {
            assertEquals(3_333, count, 250);
        }
        assertEquals(2_500, heads, 200);
        assertEquals(1_000, sum / 10_000, 50);
        assertEquals(9, random.bytes(9).length);
    }
}
