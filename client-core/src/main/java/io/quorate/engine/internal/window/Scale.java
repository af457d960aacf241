package io.quorate.engine.internal.window;

/** The times by which the send window judges delays. All are shares of the client's request timeout. */
record Scale(long timeoutNs) {
    /** An answer is prompt if it exceeds the baseline RTT by no more than this. */
    long promptNs() {
        return timeoutNs / 16;
    }

    /** Operations that are sent within this time count as one burst. */
    long atOnceNs() {
        return promptNs() / 8;
    }

    /** Under overload, the nodes' queues may add this much to the baseline RTT. */
    long queueNs() {
        return Math.max(1, timeoutNs / 8);
    }

    /** No operation should be in flight for longer. */
    long horizonNs() {
        return timeoutNs - timeoutNs / 4;
    }

    /** Whether two round trips differ by no more than jitter explains. */
    boolean areAlike(final long oneNs, final long otherNs) {
        return Math.abs(oneNs - otherNs) <= Math.max(promptNs() / 2, Math.min(oneNs, otherNs) / 4);
    }

    /** Whether a call has so short a timeout that it also fails in a pause which the others outlast. */
    boolean isHurried(final long ofCallNs) {
        return ofCallNs < timeoutNs / 2;
    }
}
