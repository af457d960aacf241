package io.quorate.engine.internal.node;

/**
 * How long a node takes to answer a ring request. One slow answer may come from a pause, so a time counts only if the
 * answer to a later request has taken as long.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public final class RingRoundTrip {

    private long confirmedNs;
    private boolean hasSample;
    private long sampleNs;
    private long sampledAtNs;

    RingRoundTrip() {}

    /** Twice the round trip, which leaves time for jitter; 0 before the second answer. */
    public synchronized long timeoutNs() {
        return 2 * confirmedNs;
    }

    /** Records an answer. Returns whether it has taken longer than both timeouts, so that another should confirm it. */
    public synchronized boolean answered(final long askedNs, final long nowNs, final long usualTimeoutNs) {
        final long tookNs = nowNs - askedNs;
        if (hasSample && askedNs - sampledAtNs < 0) {
            // It was under way together with the last sample, so one pause may have delayed both.
            confirmedNs = Math.min(confirmedNs, tookNs);
            return false;
        }
        confirmedNs = Math.min(sampleNs, tookNs);
        hasSample = true;
        sampleNs = tookNs;
        sampledAtNs = nowNs;
        return tookNs > Math.max(usualTimeoutNs, timeoutNs());
    }
}
