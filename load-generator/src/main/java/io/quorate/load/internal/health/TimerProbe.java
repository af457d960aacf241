package io.quorate.load.internal.health;

import io.quorate.load.internal.record.Histograms;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.NanoClock;

/**
 * Measures how late a thread wakes up for instants 100 µs apart, for each way to wait.
 *
 * <p><b>Threads.</b> The calling thread waits. <b>Units.</b> Nanoseconds.
 */
public final class TimerProbe {

    /** How far the instants are apart. */
    public static final long STEP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final long SPIN_NS = TimeUnit.MICROSECONDS.toNanos(80);

    /** Differences below this are chance. */
    private static final long SAME_NS = TimeUnit.MICROSECONDS.toNanos(10);

    private static final double P99 = 99;

    /** How to wait; the later ones use more of a processor. */
    public enum Way {
        /** The thread sleeps. */
        PARK,
        /** It sleeps, and spins the last stretch. */
        HYBRID,
        /** It never sleeps. */
        SPIN;

        /** {@return the name in reports, in lower case} */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final NanoClock clock;
    private final LongConsumer park;
    private final Runnable spin;

    /**
     * Creates a probe.
     *
     * @param park sleeps about as many nanoseconds as it is given
     * @param spin passes a moment without sleeping
     */
    public TimerProbe(final NanoClock clock, final LongConsumer park, final Runnable spin) {
        this.clock = clock;
        this.park = park;
        this.spin = spin;
    }

    /**
     * Waits for a number of instants.
     *
     * @param instants how many; fewer are waited for where one is missed altogether
     * @return how late the thread was
     */
    public Histogram overshoot(final Way way, final int instants) {
        final Histogram late = Histograms.empty();
        long dueNs = clock.nanoTime();
        for (int i = 0; i < instants; i++) {
            dueNs += STEP_NS;
            final long nowNs = waitUntil(dueNs, way);
            late.recordValue(Math.min(nowNs - dueNs, Histograms.HIGHEST_NS));
            while (nowNs - dueNs >= STEP_NS) {
                dueNs += STEP_NS;
                i++;
            }
        }
        return late;
    }

    private long waitUntil(final long dueNs, final Way way) {
        long nowNs = clock.nanoTime();
        while (dueNs - nowNs > 0) {
            final long remainingNs = dueNs - nowNs;
            if (way == Way.PARK) {
                park.accept(remainingNs);
            } else if (way == Way.HYBRID && remainingNs > SPIN_NS) {
                park.accept(remainingNs - SPIN_NS);
            } else {
                spin.run();
            }
            nowNs = clock.nanoTime();
        }
        return nowNs;
    }

    /**
     * Returns the best way to wait here: the one with the lowest 99th percentile. If several differ by less than 10 µs or a quarter, it
     * prefers the one that uses the least processor time.
     *
     * @param overshoots of each way
     */
    public static Way best(final Map<Way, Histogram> overshoots) {
        long leastNs = Long.MAX_VALUE;
        for (final Histogram overshoot : overshoots.values()) {
            leastNs = Math.min(leastNs, overshoot.getValueAtPercentile(P99));
        }
        for (final Way way : Way.values()) {
            final Histogram overshoot = overshoots.get(way);
            if (overshoot != null && overshoot.getValueAtPercentile(P99) <= leastNs + Math.max(SAME_NS, leastNs / 4)) {
                return way;
            }
        }
        throw new IllegalArgumentException("overshoots is empty: measure one way at least");
    }
}
