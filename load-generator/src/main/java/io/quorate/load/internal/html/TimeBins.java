package io.quorate.load.internal.html;

import io.quorate.load.internal.recorded.Interval;
import java.util.List;

/**
 * Divides a run into equal bins of whole seconds; the last bin takes the remainder.
 *
 * @param startMs the start of the first bin, by the wall clock of the run's machine
 * @param endMs the end of the last bin
 */
record TimeBins(long startMs, long endMs, long widthMs, int count) {

    private static final long SECOND_MS = 1_000;

    /** One bin per second, or wider bins if there would be more than {@code maxBins}. */
    static TimeBins of(final List<Interval> intervals, final int maxBins) {
        long startMs = Long.MAX_VALUE;
        long endMs = Long.MIN_VALUE;
        for (final Interval interval : intervals) {
            startMs = Math.min(startMs, interval.startMs());
            endMs = Math.max(endMs, interval.endMs());
        }
        if (startMs >= endMs) {
            return new TimeBins(0, 0, SECOND_MS, 0);
        }
        final long spanMs = endMs - startMs;
        final long widthMs = SECOND_MS * Math.max(1, ceilDiv(spanMs, SECOND_MS * maxBins));
        // A remainder of less than half a bin joins the previous bin: its rates would be noise.
        return new TimeBins(startMs, endMs, widthMs, (int) Math.max(1, (spanMs + widthMs / 2) / widthMs));
    }

    /** Returns the bin that contains a time. */
    int at(final long ms) {
        return (int) Math.max(0, Math.min(count - 1L, (ms - startMs) / widthMs));
    }

    long startOf(final int bin) {
        return startMs + bin * widthMs;
    }

    long endOf(final int bin) {
        return bin == count - 1 ? endMs : startOf(bin + 1);
    }

    private static long ceilDiv(final long a, final long b) {
        return (a + b - 1) / b;
    }
}
