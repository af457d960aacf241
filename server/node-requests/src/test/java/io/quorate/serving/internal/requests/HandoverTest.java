package io.quorate.serving.internal.requests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class HandoverTest {
    private final Handover handover = new Handover(100);

    @Test
    void shouldRefuseAValueUntilTheLoopTakesOneWhenItIsFull() {
        assertTrue(handover.tryTake(60));
        assertFalse(handover.tryTake(41));
        assertTrue(handover.tryTake(40));

        handover.give(60);

        assertTrue(handover.tryTake(60));
    }

    @Test
    void shouldTakeAValueAboveItsLimitWhenItIsEmpty() {
        assertTrue(handover.tryTake(500));
        assertFalse(handover.tryTake(1));
    }
}
