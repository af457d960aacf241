package io.quorate.load.internal.engine;

/**
 * The progress of a load.
 *
 * @param elapsedNs time since the start, warm-up included
 * @param due operations that were due by now, warm-up included
 * @param sent operations sent, warm-up included
 * @param atCap whether the in-flight cap is reached
 */
public record LoadProgress(Phase phase, long elapsedNs, long due, long sent, int inFlight, boolean atCap) {

    /** What a load consists of. */
    public enum Phase {
        /** Load that is not measured. */
        WARMUP,
        /** Load that is measured. */
        LOAD,
        /** Nothing new is due; the rest is waited for. */
        DRAIN
    }

    /** {@return the number of due operations that wait for a free slot} */
    public long queued() {
        return Math.max(0, due - sent);
    }
}
