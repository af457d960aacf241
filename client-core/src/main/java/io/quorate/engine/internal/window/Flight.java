package io.quorate.engine.internal.window;

/** What an {@link AdaptiveLimit} needs to know of an operation in flight. Its sender reuses it. */
public final class Flight {
    private long sentNs;
    private long phaseSentNs;
    private long earlierPhasesNs;
    private long slowestPhaseNs;
    private long timeoutNs;
    private int weight;
    private int inFlight;

    /** The weight is the number of its keys. {@code newInFlight} includes them. */
    public void begin(final long nowNs, final long newTimeoutNs, final int newWeight, final int newInFlight) {
        sentNs = nowNs;
        phaseSentNs = nowNs;
        earlierPhasesNs = 0;
        slowestPhaseNs = 0;
        timeoutNs = newTimeoutNs;
        weight = newWeight;
        inFlight = newInFlight;
    }

    /** Ends a phase that may not be the last. */
    public void endPhase(final long nowNs) {
        slowestPhaseNs = rttNs(nowNs);
        earlierPhasesNs = durationNs(nowNs);
        phaseSentNs = nowNs;
    }

    /** The time since the end of its last phase was no wait for the nodes. */
    public void beginPhase(final long nowNs) {
        phaseSentNs = nowNs;
    }

    /** How long its present phase took. */
    long phaseNs(final long nowNs) {
        return nowNs - phaseSentNs;
    }

    /** How long its slowest phase took. */
    long rttNs(final long nowNs) {
        return Math.max(1, Math.max(slowestPhaseNs, nowNs - phaseSentNs));
    }

    /** How long all its phases took. */
    long durationNs(final long nowNs) {
        return Math.max(1, earlierPhasesNs + nowNs - phaseSentNs);
    }

    /** How many round trips it took, if each counts as long as the slowest. */
    double roundTrips(final long nowNs) {
        return (double) durationNs(nowNs) / rttNs(nowNs);
    }

    boolean isInFirstPhase() {
        return earlierPhasesNs == 0;
    }

    /** Some keys of a chunk report their own ends. */
    public void weight(final int newWeight) {
        weight = newWeight;
    }

    long sentNs() {
        return sentNs;
    }

    long timeoutNs() {
        return timeoutNs;
    }

    int weight() {
        return weight;
    }

    /** How many operations were in flight when this one was sent. */
    public int inFlight() {
        return inFlight;
    }
}
