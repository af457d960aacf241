package io.quorate.load.internal.check;

import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * For each key, the latest time at which a delete can have removed it. Takes 8 bytes per key once there is a delete.
 *
 * <p><b>Threads.</b> Thread-safe, lock-free but for the first delete. <b>Allocation.</b> With the first delete.
 *
 * <p>A read that finds nothing does not tell which delete it saw. It is judged by the most favourable one: one in flight or with an unknown
 * outcome, otherwise the one acknowledged last.
 */
final class Deletes {

    /** The low bits of a state hold the time of the last acknowledgement. The high bits count pending deletes, and saturate. */
    private static final int PENDING_SHIFT = Instants.BITS;

    static final long ONE_PENDING = 1L << PENDING_SHIFT;
    private static final long MAX_PENDING = (1L << (Long.SIZE - 1 - PENDING_SHIFT)) - 1;

    private final int keys;
    private volatile @Nullable AtomicLongArray states;

    Deletes(final int keys) {
        this.keys = keys;
    }

    /** A delete is about to be sent. */
    void begin(final int key) {
        final AtomicLongArray all = all();
        long seen = all.get(key);
        while (seen >>> PENDING_SHIFT < MAX_PENDING && !all.compareAndSet(key, seen, seen + ONE_PENDING)) {
            seen = all.get(key);
        }
    }

    /** A delete was acknowledged. One with another outcome stays pending, because it may take effect at any time. */
    void acknowledge(final int key, final long time) {
        final AtomicLongArray all = all();
        long seen = all.get(key);
        while (!all.compareAndSet(key, seen, acknowledged(seen, time))) {
            seen = all.get(key);
        }
    }

    /** A delete has failed without being sent, so it explains no absence. */
    void withdraw(final int key) {
        acknowledge(key, Instants.NONE);
    }

    private static long acknowledged(final long state, final long time) {
        final long pending = state >>> PENDING_SHIFT;
        final long left = pending == MAX_PENDING ? pending : pending - 1;
        return left << PENDING_SHIFT | Math.max(state & Instants.LAST, time);
    }

    /** Returns when the last delete was acknowledged: {@link Instants#NONE} without any, {@link Instants#NEVER} while one is pending. */
    long latestAcknowledgement(final int key) {
        final long state = raw(key);
        return state >>> PENDING_SHIFT == 0 ? state & Instants.LAST : Instants.NEVER;
    }

    /** The packed state of a key, for {@link #restore}; 0 if the key was never deleted. */
    long raw(final int key) {
        final AtomicLongArray known = states;
        return known == null ? 0 : known.get(key);
    }

    void restore(final int key, final long raw) {
        all().set(key, raw);
    }

    private AtomicLongArray all() {
        final AtomicLongArray known = states;
        return known == null ? create() : known;
    }

    private synchronized AtomicLongArray create() {
        AtomicLongArray known = states;
        if (known == null) {
            known = new AtomicLongArray(keys);
            states = known;
        }
        return known;
    }
}
