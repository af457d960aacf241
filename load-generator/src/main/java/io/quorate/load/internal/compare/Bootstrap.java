package io.quorate.load.internal.compare;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Estimates how much the change of each metric would vary if both sides were repeated.
 *
 * <p>It resamples whole blocks of seconds, because neighbouring seconds are correlated. With three or more runs per side, it resamples runs
 * first. If both sides had the same operations at the same times, both use the same seconds, so that common effects cancel out.
 *
 * <p><b>Source.</b> Künsch, The jackknife and the bootstrap for general stationary observations, 1989; in a circle: Politis and Romano, 1992. The
 * percentile interval is widened as by Hesterberg, What teachers should know about the bootstrap, 2015, as few blocks scatter less among themselves
 * than what they are drawn from.
 *
 * <p><b>Guarantee.</b> The same runs give the same numbers. <b>Threads.</b> One.
 */
final class Bootstrap {

    /** With at least this many runs on a side, whole runs are resampled, which captures the variance between runs. */
    static final int RUNS_TO_DRAW = 3;

    private static final int RESAMPLES = 10_000;
    private static final long SEED = 0x51_7C_C1_B7_27_22_0A_95L;

    private final Side base;
    private final Side candidate;
    private final boolean isPaired;
    private final boolean drawsRuns;
    private final SplittableRandom random = new SplittableRandom(SEED);
    private final double[][] changes = new double[Metric.values().length][RESAMPLES];

    private Bootstrap(final Side base, final Side candidate, final boolean isPaired) {
        this.base = base;
        this.candidate = candidate;
        this.isPaired = isPaired;
        this.drawsRuns = Math.min(base.runCount(), candidate.runCount()) >= RUNS_TO_DRAW;
    }

    /** An interval of a change. */
    record Range(double least, double most) {}

    /**
     * Draws.
     *
     * @param isPaired whether second {@code i} of every run had the same operations; all runs are of one length then
     */
    static Bootstrap of(final Side base, final Side candidate, final boolean isPaired) {
        final Bootstrap bootstrap = new Bootstrap(base, candidate, isPaired);
        bootstrap.draw();
        return bootstrap;
    }

    /** The change from one value to another. */
    static double change(final Metric metric, final double before, final double after) {
        return metric == Metric.ERRORS ? after - before : after / before - 1;
    }

    private void draw() {
        final Sample before = base.newSample();
        final Sample after = candidate.newSample();
        final int[] common = new int[base.blocksToDraw(0)];
        for (int i = 0; i < RESAMPLES; i++) {
            for (int block = 0; isPaired && block < common.length; block++) {
                common[block] = random.nextInt(base.units(0));
            }
            draw(base, before, common);
            draw(candidate, after, common);
            for (final Metric metric : Metric.values()) {
                changes[metric.ordinal()][i] = change(metric, before.value(metric), after.value(metric));
            }
        }
    }

    private void draw(final Side side, final Sample sample, final int[] common) {
        sample.clear();
        for (int i = 0; i < side.runCount(); i++) {
            final int run = drawsRuns ? random.nextInt(side.runCount()) : i;
            for (int block = 0; block < side.blocksToDraw(run); block++) {
                side.add(sample, run, isPaired ? common[block] : random.nextInt(side.units(run)));
            }
        }
        sample.counted();
    }

    /**
     * The interval of a change.
     *
     * @param confidence from 0 to 1
     * @param change what it changed by, exactly
     * @return the interval, without numbers if there is too little to tell
     */
    Range range(final Metric metric, final double confidence, final double change) {
        final double[] sorted = Arrays.stream(changes[metric.ordinal()])
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        final double centre =
                change(metric, base.whole().value(metric), candidate.whole().value(metric));
        final double tail = (1 - confidence) / 2;
        final double wide = widening(confidence);
        if (Double.isNaN(change) || sorted.length < RESAMPLES * (1 - tail) || wide == 0) {
            return new Range(Double.NaN, Double.NaN);
        }
        final int skipped = (int) (tail * sorted.length);
        return new Range(
                spread(metric, change, centre, Math.min(centre, sorted[skipped]), wide),
                spread(metric, change, centre, Math.max(centre, sorted[sorted.length - 1 - skipped]), wide));
    }

    /** Offsets a change by the widened distance from an interval's centre to its end. Times use the ratio, so that they never become negative. */
    private static double spread(
            final Metric metric, final double change, final double centre, final double end, final double wide) {
        if (metric.isTime()) {
            return (1 + change) * Math.pow((1 + end) / (1 + centre), wide) - 1;
        }
        // Nothing can fall by more than all of it, and no share can rise by more.
        return Math.max(
                -1, Math.min(metric == Metric.ERRORS ? 1 : Double.POSITIVE_INFINITY, change + wide * (end - centre)));
    }

    /** The factor that widens the interval of a small sample; 0 if the sample is too small for any interval. */
    private double widening(final double confidence) {
        final int before = drawsRuns ? base.runCount() : base.independentBlocks();
        final int after = drawsRuns ? candidate.runCount() : candidate.independentBlocks();
        final int fewest = Math.min(before, after);
        if (fewest < 2) {
            return 0;
        }
        return Math.sqrt(fewest / (fewest - 1.0))
                * StudentT.twoSided(confidence, before + after - 2)
                / StudentT.twoSided(confidence, StudentT.MANY);
    }
}
