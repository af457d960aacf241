package io.quorate.quorum;

/** Size limits of one operation, for attempt numbers and table sizes. */
public final class OperationLimits {

    /** Highest number of replicas per key. Bit masks of replicas must fit a byte. */
    public static final int MAX_REPLICAS = 7;

    /** Highest number of outstanding sends per replica; a power of two, and at most the bytes of a long. */
    public static final int MAX_OUTSTANDING = 8;

    /** Attempt numbers wrap here; a power of two. */
    public static final int ATTEMPT_NUMBERS = 256;

    private OperationLimits() {}
}
