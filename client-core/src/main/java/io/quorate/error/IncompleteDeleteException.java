package io.quorate.error;

/**
 * A {@code deletePrefix} has left keys, and may have deleted others. It can be repeated. The cause is the error that has stopped it; there is none
 * if it has gone through all keys, and versions of a clock that is ahead have kept some.
 *
 * @since 0.11.0
 */
public final class IncompleteDeleteException extends QuorateException {

    private static final long serialVersionUID = 1L;

    /** Of the deletes that are known to be applied. */
    private final long deletedCount;

    /**
     * Creates the exception.
     *
     * @param message says what is left, and why
     * @param deletedCount how many keys are surely deleted
     * @param details of the call as a whole
     */
    public IncompleteDeleteException(final String message, final long deletedCount, final ErrorDetails details) {
        super(message, details);
        this.deletedCount = deletedCount;
    }

    /** {@return how many keys are surely deleted; a few more may be} */
    public long deletedCount() {
        return deletedCount;
    }
}
