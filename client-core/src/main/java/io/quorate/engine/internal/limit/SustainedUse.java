package io.quorate.engine.internal.limit;

import java.util.concurrent.TimeUnit;

/**
 * A client's use of one key, over windows that follow each other. Only much use lets it predict more.
 *
 * <p><b>Threads.</b> Under the lock of its {@link Allowance}.
 */
final class SustainedUse {
    private static final int MIN_CALLS = 1_000;
    private static final long HORIZON_NS = TimeUnit.SECONDS.toNanos(10);

    private int calls;
    private double permits;
    private long beganNs;

    void restart(final long nowNs) {
        calls = 0;
        permits = 0;
        beganNs = nowNs;
    }

    void add(final long ofCall) {
        calls = Math.min(MIN_CALLS, calls + 1);
        permits += (double) ofCall;
    }

    /** The permits that it will soon need at its mean rate; 0 if that is unknown. */
    long expected(final long nowNs) {
        return calls < MIN_CALLS ? 0 : (long) (permits * HORIZON_NS / Math.max(1, nowNs - beganNs));
    }
}
