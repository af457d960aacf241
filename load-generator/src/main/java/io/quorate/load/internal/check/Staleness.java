package io.quorate.load.internal.check;

import org.HdrHistogram.Histogram;

/**
 * The age of stale reads from a cluster that does not guarantee the newest value.
 *
 * <p><b>Threads.</b> Not thread-safe: a copy, owned by the caller. <b>Units.</b> Nanoseconds.
 *
 * @param reads reads that were judged
 * @param stale how many of them returned what a newer write, known to be in effect, had superseded
 * @param age of each stale read, how long before it that newer write had begun
 * @param behind of each stale read, how long after what it returned had been acknowledged that newer write began: at least so much
 *     older than the newest was the answer
 */
public record Staleness(long reads, long stale, Histogram age, Histogram behind) {

    /** {@return the share of reads that were stale, 0 to 1; NaN if nothing was read} */
    public double rate() {
        return (double) stale / reads;
    }
}
