package io.quorate.metrics.internal;

import io.quorate.metrics.LatencySnapshot;
import java.util.concurrent.atomic.AtomicLongArray;
import org.HdrHistogram.Histogram;

/**
 * A histogram of durations since the client started.
 *
 * <p><b>Threads.</b> Thread-safe. Recording is lock-free and never throws.
 *
 * <p><b>Units.</b> Nanoseconds, accurate to 1%, clamped to 0 to {@link LatencyRange#MAX_NS}.
 *
 * <p><b>Allocation.</b> The recorder and each snapshot take about 40 KB, and as much again for each busy thread.
 *
 * <p><b>Guarantee.</b> Reading resets nothing: every snapshot has everything recorded before it.
 */
public final class LatencyRecorder {

    /*
     * Counts in the buckets of an HdrHistogram of the LatencyRange: one per nanosecond up to 256, then 128 for each power
     * of two. HdrHistogram's own recorders take two or more atomic steps per value. Here the busiest threads, such as
     * event loops, take none, and the others one. A copy can miss only values that are
     * recorded while it is taken, and its count matches its content.
     */
    private static final int BUSY_THREADS = 4;
    private static final int STEP_BITS = 7;
    private static final long EXACT_MASK = (2L << STEP_BITS) - 1;
    private static final int BUCKETS = bucketOf(LatencyRange.MAX_NS) + 1;

    private final OwnedCounts owned = new OwnedCounts(BUCKETS, BUSY_THREADS);
    private final AtomicLongArray shared = new AtomicLongArray(BUCKETS);

    void record(final long ns) {
        record(ns, 1);
    }

    void record(final long ns, final int count) {
        final int bucket = bucketOf(Math.max(0, Math.min(ns, LatencyRange.MAX_NS)));
        if (!owned.tryAdd(bucket, count)) {
            shared.addAndGet(bucket, count);
        }
    }

    LatencySnapshot snapshot() {
        final Histogram copy = LatencyRange.emptyHistogram();
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            final long count = owned.sum(bucket) + shared.get(bucket);
            if (count != 0) {
                copy.recordValueWithCount(lowestNsOf(bucket), count);
            }
        }
        return LatencySnapshot.of(copy);
    }

    private static int bucketOf(final long ns) {
        final int shift = Long.numberOfLeadingZeros(EXACT_MASK) - Long.numberOfLeadingZeros(ns | EXACT_MASK);
        return (shift << STEP_BITS) + (int) (ns >>> shift);
    }

    private static long lowestNsOf(final int bucket) {
        final int shift = Math.max(0, (bucket >>> STEP_BITS) - 1);
        return (long) (bucket - (shift << STEP_BITS)) << shift;
    }
}
