package io.quorate.transport.internal;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the bytes of requests that one transport keeps for its nodes, over all loops and connections.
 *
 * <p>A node may have the limit, and all together twice that. A silent node gets more only while all together have less
 * than a quarter of the limit, so the rest stays for those that answer. The first MiB of each node is its own.
 *
 * <p><b>Threads.</b> Thread-safe. Threads that race may each exceed a bound by one request. <b>Allocation.</b> None.
 */
public final class Backlog {

    private static final long OWN_BYTES = 1 << 20;
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int SILENT_DIVISOR = 4;

    private final long limit;
    private final LongSupplier clock;
    /** What the nodes have beyond their own bytes. */
    private final AtomicLong shared = new AtomicLong();

    public Backlog(final long limit, final LongSupplier clock) {
        this.limit = limit;
        this.clock = clock;
    }

    public Share newShare() {
        return new Share();
    }

    /** The part of one node. */
    public final class Share {
        private final AtomicLong bytes = new AtomicLong();
        /** When it last outgrew its own bytes. A node that was idle before then has not been silent. */
        private volatile long outgrownNs;

        private Share() {}

        /** Whether so many more bytes fit. A single request always does, or it could never be sent. */
        public boolean admits(final long moreBytes, final long heardNs) {
            final long held = bytes.get();
            if (held > 0 && held + moreBytes > limit) {
                return false;
            }
            if (held <= OWN_BYTES) {
                return true;
            }
            final long nowNs = clock.getAsLong();
            final boolean isSilent = Math.min(nowNs - heardNs, nowNs - outgrownNs) >= SILENCE_NS;
            return shared.get() + moreBytes <= (isSilent ? limit / SILENT_DIVISOR : 2 * limit);
        }

        /** Counts bytes, or gives them back if the number is negative. */
        public void add(final long change) {
            final long before = bytes.getAndAdd(change);
            final long sharedChange = Math.max(OWN_BYTES, before + change) - Math.max(OWN_BYTES, before);
            if (sharedChange != 0) {
                shared.addAndGet(sharedChange);
                if (before <= OWN_BYTES) {
                    outgrownNs = clock.getAsLong();
                }
            }
        }
    }
}
