package io.quorate.error;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Thrown by a batch of a typed map if any key has failed. The other keys have succeeded, so the outcome of a write is
 * {@link Outcome#NOT_APPLIED} only if that holds for all keys. The cause is the first key's error.
 *
 * @since 0.7.0
 */
public final class BatchFailedException extends QuorateException {

    private static final long serialVersionUID = 1L;

    /** In the order of the batch. */
    private final LinkedHashMap<String, QuorateException> failures;

    /**
     * Creates the exception.
     *
     * @param message says how many keys have failed
     * @param failures the error of each failed key
     * @param details of the batch as a whole
     */
    public BatchFailedException(
            final String message, final Map<String, QuorateException> failures, final ErrorDetails details) {
        super(message, details);
        this.failures = new LinkedHashMap<>(failures);
    }

    /** {@return the error of each failed key, by its name within the map} */
    public Map<String, QuorateException> failures() {
        return Collections.unmodifiableMap(failures);
    }
}
