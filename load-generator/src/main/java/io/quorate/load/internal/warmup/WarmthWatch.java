package io.quorate.load.internal.warmup;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.record.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches a measurement for signs that it began too early: busy compilers, and a target that gets faster.
 *
 * <p><b>Threads.</b> One.
 */
public final class WarmthWatch {

    static final double MAX_COMPILING = 0.1;
    private static final double MAX_GAIN = 1.3;
    private static final long SHORTEST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final double PERCENT = 100;

    private final LoadPlan plan;
    private final LongSupplier compilingNs;
    private final Speeds speeds;
    private boolean isMeasuring;
    private long compiledBeforeNs;
    private long lastElapsedNs;

    /**
     * Prepares to watch.
     *
     * @param compilingNs how long the compilers have worked so far; asked only at the start and the end
     */
    public WarmthWatch(final LoadPlan plan, final LongSupplier compilingNs) {
        this.plan = plan;
        this.compilingNs = compilingNs;
        this.speeds = new Speeds(plan.closed());
    }

    /** The warm-up is over. */
    public void startMeasuring() {
        isMeasuring = true;
        compiledBeforeNs = compilingNs.getAsLong();
    }

    /**
     * Takes an interval.
     *
     * @param now its end
     * @param pace how fast the target was in it
     */
    public void second(final LoadProgress now, final Pace pace) {
        final long intervalNs = now.elapsedNs() - lastElapsedNs;
        lastElapsedNs = now.elapsedNs();
        // Service times at different rates cannot be compared.
        if (now.phase() == LoadProgress.Phase.LOAD
                && intervalNs >= SHORTEST_INTERVAL_NS
                && plan.schedule().isConstantFrom(plan.warmupNs())) {
            speeds.add(pace, intervalNs);
        }
    }

    /**
     * Judges the measurement, right after its end.
     *
     * @param warmed what came before the load; null for nothing
     */
    public Warmth end(final @Nullable Warmed warmed, final long measuredNs) {
        final double compiling = isMeasuring && measuredNs > 0
                ? (compilingNs.getAsLong() - compiledBeforeNs) / (double) measuredNs
                : Double.NaN;
        final double gain = speeds.overallGain();
        final List<String> signs = new ArrayList<>();
        if (compiling > MAX_COMPILING) {
            signs.add(String.format(
                    Locale.ROOT,
                    "JIT compilers used %.0f%% of a processor (limit %.0f%%)",
                    PERCENT * compiling,
                    PERCENT * MAX_COMPILING));
        }
        if (gain > MAX_GAIN) {
            signs.add(String.format(
                    Locale.ROOT,
                    "%s was %.2f times as fast in the last third as in the first (limit %.1f)",
                    plan.closed() ? "the loop" : "the median operation",
                    gain,
                    MAX_GAIN));
        }
        return new Warmth(warmed, compiling, gain, signs);
    }
}
