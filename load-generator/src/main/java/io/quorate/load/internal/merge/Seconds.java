package io.quorate.load.internal.merge;

/** Converts between times and UTC seconds, the common time base of several machines. Threads: any. */
final class Seconds {

    private static final long MS_PER_S = 1_000;

    private Seconds() {}

    /** Returns the second at the middle of an interval, because an interval may start some milliseconds early or late. */
    static long of(final long startMs, final long endMs) {
        return Math.floorDiv((startMs + endMs) / 2, MS_PER_S);
    }

    /** When a second begins, milliseconds since 1970. */
    static long startMs(final long second) {
        return second * MS_PER_S;
    }
}
