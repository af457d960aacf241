package io.quorate.shedlock;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A time on the monotonic clock. */
@SuppressWarnings("checkstyle:Clock") // never simulated
record Deadline(long ns) {
    /** Differences of such times must not overflow. */
    private static final long LONGEST_NS = Long.MAX_VALUE / 4;

    static Deadline in(final Duration time) {
        return new Deadline(System.nanoTime() + Math.min(TimeUnit.NANOSECONDS.convert(time), LONGEST_NS));
    }

    long leftNs() {
        return ns - System.nanoTime();
    }

    boolean hasPassed() {
        return leftNs() <= 0;
    }

    Deadline orLater(final Deadline other) {
        return other.ns - ns > 0 ? other : this;
    }

    Deadline orEarlier(final Deadline other) {
        return other.ns - ns < 0 ? other : this;
    }
}
