package io.quorate.rocksdb.internal.read;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells whether lookups wait for the disk. Only then do more threads help: in the operating system's cache, they would compete for processors.
 *
 * <p>It judges by the reads of files alone. A whole lookup is also slow if the processors are busy, and further threads would make that worse.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. An update that a race loses only delays the verdict. <b>Allocation.</b> None.
 */
final class DiskPace {
    /** More than a lookup reads from the operating system's cache, and more than it costs to wake a thread. */
    private static final long SLOW_NS = 50_000;

    /** A single long read is rather the scheduler's doing, so it must not decide. */
    private static final long LONGEST_COUNTED_NS = 400_000;

    private static final int LOOKUPS_IN_MEAN = 16;

    private final AtomicLong meanNs = new AtomicLong();

    /** A lookup has spent so long on reads of files. */
    void note(final long readingNs) {
        final long before = meanNs.get();
        meanNs.lazySet(before + (Math.min(readingNs, LONGEST_COUNTED_NS) - before) / LOOKUPS_IN_MEAN);
    }

    boolean isSlow() {
        return meanNs.get() > SLOW_NS;
    }
}
