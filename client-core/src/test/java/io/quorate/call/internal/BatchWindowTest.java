package io.quorate.call.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class BatchWindowTest {

    private final BatchWindow window = new BatchWindow(4, 12, 400);

    @Test
    void shouldAddNoLoadWhenAllKeysAreSlow() {
        window.enter(4, 0);
        window.leave(3, 4, 0, true);
        window.enter(4, 0);
        checkTwice();

        assertEquals(0, window.freePlaces());
    }

    @Test
    void shouldFreePlacesUpToHalfOfTheClientsLimitWhenOvertakenKeysHang() {
        window.enter(4, 0);
        window.leave(3, 1, 0, true);
        window.enter(1, 0);
        checkTwice();
        assertEquals(2, window.freePlaces());

        window.leave(4, 4, 0, false);
        assertEquals(4, window.freePlaces());
    }

    @Test
    void shouldStartNoKeyWhenItHasAQuarterOfTheClientsBytes() {
        window.enter(1, 100);

        assertEquals(0, window.freePlaces());
    }

    @Test
    void shouldHaveFewerPlacesWhenRepliesAreLarge() {
        final BatchWindow wide = new BatchWindow(128, 10_000, 64 << 20);
        wide.beginNarrow();
        assertEquals(16, wide.freePlaces());

        wide.onReplies(1, 1 << 19);
        assertEquals(32, wide.freePlaces());

        wide.onReplies(32, 3_200);
        assertEquals(128, wide.freePlaces());
    }

    private void checkTwice() {
        window.setAsideIfHung(BatchWindow.Outlook.UNKNOWN);
        window.setAsideIfHung(BatchWindow.Outlook.UNKNOWN);
    }
}
