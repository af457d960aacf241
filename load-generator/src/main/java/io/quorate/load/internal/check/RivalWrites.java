package io.quorate.load.internal.check;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Finds the writes that lose to another write of the same run. Each client stamps its own versions, so a write can get a lower one than
 * another client's write that ended just before it. A correct cluster then keeps the earlier value. Takes 8 bytes per key.
 *
 * <p>{@link NewestVersions} cannot tell this: it learns a version after the write's end, when the next write may have ended too.
 *
 * <p><b>Threads.</b> Thread-safe, lock-free. <b>Allocation.</b> None after creation.
 */
final class RivalWrites {
    private final AtomicLongArray highest;

    RivalWrites(final int keys) {
        this.highest = new AtomicLongArray(keys);
    }

    /** Notes a successful write, before its end is timed. Returns whether its timestamp is above all that the key had so far. */
    boolean takesLead(final int key, final long timestamp) {
        final long before = highest.getAndAccumulate(
                key, timestamp, (one, other) -> Long.compareUnsigned(one, other) < 0 ? other : one);
        return Long.compareUnsigned(timestamp, before) > 0;
    }
}
