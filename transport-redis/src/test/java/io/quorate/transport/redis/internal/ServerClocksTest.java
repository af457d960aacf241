package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ServerClocksTest {

    private static final long HOUR_MS = 3_600_000;
    private static final double SLACK_MS = HOUR_MS / 4.0;

    @Test
    void shouldDistrustAClockOnlyWhenItIsAheadOfTwoOthers() {
        final ServerClocks clocks = new ServerClocks();
        final ServerClocks.ServerClock ahead = clocks.newClock("a:1", 2 * HOUR_MS);
        final ServerClocks.ServerClock second = clocks.newClock("b:1", HOUR_MS);
        assertEquals(2.0 * HOUR_MS, (double) ahead.trustedMs(), SLACK_MS);

        clocks.newClock("c:1", HOUR_MS);
        assertEquals((double) HOUR_MS, (double) ahead.trustedMs(), SLACK_MS);

        second.set(2 * HOUR_MS);
        assertEquals(2.0 * HOUR_MS, (double) ahead.trustedMs(), SLACK_MS);
    }
}
