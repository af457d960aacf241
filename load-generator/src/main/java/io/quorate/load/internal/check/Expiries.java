package io.quorate.load.internal.check;

import java.util.Arrays;

/**
 * For each key, from when on a read may find nothing because a value has expired.
 *
 * <p>Puts of a key that overlap form a group. Any of them may be the last, so the earliest expiry among them counts. Once
 * all of them are acknowledged, they have replaced what was there before. A put that has failed may be applied at any
 * time, so its group stays open.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Units.</b> {@link Instants}. <b>Allocation.</b> None after creation.
 */
final class Expiries {

    static final int BYTES_PER_KEY = 4 * Long.BYTES + Integer.BYTES;

    private static final int LOCKS = 256;
    private final Object[] locks = new Object[LOCKS];
    private final long[] earliest;
    private final long[] earliestOfGroup;
    private final long[] groupBegan;
    private final int[] pending;
    /** When the latest group began that replaced a value with a TTL. */
    private final long[] replacedAt;

    Expiries(final int keys) {
        Arrays.setAll(locks, i -> new Object());
        earliest = new long[keys];
        earliestOfGroup = new long[keys];
        groupBegan = new long[keys];
        pending = new int[keys];
        replacedAt = new long[keys];
        Arrays.fill(earliest, Instants.NEVER);
    }

    /** A put is about to be sent; a TTL of 0 is none. */
    void begin(final int key, final long ttlMs, final long time) {
        final long expiry = ttlMs == 0 ? Instants.NEVER : time + Lifetimes.shortestNs(ttlMs);
        synchronized (locks[key % LOCKS]) {
            final boolean isFirst = pending[key]++ == 0;
            groupBegan[key] = isFirst ? time : Math.min(groupBegan[key], time);
            earliestOfGroup[key] = isFirst ? expiry : Math.min(earliestOfGroup[key], expiry);
            earliest[key] = Math.min(earliest[key], expiry);
        }
    }

    /** A put was acknowledged, and is in effect. */
    void acknowledge(final int key) {
        synchronized (locks[key % LOCKS]) {
            if (--pending[key] == 0) {
                if (earliest[key] != Instants.NEVER) {
                    replacedAt[key] = groupBegan[key];
                }
                earliest[key] = earliestOfGroup[key];
            }
        }
    }

    /**
     * Whether expiry explains a read that has found nothing.
     *
     * @param newestBegan when the newest write began that was in effect at the start of the read
     * @param ended when the read ended
     */
    boolean explains(final int key, final long newestBegan, final long ended) {
        synchronized (locks[key % LOCKS]) {
            return earliest[key] <= ended || newestBegan < replacedAt[key];
        }
    }

    /** Whether the key's value may expire at some time. */
    boolean mayExpire(final int key) {
        return explains(key, Instants.NEVER, Instants.NEVER - 1);
    }
}
