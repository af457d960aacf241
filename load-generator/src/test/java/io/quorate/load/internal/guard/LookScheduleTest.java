package io.quorate.load.internal.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LookScheduleTest {

    private final LookSchedule schedule = new LookSchedule();

    @Test
    void shouldAskOnceWhenWritesExceedASixteenthOfTheRoom() throws InterruptedException {
        schedule.onLook(16_000_000);
        schedule.onWrite(1_000_000);
        assertFalse(schedule.awaitNext());
        schedule.onWrite(1);
        assertTrue(schedule.awaitNext());
        schedule.onWrite(2_000_000);
        assertFalse(schedule.awaitNext());
    }

    @ParameterizedTest
    @CsvSource({"16000000, 1000001, true", "16000000, 1000000, false", "160000, 100000, false"})
    void shouldAskOnlyWhenAStoredValueIsLong(final long room, final long bytes, final boolean isWanted)
            throws InterruptedException {
        schedule.onLook(room);
        schedule.onStored(bytes);
        assertEquals(isWanted, schedule.awaitNext());
    }
}
