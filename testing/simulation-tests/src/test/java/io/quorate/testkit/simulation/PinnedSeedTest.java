package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class PinnedSeedTest {

    @Test
    void shouldFindTheBugWhenItsSeedHasMovedALittle() throws Exception {
        assertEquals("seed 70: lost", findFrom(50));
    }

    @Test
    void shouldNameASeedThatPassesWhenTheOldOneHasMovedFar() throws Exception {
        final String message =
                assertThrows(AssertionError.class, () -> findFrom(49)).getMessage();

        assertTrue(message.contains("after its seed 49: pin it to 70"), message);
        assertEquals("seed 70: lost", findFrom(70));
    }

    @Test
    void shouldFailWhenNoSeedFindsTheBug() {
        assertEquals(
                "nothing has caught NO_FENCE in 100 seeds from 71",
                assertThrows(AssertionError.class, () -> findFrom(71)).getMessage());
    }

    private static String findFrom(final long pinned) throws ReflectiveOperationException {
        return PinnedSeed.find("NO_FENCE", pinned, 100, seed -> seed == 70 ? "lost" : null);
    }
}
