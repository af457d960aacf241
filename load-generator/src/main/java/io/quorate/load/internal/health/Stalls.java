package io.quorate.load.internal.health;

import org.HdrHistogram.Histogram;

/**
 * How much of a response time the generator's own delays can explain: its late starts, plus the pauses in which it saw no reply.
 * Both are mostly the same stalls, so the sum leaves room for the queue that follows each. <b>Units.</b> Nanoseconds.
 */
public record Stalls(double p99Ns, double p999Ns, double maxNs) {
    /** They could explain anything. */
    public static final Stalls UNKNOWN =
            new Stalls(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY);

    private static final double P90 = 0.9;
    private static final double P99 = 0.99;

    /** {@return those of one kind of delay} */
    public static Stalls of(final Histogram delays) {
        return new Stalls((double) delays.getValueAtPercentile(99), (double) delays.getValueAtPercentile(99.9), (double)
                delays.getMaxValue());
    }

    /** {@return those of both kinds} */
    public Stalls plus(final Stalls other) {
        return new Stalls(p99Ns + other.p99Ns, p999Ns + other.p999Ns, maxNs + other.maxNs);
    }

    /** {@return what they can have added to a quantile, from 0 to 1} Longer ones have met at most a tenth of the operations beyond it. */
    public double explainNs(final double quantile) {
        return quantile <= P90 ? p99Ns : quantile <= P99 ? p999Ns : maxNs;
    }
}
