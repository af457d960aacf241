package io.quorate.load.internal.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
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

    @Test
    void shouldFindAViolationOnlyWhenAReadBeginsLongAfterTheTtl() {
        final Script script = new Script(CheckMode.ATOMIC).preloaded();
        script.check.allPutsExpireAfter(1_000);
        // A slow set, which may have been repeated at its end, and a read that a pause has stretched.
        script.put(0, 0, SECOND, 20 * SECOND).get(1, 0, 21 * SECOND, 40 * SECOND, 0);
        assertEquals(0, script.check.summary().violationCount());

        script.get(2, 0, 41 * SECOND, 42 * SECOND, 0);
        assertEquals(Map.of(ViolationKind.UNEXPIRED, 1L), script.check.summary().violations());
    }
}
