package io.quorate.engine.internal.observe;

import io.quorate.metrics.SlowCall;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the account of a batch's slowest key, so that the batch is reported once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SlowBatch {
    /** A key that is hardly slower tells nothing new, and a burst has very many of those. */
    private static final int WORTHWHILE_SHARE = 8;

    private final String operation;
    private final int keyCount;
    private final AtomicLong waitedNs = new AtomicLong();
    private volatile @Nullable SlowCall slowest;

    public SlowBatch(final String operation, final int keyCount) {
        this.operation = operation;
        this.keyCount = keyCount;
    }

    public String operation() {
        return operation;
    }

    /** Adds to the time that its caller has waited for capacity. */
    public void noteWait(final long ns) {
        waitedNs.addAndGet(ns);
    }

    long waitedNs() {
        return waitedNs.get();
    }

    int keyCount() {
        return keyCount;
    }

    boolean wants(final long latencyNs) {
        final SlowCall known = slowest;
        return known == null || latencyNs - known.latencyNs() > known.latencyNs() / WORTHWHILE_SHARE;
    }

    synchronized void offer(final SlowCall ofKey) {
        final SlowCall known = slowest;
        if (known == null || ofKey.latencyNs() > known.latencyNs()) {
            slowest = ofKey;
        }
    }

    @Nullable
    SlowCall slowest() {
        return slowest;
    }
}
