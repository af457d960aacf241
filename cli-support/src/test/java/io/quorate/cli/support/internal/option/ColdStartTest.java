package io.quorate.cli.support.internal.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.error.ConnectionFailedException;
import io.quorate.error.ErrorDetails;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ColdStartTest {

    private int attempts;

    @Test
    void shouldConnectAgainWhenItsOwnStartTookTheTime() {
        assertEquals("client", ColdStart.connect(() -> () -> true, () -> attempts == 0 ? fail() : "client"));
    }

    @Test
    void shouldGiveUpWhenAnAttemptHasOnlyWaited() {
        assertThrows(ConnectionFailedException.class, () -> ColdStart.connect(() -> () -> attempts == 1, this::fail));
        assertEquals(2, attempts);
    }

    @Test
    void shouldGiveUpWhenTheStartNeverEnds() {
        assertThrows(ConnectionFailedException.class, () -> ColdStart.connect(() -> () -> true, this::fail));
        assertEquals(ColdStart.MAX_ATTEMPTS, attempts);
    }

    @Test
    void shouldGiveUpAtOnceWhenItFailsBeforeTheTimeout() {
        assertThrows(ConnectionFailedException.class, () -> ColdStart.connect(Duration.ofHours(1), this::fail));
        assertEquals(1, attempts);
    }

    private String fail() {
        attempts++;
        throw new ConnectionFailedException("no answer", ErrorDetails.TRANSIENT);
    }
}
