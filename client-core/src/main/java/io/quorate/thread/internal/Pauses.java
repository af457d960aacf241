package io.quorate.thread.internal;

import java.util.concurrent.locks.LockSupport;

/** Pauses for loops that an interrupt does not end. A plain park returns at once while the thread is interrupted, so such a loop would spin. */
public final class Pauses {

    private Pauses() {}

    /** For a thread of Quorate's own: drops an interrupt, such as one that a callback has left. */
    public static void onOwnThread(final long ns) {
        final boolean unused = Thread.interrupted();
        LockSupport.parkNanos(ns);
    }

    /** For a caller's thread, which stays interrupted. */
    public static void keepingInterrupt(final long ns) {
        final boolean wasInterrupted = Thread.interrupted();
        LockSupport.parkNanos(ns);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
