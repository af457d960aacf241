package io.quorate.engine.internal.window;

import io.quorate.engine.internal.window.AdaptiveLimit.End;

/** An adaptive limit with a timeout of 2 s, whose load and time a test sets by hand. */
final class LimitRig implements AdaptiveLimit.Load {
    static final long MS = 1_000_000;
    static final long TIMEOUT_NS = 2_000 * MS;

    final AdaptiveLimit limit;
    long nowNs;
    int inFlight;
    boolean hasWaiters;

    LimitRig(final SizeClass size, final boolean isAdaptive) {
        limit = new AdaptiveLimit(new AdaptiveLimit.Settings(TIMEOUT_NS, isAdaptive), size, this, 0);
    }

    LimitRig() {
        this(SizeClass.SMALL, true);
    }

    static Flight flight(final long sentNs, final int inFlight) {
        final Flight flight = new Flight();
        flight.begin(sentNs, TIMEOUT_NS, 1, inFlight);
        return flight;
    }

    void pass(final long ms) {
        nowNs += ms * MS;
    }

    /** An operation starts after so long a time without an answer. */
    void startAfter(final long ms, final int withInFlight) {
        pass(ms);
        inFlight = withInFlight;
        limit.beforeStart(1, 0, nowNs);
    }

    /** An operation ends now, which was sent so long ago. */
    void end(final End end, final long rttMs) {
        limit.onEnd(end, flight(nowNs - rttMs * MS, inFlight), nowNs);
    }

    /** Leaves the limit controlled, by a timeout with 100 operations in flight. */
    LimitRig overloaded() {
        startAfter(500, 100);
        pass(1_500);
        end(End.TIMED_OUT, 2_000);
        return this;
    }

    @Override
    public int capacity() {
        return 1_024;
    }

    @Override
    public int inFlight() {
        return inFlight;
    }

    @Override
    public boolean hasWaiters() {
        return hasWaiters;
    }

    @Override
    public long endedCount() {
        return 0;
    }
}
