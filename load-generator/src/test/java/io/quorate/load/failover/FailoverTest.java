package io.quorate.load.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.record.Outage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverTest {

    private static final Failover.Loss LOSS = new Failover.NotCounted("--check is off");

    @ParameterizedTest
    @CsvSource({"0, 0, no outage", "3, 0, outage in the warming", "0, 3, possible outage"})
    void shouldDenyAnOutageOnlyWhenAllOperationsSucceeded(
            final long failedInWarming, final long unanswered, final String start) {
        final List<String> lines = new Failover(List.of(), List.of(), LOSS, 0, failedInWarming, unanswered).lines();

        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(1).startsWith(start), lines::toString);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "6, true"})
    void shouldSaySoWhenAnOutageBeganInTheWarmup(final long warmupNs, final boolean isSaid) {
        final Outage.Failures failures = new Outage.Failures(1, 5, 9);
        final Failover failover =
                new Failover(List.of(), List.of(new Outage(failures, failures, true)), LOSS, warmupNs, 0, 0);

        assertEquals(isSaid, failover.lines().get(1).contains("warm-up"));
    }
}
