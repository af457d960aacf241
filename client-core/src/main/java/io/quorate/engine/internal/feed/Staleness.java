package io.quorate.engine.internal.feed;

import java.util.concurrent.TimeUnit;

/**
 * How stale the copies of a feed may get.
 *
 * @param maxNs how long ago a write that they miss may have been acknowledged
 * @param refreshesAhead whether a notice only freezes a copy's age, so that it is served while a get replaces it
 */
public record Staleness(long maxNs, boolean refreshesAhead) {
    private static final int REFRESHES_PER_STALENESS = 4;
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** The shortest time between two background gets of a key. */
    long refreshPauseNs() {
        return Math.min(LONGEST_PAUSE_NS, maxNs / REFRESHES_PER_STALENESS);
    }
}
