package io.quorate.load.internal.check;

import java.util.concurrent.TimeUnit;

/** How long something with a TTL may live on a sound server, by the generator's clock. */
public final class Lifetimes {
    /** The servers' clocks are not this one: a value may go early by a tenth of its TTL, but by no more than this. */
    private static final long MAX_EARLY_MS = 1_000;

    private static final int EARLY_SHARE = 10;
    /** Servers count in whole milliseconds. */
    private static final long ROUNDING_MS = 2;

    /** Some servers round up by two seconds, and those of a cluster wait for the slowest clock. */
    private static final long MAX_LATE_MS = 5_000;

    private Lifetimes() {}

    /** {@return the shortest life, from before the write was sent} */
    public static long shortestNs(final long ttlMs) {
        final long earlyMs = Math.min(MAX_EARLY_MS, ttlMs / EARLY_SHARE) + ROUNDING_MS;
        return Math.min(Instants.LAST, TimeUnit.MILLISECONDS.toNanos(ttlMs - earlyMs));
    }

    /** {@return the longest life, from when the write was acknowledged} */
    public static long longestNs(final long ttlMs) {
        return TimeUnit.MILLISECONDS.toNanos(ttlMs + MAX_LATE_MS);
    }
}
