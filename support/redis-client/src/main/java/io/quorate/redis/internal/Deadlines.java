package io.quorate.redis.internal;

/** Arithmetic on instants of a clock that may wrap. */
final class Deadlines {
    /** No deadline. */
    static final long NONE = Long.MIN_VALUE;

    private Deadlines() {}

    /** The earlier of two deadlines, each of which may be {@link #NONE}. */
    static long earlier(final long aNs, final long bNs) {
        if (aNs == NONE || bNs == NONE) {
            return aNs == NONE ? bNs : aNs;
        }
        return bNs - aNs < 0 ? bNs : aNs;
    }
}
