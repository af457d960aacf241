package io.quorate.time;

import java.util.function.LongSupplier;

/**
 * The wall time in microseconds, without allocation: the monotonic clock plus an offset. Each reading is checked
 * against the wall clock's milliseconds, so it follows a jump at once.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only when the offset is measured again.
 */
final class FineClock {

    private static final long US_PER_MS = 1_000;
    private static final long NS_PER_US = 1_000;

    /** Errors below this are ignored: measuring the offset takes time too, so a new one would only add jitter. */
    private static final long TOLERANCE_US = 5;

    private static final int SAMPLES = 3;

    private final LongSupplier wallMs;
    private final LongSupplier monotonicNs;
    private final LongSupplier exactWallUs;
    private volatile long offsetUs;

    FineClock(final LongSupplier wallMs, final LongSupplier monotonicNs, final LongSupplier exactWallUs) {
        this.wallMs = wallMs;
        this.monotonicNs = monotonicNs;
        this.exactWallUs = exactWallUs;
    }

    long nowUs() {
        final long earliestUs = wallMs.getAsLong() * US_PER_MS;
        final long nowUs = monotonicNs.getAsLong() / NS_PER_US + offsetUs;
        // The millisecond may have ended between the two readings.
        final boolean isAhead = nowUs >= earliestUs + US_PER_MS + TOLERANCE_US
                && nowUs >= (wallMs.getAsLong() + 1) * US_PER_MS + TOLERANCE_US;
        return isAhead || nowUs < earliestUs - TOLERANCE_US ? measureOffset() : nowUs;
    }

    /** Takes the quickest of some samples, because the thread may be paused during one. Returns the time. */
    private long measureOffset() {
        long quickestNs = Long.MAX_VALUE;
        long bestUs = 0;
        long nowUs = 0;
        for (int i = 0; i < SAMPLES; i++) {
            final long beforeNs = monotonicNs.getAsLong();
            nowUs = exactWallUs.getAsLong();
            final long tookNs = monotonicNs.getAsLong() - beforeNs;
            if (tookNs < quickestNs) {
                quickestNs = tookNs;
                bestUs = nowUs - (beforeNs + tookNs / 2) / NS_PER_US;
            }
        }
        offsetUs = bestUs;
        return nowUs;
    }
}
