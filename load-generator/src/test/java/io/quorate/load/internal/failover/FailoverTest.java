package io.quorate.load.internal.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.record.Outage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverTest {

    private static final Failover.Loss LOSS = new Failover.NotCounted("--check is off");

    @ParameterizedTest
    @CsvSource({"0, 0, no outage", "3, 0, outage in the warming", "0, 3, possible outage"})
    void shouldDenyAnOutageOnlyWhenAllOperationsSucceeded(
            final long failedInWarming, final long unanswered, final String start) {
        final List<String> lines =
                new Failover(List.of(), List.of(), List.of(), LOSS, 0, failedInWarming, unanswered).lines();

        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(1).startsWith(start), lines::toString);
    }

    @Test
    void shouldReportNoOutageWhenTheClusterWasOnlyOverloaded() {
        final Outage overload = new Outage(new Outage.Failures(0, 0, 0), new Outage.Failures(12, 5, 9), true, 10, true);
        final Failover failover = new Failover(List.of(), List.of(), List.of(overload), LOSS, 0, 0, 0);

        assertEquals(List.of("the cluster was overloaded"), failover.verdict().findings());
        assertEquals(1, failover.outageLines().size());
        assertTrue(failover.outageLines().get(0).contains("10 operations were not sent, and 2 failed otherwise"));
    }

    @ParameterizedTest
    @CsvSource({"5, false", "6, true"})
    void shouldSaySoWhenAnOutageBeganInTheWarmup(final long warmupNs, final boolean isSaid) {
        final Outage.Failures failures = new Outage.Failures(1, 5, 9);
        final Failover failover = new Failover(
                List.of(), List.of(new Outage(failures, failures, true, 0, false)), List.of(), LOSS, warmupNs, 0, 0);

        assertEquals(isSaid, failover.lines().get(1).contains("warm-up"));
    }
}
