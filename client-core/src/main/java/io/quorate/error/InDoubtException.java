package io.quorate.error;

import io.quorate.error.internal.KeyAttempts;
import io.quorate.version.Version;
import java.util.List;

/**
 * Thrown if a change of an atomic key may or may not have been applied. Only a set may be applied twice, and the client no
 * longer tries. Pass it to {@code AtomicKeys.fateOf} to learn what became of it. The cause says why the
 * operation failed; the outcome of the cause says nothing of the change.
 */
public final class InDoubtException extends QuorateException {

    private static final long serialVersionUID = 1L;

    private final transient List<Version> attempts;

    /**
     * Creates the exception.
     *
     * @param message human-readable cause
     * @param attempts the versions under which the change was sent
     * @param cause why the operation failed
     */
    public InDoubtException(final String message, final List<Version> attempts, final QuorateException cause) {
        // Not retryable: the same call again would be a second change.
        super(message, new ErrorDetails(Outcome.INDETERMINATE, null, false, cause.answers(), cause));
        this.attempts = attempts instanceof KeyAttempts ? attempts : List.copyOf(attempts);
    }

    /** {@return the versions under which the change was sent; any client can ask for their fate} */
    public List<Version> attempts() {
        return attempts == null ? List.of() : attempts;
    }
}
