package io.quorate.quorum;

/** How many replicas a get asks. Its guarantees are the same either way. */
public enum ReadFanOut {
    /** Every replica, at once. A slow replica never delays a get of a small value, and every get finds stale ones. */
    ALL,

    /**
     * Only as many as the quorum needs: those in the client's zone and the fastest. A get asks the next one when one
     * fails, and the rest when one is late. A few gets ask all replicas, to measure and repair them.
     */
    QUORUM
}
