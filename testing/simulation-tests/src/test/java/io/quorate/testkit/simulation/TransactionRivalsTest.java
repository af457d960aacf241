package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whether every transaction gets its turn on busy keys, in virtual time. */
@ExtendWith(QuietLogs.class)
final class TransactionRivalsTest {

    private static Crowd crowdOf(final int clientCount, final int roundTripMs) {
        return new Crowd(clientCount, roundTripMs, 0, roundTripMs * 900_000L);
    }

    @Test
    void shouldLetEachClientCommitWhenSixteenShareTwoAccounts() {
        final Tellers tellers = new Tellers(crowdOf(16, 2), 2, 0).workFor(3);

        assertEquals(0, tellers.failures(), tellers::toString);
        assertTrue(tellers.fewestCommits() >= 3 && tellers.longestNs() < 2 * Crowd.SECOND_NS, tellers::toString);
    }

    @Test
    void shouldFailNothingWhenSixteenDistantClientsShareTwoAccounts() {
        final Tellers tellers = new Tellers(crowdOf(16, 20), 2, 0).workFor(30);

        assertEquals(0, tellers.failures(), tellers::toString);
        assertTrue(tellers.fewestCommits() >= 5 && tellers.longestNs() < 8 * Crowd.SECOND_NS, tellers::toString);
    }

    @Test
    void shouldRepeatATransactionAboutOnceWhenSomeReadAllOfTwelveBusyAccounts() {
        final Tellers tellers = new Tellers(crowdOf(8, 30), 12, 0.2).workFor(30);

        assertEquals(0, tellers.failures(), tellers::toString);
        assertTrue(tellers.retriesPerCommit() < 1.1, tellers::toString);
    }

    @Test
    void shouldFailNothingWhenNewRivalsAreFarAway() {
        final Tellers tellers = new Tellers(crowdOf(3, 200), 2, 0).workFor(1);

        assertEquals(0, tellers.failures(), tellers::toString);
    }
}
