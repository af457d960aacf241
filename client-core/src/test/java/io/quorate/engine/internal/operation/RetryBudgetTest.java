package io.quorate.engine.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.metrics.Counter;
import io.quorate.metrics.Gauges;
import io.quorate.metrics.internal.ClientMetrics;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RetryBudgetTest {

    private final ClientMetrics metrics = new ClientMetrics(new FixedGauges(0, 0, 0, 0, 0, 0, 0));
    private final RetryBudget budget = new RetryBudget(metrics, 0);

    @Test
    void shouldAllowAHundredWhenLittleIsSent() {
        assertEquals(100, spend(0, 1_000));
    }

    @Test
    void shouldAllowAFifthOfWhatIsSentForTheFirstTime() {
        metrics.add(Counter.SENDS, 100_000);
        assertEquals(20_100, spend(0, 100_000));
    }

    @Test
    void shouldForgetWhatWasLongAgo() {
        metrics.add(Counter.SENDS, 100_000);
        assertEquals(20_100, spend(0, 100_000));
        assertEquals(0, spend(TimeUnit.SECONDS.toNanos(10), 1_000), "the window before counts too");
        assertEquals(100, spend(TimeUnit.SECONDS.toNanos(20), 1_000));
    }

    /** Nobody asks for a retry while all goes well, so that the first one asks after a long time. */
    @Test
    void shouldCountTheLastSendsOnlyWhenNobodyAskedForLong() {
        metrics.add(Counter.SENDS, 360_000_000);
        final long hourNs = TimeUnit.HOURS.toNanos(1);
        assertEquals(200_100, spend(hourNs, 1_000_000), "a fifth of what 10 s have sent on average");
        assertEquals(0, spend(hourNs + TimeUnit.SECONDS.toNanos(9), 1_000));
    }

    private int spend(final long nowNs, final int wanted) {
        int spent = 0;
        while (spent < wanted && budget.allows(nowNs)) {
            metrics.increment(Counter.SENDS);
            metrics.increment(Counter.RETRIES);
            spent++;
        }
        return spent;
    }

    private record FixedGauges(
            int inFlight,
            long inFlightBytes,
            int lingering,
            int pendingRepairs,
            int stuckThreads,
            int sendWindow,
            int atomicSendWindow)
            implements Gauges {}
}
