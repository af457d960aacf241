package io.quorate.load.internal.record;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.HdrHistogram.Histogram;

/**
 * The times of one tag: those of the running interval, and those of all intervals before.
 *
 * <p>It counts in the buckets of {@link Histograms#empty}, with one atomic addition per time. HdrHistogram's own
 * recorder needs four, and an operation has eight times.
 *
 * <p><b>Threads.</b> Any number record; one, always the same, calls {@link #endInterval} and {@link #total}.
 *
 * <p><b>Allocation.</b> None in {@link #record}.
 */
final class TaggedRecorder {

    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);

    /** For three decimal digits, each power of two has 2^10 buckets. */
    private static final int BUCKET_BITS = 10;

    private final long[] counts = new long[bucket(Histograms.HIGHEST_NS) + 1];
    private final Histogram interval = Histograms.empty();
    private final Histogram total = Histograms.empty();
    private final String tag;

    TaggedRecorder(final String tag) {
        this.tag = tag;
        total.setTag(tag);
    }

    void record(final long ns) {
        final long unused = (long) COUNT.getAndAdd(counts, bucket(Histograms.recordable(ns)), 1L);
    }

    /** The interval's times, added to the total; valid until the next call. */
    Histogram endInterval() {
        interval.reset();
        interval.setTag(tag);
        for (int bucket = nextUsed(0); bucket < counts.length; bucket = nextUsed(bucket + 1)) {
            final long count = (long) COUNT.getAndSet(counts, bucket, 0L);
            interval.recordValueWithCount(lowestNs(bucket), count);
            total.recordValueWithCount(lowestNs(bucket), count);
        }
        return interval;
    }

    /** Discards the running interval. */
    void discardInterval() {
        for (int bucket = nextUsed(0); bucket < counts.length; bucket = nextUsed(bucket + 1)) {
            COUNT.setVolatile(counts, bucket, 0L);
        }
    }

    Histogram total() {
        return total;
    }

    /** Plain reads will do: a count that they miss is one of the next interval. */
    private int nextUsed(final int from) {
        int bucket = from;
        while (bucket < counts.length && counts[bucket] == 0) {
            bucket++;
        }
        return bucket;
    }

    private static int bucket(final long ns) {
        final int shift = Long.SIZE - 1 - BUCKET_BITS - Long.numberOfLeadingZeros(ns | 1 << BUCKET_BITS);
        return (shift << BUCKET_BITS) + (int) (ns >>> shift);
    }

    private static long lowestNs(final int bucket) {
        final int shift = Math.max(0, (bucket >> BUCKET_BITS) - 1);
        return (long) (bucket - (shift << BUCKET_BITS)) << shift;
    }
}
