package io.quorate.serving.internal.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopLagTest {
    @ParameterizedTest
    @CsvSource({"1 9000 1 9000 1 9000, 0", "200 200 10 200 200 200 10, 2"})
    void shouldReportAnOverloadWhenMostRunsAreLate(final String lagsMs, final int expected) {
        final AtomicInteger reports = new AtomicInteger();
        final LoopLag lag = new LoopLag(reports::incrementAndGet, 0);
        long nowNs = 0;
        for (final String ms : lagsMs.split(" ", -1)) {
            nowNs += LoopLag.GAP_NS + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(ms));
            lag.onRun(nowNs);
        }

        assertEquals(expected, reports.get());
    }
}
