package io.quorate.load.internal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.load.internal.record.Outage.Failures;
import io.quorate.target.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutagesTest {
    private static final long S = 1_000_000_000;

    /** The clock passes 0 during these tests. */
    private static final long START = -3 * S;

    private final Outages outages = new Outages(START);

    @Test
    void shouldTellReadsFromWritesWhenFailuresEndOutOfOrder() {
        outages.failed(false, Outcome.TIMEOUT, START + 3 * S, START + 3 * S, 100);
        outages.failed(false, Outcome.TIMEOUT, START + 2 * S, START + 4 * S, 200);
        outages.failed(true, Outcome.TIMEOUT, START + 4 * S, START + 5 * S, 300);

        final List<Outage> found = outages.list(START, START + 9 * S, 400);

        assertEquals(
                List.of(new Outage(new Failures(1, 4 * S, 5 * S), new Failures(2, 2 * S, 4 * S), true, 0, false)),
                found);
        assertEquals(2 * S, found.get(0).beganNs());
    }

    @Test
    void shouldBeginAnotherOnlyWhenTimeHasPassedAndOperationsHaveSucceeded() {
        outages.failed(true, Outcome.TIMEOUT, START + S, START + S, 0);
        outages.failed(true, Outcome.TIMEOUT, START + 5 * S, START + 5 * S, 19);
        outages.failed(true, Outcome.TIMEOUT, START + 6 * S - 1, START + 6 * S, 1_000);
        outages.failed(true, Outcome.TIMEOUT, START + 7 * S, START + 7 * S, 1_020);

        final List<Outage> found = outages.list(START, START + 9 * S, 1_020);

        assertEquals(
                List.of(new Failures(3, S, 6 * S), new Failures(1, 7 * S, 7 * S)),
                found.stream().map(Outage::reads).toList());
        assertEquals(List.of(true, false), found.stream().map(Outage::isOver).toList());
    }

    @ParameterizedTest
    @CsvSource({"NOT_SENT, 10, 99, true", "TIMEOUT, 10, 99, false", "NOT_SENT, 0, 99, false", "NOT_SENT, 10, 15, false"
    })
    void shouldBeAnOverloadOnlyWhenCallsAreHeldBackAndOthersKeepSucceeding(
            final Outcome outcome, final int successesPerTick, final int ticksWithSuccesses, final boolean isOverload) {
        for (int tick = 0; tick < 30; tick++) {
            final long nowNs = START + tick * S / 10;
            if (tick < ticksWithSuccesses) {
                outages.succeeded(nowNs);
            }
            outages.failed(false, outcome, nowNs, nowNs, (long) successesPerTick * Math.min(tick, ticksWithSuccesses));
        }
        assertEquals(
                List.of(isOverload),
                outages.list(START, START + 3 * S, 0).stream()
                        .map(Outage::isOverload)
                        .toList());
    }

    @Test
    void shouldCountEveryFailureWhenThereAreTooManyOutagesToKeep() {
        for (int i = 0; i < 2 * Outages.MAX_OUTAGES; i++) {
            outages.failed(false, Outcome.TIMEOUT, START + 2L * i * S, START + 2L * i * S, 100L * i);
        }

        final List<Outage> found = outages.list(START, START, 0);

        assertEquals(Outages.MAX_OUTAGES, found.size());
        assertEquals(
                2 * Outages.MAX_OUTAGES,
                found.stream().mapToLong(each -> each.writes().count()).sum());
        assertFalse(found.get(Outages.MAX_OUTAGES - 1).isOver());
    }
}
