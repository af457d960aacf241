package io.quorate.load.check;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ExpiriesTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void shouldExplainAbsenceOnlyWhenTheValueInEffectCanHaveExpired() {
        final Expiries expiries = new Expiries(1);
        expiries.begin(0, 10_000, SECOND);
        expiries.acknowledge(0);
        assertFalse(expiries.explains(0, SECOND, 5 * SECOND));
        assertTrue(expiries.explains(0, SECOND, 11 * SECOND));

        expiries.begin(0, 0, 12 * SECOND);
        assertTrue(expiries.explains(0, SECOND, 13 * SECOND), "the put may not be applied yet");
        expiries.acknowledge(0);
        assertTrue(expiries.explains(0, SECOND, 14 * SECOND), "this read began before");
        assertFalse(expiries.explains(0, 12 * SECOND, 99 * SECOND));
    }
}
