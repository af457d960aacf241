package io.quorate.system.cluster;

import io.quorate.error.QuorateException;

/** Counts how calls have ended. Thread-safe. */
final class CallTally {

    private int successes;
    private int failures;
    private String lastFailure = "";

    synchronized void succeeded() {
        successes++;
    }

    synchronized void failed(final QuorateException error) {
        failures++;
        lastFailure = error.toString();
    }

    synchronized int successes() {
        return successes;
    }

    synchronized int failures() {
        return failures;
    }

    synchronized String lastFailure() {
        return lastFailure;
    }
}
