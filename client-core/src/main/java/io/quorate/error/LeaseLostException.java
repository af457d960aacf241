package io.quorate.error;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by {@code withLease} if the lease may have been lost during the work, so that another holder may have worked at the same time. The work
 * has run to its end. So the outcome is {@link Outcome#INDETERMINATE}, and the call is not retryable.
 *
 * @since 0.10.0
 */
public final class LeaseLostException extends QuorateException {

    private static final long serialVersionUID = 1L;

    private final transient @Nullable Object result;

    /**
     * Creates the exception.
     *
     * @param message names the lease, and why it may have been lost
     * @param result what the work has returned
     */
    public LeaseLostException(final String message, final @Nullable Object result) {
        super(message, new ErrorDetails(Outcome.INDETERMINATE, null, false, List.of(), null));
        this.result = result;
    }

    /** {@return what the work has returned; null also after Java serialization} */
    public @Nullable Object result() {
        return result;
    }
}
