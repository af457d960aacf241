package io.quorate.serving.internal.requests;

import java.util.concurrent.TimeUnit;

/** Finds an event loop overloaded if a regular task keeps running late. One pause is not enough. Confined to that loop. */
final class LoopLag {
    static final long GAP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LATE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int LATE_RUNS = 3;

    private final Runnable onOverload;
    private long lastNs;
    private int lateCount;

    LoopLag(final Runnable onOverload, final long nowNs) {
        this.onOverload = onOverload;
        this.lastNs = nowNs;
    }

    void onRun(final long nowNs) {
        lateCount = nowNs - lastNs > GAP_NS + LATE_NS ? Math.min(LATE_RUNS, lateCount + 1) : Math.max(0, lateCount - 1);
        lastNs = nowNs;
        if (lateCount == LATE_RUNS) {
            onOverload.run();
        }
    }
}
