package io.quorate.error;

/**
 * Thrown by {@code withLease} if others have held the lease for the whole wait. The work has not run.
 *
 * @since 0.7.0
 */
public final class LeaseNotAcquiredException extends QuorateException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message names the lease and the wait
     */
    public LeaseNotAcquiredException(final String message) {
        super(message, ErrorDetails.TRANSIENT);
    }
}
