package io.quorate.node;

import java.time.Duration;

/**
 * How durable a store is when a disk engine acknowledges it. A killed process loses nothing in any mode; the modes differ in what a power loss or a
 * crash of the operating system can take.
 *
 * @param intervalNs nanoseconds between syncs; 0 to sync before each acknowledgement, {@link Long#MAX_VALUE} to leave it to the operating system
 */
public record SyncMode(long intervalNs) {
    /** Acknowledges what is synced. A power loss takes nothing that was acknowledged. */
    public static final SyncMode ALWAYS = new SyncMode(0);

    /** Never syncs. A power loss takes what the operating system has not written yet, usually up to 30 s. */
    public static final SyncMode NONE = new SyncMode(Long.MAX_VALUE);

    private static final Duration MAX_INTERVAL = Duration.ofHours(1);

    /** Checks the range. */
    public SyncMode {
        if (intervalNs < 0) {
            throw new IllegalArgumentException("intervalNs=" + intervalNs + " must be 0 or more");
        }
    }

    /**
     * Syncs again and again. A power loss takes what was acknowledged within the last interval, and while the last sync ran.
     *
     * @param interval time between syncs, 1 ms to 1 h
     * @return the mode
     */
    public static SyncMode every(final Duration interval) {
        if (interval.compareTo(Duration.ofMillis(1)) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
            throw new IllegalArgumentException("interval=" + interval.toMillis() + "ms must be 1ms to 1h");
        }
        return new SyncMode(interval.toNanos());
    }
}
