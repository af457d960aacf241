package io.quorate.metrics.internal;

import org.HdrHistogram.Histogram;

/** The range and precision that all histograms of latencies share, so that they can be added and subtracted. */
public final class LatencyRange {
    static final long MAX_NS = 3_600_000_000_000L;
    static final int SIGNIFICANT_DIGITS = 2;

    private LatencyRange() {}

    public static Histogram emptyHistogram() {
        return new Histogram(1, MAX_NS, SIGNIFICANT_DIGITS);
    }
}
