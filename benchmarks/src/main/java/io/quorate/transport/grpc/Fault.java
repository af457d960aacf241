package io.quorate.transport.grpc;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** What is wrong with a node. Its connections stay open, as they do in a garbage collection. */
enum Fault {
    /** Nothing. */
    HEALTHY,
    /** It stands still for 10 ms of every 20. */
    SLOW,
    /** It stands still. */
    PAUSED;

    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    boolean stallsAt(final long nowNs) {
        return this == PAUSED || (this == SLOW && Math.floorMod(nowNs, 2 * STALL_NS) < STALL_NS);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
