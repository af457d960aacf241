package io.quorate.bench.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RandomOrderTest {

    private static final int INPUTS = 256;
    private static final int CALLS = 1 << 22;

    @Test
    void shouldFollowEachInputByEveryOtherWhenCalledOften() {
        final int[] pairs = new int[INPUTS * INPUTS];
        for (int call = 0; call < CALLS; call++) {
            pairs[input(call) * INPUTS + input(call + 1)]++;
        }
        final double expected = (double) CALLS / pairs.length;
        for (final int count : pairs) {
            assertEquals(expected, count, 6 * Math.sqrt(expected));
        }
    }

    private static int input(final int call) {
        return RandomOrder.at(call) & (INPUTS - 1);
    }
}
