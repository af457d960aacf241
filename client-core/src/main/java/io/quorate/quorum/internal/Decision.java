package io.quorate.quorum.internal;

/** The possible decisions of an operation. Plain ints, because the hot path passes them through {@link Effects}. */
public final class Decision {

    /** Undecided. */
    public static final int NONE = 0;

    /** The quorum answered. */
    public static final int OK = 1;

    /** Too many replicas failed for a quorum. */
    public static final int REPLICAS = 2;

    /** The deadline passed. */
    public static final int DEADLINE = 3;

    /** A get could not write its result back to enough replicas. */
    public static final int CONFIRM = 4;

    /** The caller cancelled. */
    public static final int CANCELLED = 5;

    /** The client was closed. */
    public static final int CLOSED = 6;

    /** The clocks of client and nodes differ too much to give a put a version. */
    public static final int CLOCK = 7;

    private Decision() {}
}
