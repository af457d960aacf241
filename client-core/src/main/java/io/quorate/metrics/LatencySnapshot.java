package io.quorate.metrics;

import io.quorate.metrics.internal.LatencyRange;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * A snapshot of recorded latencies and their distribution.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Units.</b> Nanoseconds, accurate to 1%, up to one hour. All are 0 if nothing was recorded.
 *
 * <p>Do not average percentiles of several nodes or clients: merge the distributions with {@link #plus}. {@link #since} gives the latencies
 * between two snapshots.
 */
public final class LatencySnapshot {

    private final Histogram histogram;
    private final double meanNs;

    private LatencySnapshot(final Histogram histogram) {
        this.histogram = histogram;
        // Reading the mean moves an iterator inside the histogram, so read it before the histogram is shared.
        this.meanNs = histogram.getMean();
    }

    /**
     * Takes a snapshot of a histogram.
     *
     * @param histogram latencies in nanoseconds; it is copied
     * @return the snapshot
     * @since 0.10.0
     */
    public static LatencySnapshot of(final Histogram histogram) {
        return new LatencySnapshot(histogram.copy());
    }

    /** {@return an empty snapshot} */
    public static LatencySnapshot empty() {
        return new LatencySnapshot(LatencyRange.emptyHistogram());
    }

    /** {@return the number of durations} */
    public long count() {
        return histogram.getTotalCount();
    }

    /** {@return the minimum, in nanoseconds} */
    public long minNs() {
        return histogram.getMinValue();
    }

    /** {@return the arithmetic mean, in nanoseconds} */
    public double meanNs() {
        return meanNs;
    }

    /** {@return the median, in nanoseconds} */
    public long p50Ns() {
        return percentileNs(50);
    }

    /** {@return the 90th percentile, in nanoseconds} */
    public long p90Ns() {
        return percentileNs(90);
    }

    /** {@return the 99th percentile, in nanoseconds} */
    public long p99Ns() {
        return percentileNs(99);
    }

    /** {@return the 99.9th percentile, in nanoseconds} */
    public long p999Ns() {
        return percentileNs(99.9);
    }

    /** {@return the 99.99th percentile, in nanoseconds} */
    public long p9999Ns() {
        return percentileNs(99.99);
    }

    /**
     * Any percentile.
     *
     * @param percentile 0 to 100
     * @return nanoseconds; this share of all durations is no longer
     */
    public long percentileNs(final double percentile) {
        return histogram.getValueAtPercentile(percentile);
    }

    /** {@return the maximum, in nanoseconds} */
    public long maxNs() {
        return count() == 0 ? 0 : histogram.getMaxValue();
    }

    /** {@return a copy of the full distribution, in nanoseconds} */
    public Histogram histogram() {
        return histogram.copy();
    }

    /**
     * Merges two distributions.
     *
     * @param other the latencies of another node, operation or client
     * @return the merged snapshot
     */
    public LatencySnapshot plus(final LatencySnapshot other) {
        final Histogram sum = histogram.copy();
        sum.add(other.histogram);
        return new LatencySnapshot(sum);
    }

    /**
     * The latencies recorded since an earlier snapshot of the same recorder.
     *
     * @param earlier the earlier snapshot
     * @return the latencies in between; minimum and maximum are accurate to 1%
     * @throws IllegalArgumentException if the earlier snapshot has durations that this one lacks
     */
    public LatencySnapshot since(final LatencySnapshot earlier) {
        final Histogram difference = histogram.copy();
        difference.subtract(earlier.histogram);
        return new LatencySnapshot(difference);
    }

    @Override
    public String toString() {
        return "count " + count() + ", min " + us(minNs()) + ", mean " + us((long) meanNs) + ", p50 " + us(p50Ns())
                + ", p90 " + us(p90Ns()) + ", p99 " + us(p99Ns()) + ", p99.9 " + us(p999Ns()) + ", p99.99 "
                + us(p9999Ns()) + ", max " + us(maxNs());
    }

    private static String us(final long ns) {
        return TimeUnit.NANOSECONDS.toMicros(ns) + " us";
    }
}
