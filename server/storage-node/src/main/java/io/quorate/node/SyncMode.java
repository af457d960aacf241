package io.quorate.node;

import java.time.Duration;

/**
 * How durable a write is when a disk engine acknowledges it. A killed process loses nothing in any mode; the modes
 * differ in what a power loss or a crash of the operating system can destroy.
 *
 * @param intervalNs nanoseconds between syncs; 0 to sync before each acknowledgement, {@link Long#MAX_VALUE} to leave
 *     it to the operating system
 */
public record SyncMode(long intervalNs) {
    /** Syncs before each acknowledgement. A power loss destroys no acknowledged write. */
    public static final SyncMode ALWAYS = new SyncMode(0);

    /** Never syncs. A power loss destroys what the operating system has not written yet, usually up to 30 s. */
    public static final SyncMode NONE = new SyncMode(Long.MAX_VALUE);

    private static final Duration MAX_INTERVAL = Duration.ofHours(1);

    /** Checks the range. */
    public SyncMode {
        if (intervalNs < 0) {
            throw new IllegalArgumentException("intervalNs=" + intervalNs + " must be 0 or more");
        }
    }

    /**
     * Syncs periodically. A power loss destroys what was acknowledged during the last interval and the last sync.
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
