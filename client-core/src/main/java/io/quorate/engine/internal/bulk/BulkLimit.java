package io.quorate.engine.internal.bulk;

import java.util.concurrent.TimeUnit;

/**
 * How many bytes of bulk work may be under way in one direction. It follows what the link has carried while a portion was under way, so that a portion
 * takes not much longer than the fastest one did, and well below its timeout.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class BulkLimit {
    /** What a link of 2 Mbit/s carries in half a second. */
    static final long FIRST_BYTES = 128 << 10;

    static final long FEWEST_BYTES = 64 << 10;
    private static final long MOST_BYTES = 256 << 20;
    private static final int MOST_GROWTH = 4;
    private static final double ROUNDING = 0.1;

    /** The queue that bulk work may always cause. A busy machine causes as much. */
    private static final long QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A longer queue than this share of the timeout would look like an overload to the send window. */
    private static final int QUEUE_SHARE = 5;

    private long bytes = FIRST_BYTES;
    private long fastestNs = Long.MAX_VALUE;

    long bytes() {
        return bytes;
    }

    /**
     * Learns from a portion that has succeeded.
     *
     * @param carriedBytes of all that have ended while it was under way, with itself
     * @param wasSmallest whether no less work could have been under way, so that its time is the link's own
     */
    void onSuccess(final long carriedBytes, final long tookNs, final long timeoutNs, final boolean wasSmallest) {
        fastestNs = wasSmallest ? tookNs : Math.min(fastestNs, tookNs);
        final long targetNs = fastestNs
                + Math.min(
                        Math.max(fastestNs, QUEUE_NS),
                        Math.min(timeoutNs / QUEUE_SHARE, Math.max(0, timeoutNs - fastestNs) / 2));
        // A value that goes alone never shows how much of its time is distance. Two take at most twice as long.
        final double leastGrowth = wasSmallest && 2 * tookNs < timeoutNs - timeoutNs / QUEUE_SHARE ? 2 + ROUNDING : 0;
        final long fitting = (long)
                (carriedBytes * Math.max(leastGrowth, Math.min(MOST_GROWTH, (double) targetNs / Math.max(1, tookNs))));
        set(tookNs <= targetNs ? Math.max(bytes, fitting) : Math.max(bytes / 2, Math.min(bytes, fitting)));
    }

    void onTimeout() {
        set(bytes / 2);
    }

    private void set(final long newBytes) {
        bytes = Math.max(FEWEST_BYTES, Math.min(MOST_BYTES, newBytes));
    }
}
