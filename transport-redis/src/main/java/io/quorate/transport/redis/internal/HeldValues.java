package io.quorate.transport.redis.internal;

import io.quorate.transport.internal.Backlog;

/** Counts the values that wait for one server's replies in the transport's {@link Backlog}. Thread-safe. */
final class HeldValues {
    /** The first calls of a pool carry small values uncounted, so a server that keeps up costs no atomic step. */
    private static final int FREE_CALLS = 1_024;

    private static final int FREE_VALUE_BYTES = 4 << 10;

    private final Backlog.Share share;
    private volatile long answeredNs = System.nanoTime();

    HeldValues(final Backlog.Share share) {
        this.share = share;
    }

    /** How much of a value counts, in the call with that number. */
    static int countedBytes(final int callNumber, final int valueBytes) {
        return callNumber <= FREE_CALLS && valueBytes <= FREE_VALUE_BYTES ? 0 : valueBytes;
    }

    boolean tryTake(final int bytes) {
        if (!share.admits(bytes, answeredNs)) {
            return false;
        }
        share.add(bytes);
        return true;
    }

    void give(final int bytes, final boolean isAnswered) {
        share.add(-bytes);
        if (isAnswered) {
            answeredNs = System.nanoTime();
        }
    }
}
