package io.quorate.quorum.internal;

/** The fixed limits of one operation. */
public final class OperationLimits {

    /** Highest number of replicas per key. Bit masks of replicas must fit a byte. */
    public static final int MAX_REPLICAS = 7;

    /** Highest number of outstanding sends per replica; a power of two, and at most the bytes of a long. */
    public static final int MAX_OUTSTANDING = 8;

    /** Attempt numbers wrap here; a power of two. */
    public static final int ATTEMPT_NUMBERS = 256;

    private OperationLimits() {}

    /**
     * {@return the latest instant at which an operation that waits in the client may begin} With less than a quarter of
     * its time, it would probably end in doubt, and delay those that still have time.
     *
     * @param calledNs when it was called
     * @param deadlineNs its deadline
     */
    public static long latestBeginNs(final long calledNs, final long deadlineNs) {
        return deadlineNs - (deadlineNs - calledNs) / 4;
    }
}
