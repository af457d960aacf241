package io.quorate.load.internal.check;

import io.quorate.load.internal.record.Histograms;
import org.HdrHistogram.Histogram;

/** Accumulates the age of stale reads. Threads: thread-safe. */
final class Ages {

    private final Histogram age = Histograms.empty();
    private final Histogram behind = Histograms.empty();
    private long stale;

    /** Adds a stale read; {@link Violation#NONE} stands for an unknown time. */
    synchronized void add(final long ageNs, final long behindNs) {
        stale++;
        record(age, ageNs);
        record(behind, behindNs);
    }

    synchronized Staleness staleness(final long reads) {
        return new Staleness(reads, stale, age.copy(), behind.copy());
    }

    private static void record(final Histogram into, final long ns) {
        if (ns != Violation.NONE) {
            into.recordValue(Math.max(0, Math.min(ns, Histograms.HIGHEST_NS)));
        }
    }
}
