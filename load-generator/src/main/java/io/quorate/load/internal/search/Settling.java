package io.quorate.load.internal.search;

import io.quorate.load.internal.slo.ResponseTimes;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Lets a target recover between loads, so that the aftermath of an overload does not affect the next one. The target has recovered when the
 * median of a light load is back to its first value.
 *
 * <p><b>Threads.</b> One.
 */
final class Settling {

    private static final int MAX_TRIES = 12;

    /** After so many, a difference that noise can explain is not worth more waiting. */
    private static final int TRIES_AGAINST_NOISE = 3;

    private static final double TOLERANCE = 0.2;

    /** Differences below this are the scheduler's. */
    private static final long UNREMARKABLE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final Prober prober;
    private final double rate;
    private final Duration measure;
    private long baselineNs;
    private boolean known;

    Settling(final Prober prober, final double rate, final Duration measure) {
        this.prober = prober;
        this.rate = rate;
        this.measure = measure;
    }

    /** Waits until the target has recovered; the first call measures it at rest. */
    void settle() throws SearchEnded, InterruptedException {
        if (!known) {
            baselineNs = prober.settle(rate, measure);
            known = true;
            return;
        }
        final long maxNs = limitNs();
        long medianNs = Long.MAX_VALUE;
        for (int i = 0; i < MAX_TRIES; i++) {
            medianNs = prober.settle(rate, measure);
            if (medianNs <= maxNs || (i + 1 >= TRIES_AGAINST_NOISE && medianNs - prober.noiseNs() <= maxNs)) {
                return;
            }
        }
        throw new SearchEnded(
                SearchResult.End.NOT_RECOVERED,
                String.format(
                        Locale.ROOT,
                        "p50 at %s was %s ms before the first load, and is still %s ms after %d tries of %d s",
                        SearchText.rate(rate),
                        ResponseTimes.ms(baselineNs),
                        ResponseTimes.ms(medianNs),
                        MAX_TRIES,
                        measure.toSeconds()));
    }

    private long limitNs() {
        // A target that was not at rest in the beginning, or a rate too low for an answer, sets no limit.
        return baselineNs == Long.MAX_VALUE || baselineNs == 0
                ? Long.MAX_VALUE
                : Math.max((long) (baselineNs * (1 + TOLERANCE)), baselineNs + UNREMARKABLE_NS);
    }
}
