package io.quorate.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.bench.OpenLoop;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LatencyRowTest {

    private static final long STALLED = 0;

    @Test
    void shouldGiveNoTimeAndNoRatioWhenAStallTookUpTheOnlyRound() {
        final Map<String, Object> stalled = row(STALLED).toMap(row(100));

        assertEquals(List.of(), stalled.get("percentiles"));
        assertEquals(
                List.of(Map.of("started", 0L, "lateStarts", 0L, "failed", 0L, "unfinished", 0L, "skipped", 1L)),
                stalled.get("samples"));
        assertFalse(stalled.containsKey("p99Ratio"));
        assertFalse(row(100).toMap(row(STALLED)).containsKey("p99Ratio"));
    }

    @Test
    void shouldCompareTheOtherRoundsAndStillFailWhenEitherSideHasStalled() {
        final LatencyRow row = row(STALLED, 200, 900);
        final Map<String, Object> figures = row.toMap(row(100, 100, STALLED));

        assertEquals(2.0, (Double) figures.get("p99RatioMin"), 1e-9);
        assertEquals(2.0, (Double) figures.get("p99RatioMax"), 1e-9);
        assertFalse(row.isWell());
    }

    /** Each round has one operation. */
    private static LatencyRow row(final long... responsesNs) {
        final LatencyRow row = new LatencyRow("get", "side", 1);
        for (final long responseNs : responsesNs) {
            final long started = responseNs == STALLED ? 0 : 1;
            final Histogram times = new Histogram(3);
            times.recordValueWithCount(responseNs, started);
            row.add(new OpenLoop.Result(times, times, 0, started, 0, 0, 1 - started, null));
        }
        return row;
    }
}
