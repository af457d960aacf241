package io.quorate.rocksdb.internal.read;

import io.quorate.time.Env;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells whether lookups wait for the disk. Only then do more threads help: in the operating system's cache, they would compete for processors.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. An update that a race loses only delays the verdict. <b>Allocation.</b> None.
 */
final class DiskPace {
    /** More than a lookup in the operating system's cache takes, and more than it costs to wake a thread. */
    private static final long SLOW_NS = 60_000;

    /** A single long lookup is rather the scheduler's doing, so it must not decide. */
    private static final long LONGEST_COUNTED_NS = 400_000;

    private static final int LOOKUPS_IN_MEAN = 16;

    private final Env env;
    private final AtomicLong meanNs = new AtomicLong();

    DiskPace(final Env env) {
        this.env = env;
    }

    /** Returns what to give to {@link #endLookup}. */
    long beginLookup() {
        return env.nowNs();
    }

    void endLookup(final long beganNs) {
        final long before = meanNs.get();
        meanNs.lazySet(before + (Math.min(env.nowNs() - beganNs, LONGEST_COUNTED_NS) - before) / LOOKUPS_IN_MEAN);
    }

    boolean isSlow() {
        return meanNs.get() > SLOW_NS;
    }
}
