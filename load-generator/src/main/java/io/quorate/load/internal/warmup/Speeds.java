package io.quorate.load.internal.warmup;

import io.quorate.load.internal.record.Pace;
import java.util.ArrayList;
import java.util.List;

/**
 * The target's speed, second by second. In a closed loop that is its throughput. An open loop fixes the throughput, so
 * there it is the inverse of the median service time.
 *
 * <p><b>Threads.</b> One.
 */
final class Speeds {

    /** The speed of fewer operations is mostly chance. */
    private static final int MIN_OPERATIONS = 20;

    private final boolean isClosed;
    private final List<Double> speeds = new ArrayList<>();

    Speeds(final boolean isClosed) {
        this.isClosed = isClosed;
    }

    void add(final Pace pace, final long intervalNs) {
        if (pace.succeeded() >= MIN_OPERATIONS) {
            speeds.add(isClosed ? pace.succeeded() / (double) intervalNs : 1.0 / Math.max(1, pace.medianServiceNs()));
        }
    }

    /** The best of the last seconds, as a multiple of the best before them; 1 if there is nothing to compare. */
    double recentGain(final int seconds) {
        final int from = speeds.size() - seconds;
        return from < 1 ? 1 : best(speeds.subList(from, speeds.size())) / best(speeds.subList(0, from));
    }

    /** The median of the last third, as a multiple of that of the first; NaN if there is nothing to compare. */
    double overallGain() {
        final int third = speeds.size() / 3;
        return third == 0
                ? Double.NaN
                : median(speeds.subList(speeds.size() - third, speeds.size())) / median(speeds.subList(0, third));
    }

    private static double best(final List<Double> some) {
        return some.stream().mapToDouble(Double::doubleValue).max().orElseThrow();
    }

    private static double median(final List<Double> some) {
        return some.stream().sorted().toList().get(some.size() / 2);
    }
}
