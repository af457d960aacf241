package io.quorate.comparison.internal.jobs;

import io.quorate.comparison.internal.rounds.Cell;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** The rate of a closed loop, and the 99th percentile of its calls. */
record TimedRate(double opsPerSecond, double p99Ms) implements Cell.Sample {
    private static final int DIGITS = 2;
    private static final double P99 = 99;
    private static final double NS_PER_MS = 1e6;

    /** The call gets the number of its thread. */
    static TimedRate of(final int threads, final Duration length, final IntConsumer call) throws InterruptedException {
        final List<Histogram> times =
                Stream.generate(() -> new Histogram(DIGITS)).limit(threads).toList();
        final double rate = Lanes.measure(threads, length, lane -> {
            final long startNs = System.nanoTime();
            call.accept(lane);
            times.get(lane).recordValue(System.nanoTime() - startNs);
        });
        final Histogram all = new Histogram(DIGITS);
        times.forEach(all::add);
        return new TimedRate(rate, all.getValueAtPercentile(P99) / NS_PER_MS);
    }
}
