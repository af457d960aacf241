package io.quorate.error;

import io.quorate.error.internal.ErrorKeys;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The superclass of all exceptions that operations fail with.
 *
 * <p>Blocking calls throw it, futures fail with it, callbacks receive it. The message has the key (escaped, and with at most eight characters behind its last {@code /} or {@code :}), how many replicas
 * were needed and how many answered, and each node's answer. It never contains a value.
 *
 * <p><b>Threads.</b> Immutable.
 */
public abstract class QuorateException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Outcome outcome;
    private final transient @Nullable Version version;
    private final boolean retryable;
    private final transient List<NodeAnswer> answers;

    /** Set before anybody else sees the exception. */
    private transient byte @Nullable [] keyBytes;

    static {
        ErrorKeys.provide((error, key) -> ((QuorateException) error).keyBytes = key);
    }

    /**
     * Creates the exception.
     *
     * @param message human-readable cause
     * @param details outcome, version and node answers, for programs
     */
    protected QuorateException(final String message, final ErrorDetails details) {
        super(message, details.cause());
        this.outcome = details.outcome();
        this.version = details.version();
        this.retryable = details.retryable();
        this.answers = details.answers();
    }

    /**
     * Says whether a failed write may have been applied.
     *
     * @return the outcome; {@link Outcome#NOT_APPLIED} for reads
     */
    public final Outcome outcome() {
        return outcome;
    }

    /**
     * The version of the failed write, the same for all its retries.
     *
     * @return the version, or null for reads and for writes that failed before they got one
     */
    public final @Nullable Version version() {
        return version;
    }

    /**
     * The whole key that the message names, decoded as UTF-8. It may be a secret, so think before you log it.
     *
     * @return null if the error is not that of one key, and after Java serialization
     * @since 0.11.0
     */
    public @Nullable String key() {
        return keyBytes == null ? null : new String(keyBytes, StandardCharsets.UTF_8);
    }

    /**
     * The same for a key that is not text.
     *
     * @return a copy, or null
     * @since 0.11.0
     */
    public byte @Nullable [] keyBytes() {
        return keyBytes == null ? null : keyBytes.clone();
    }

    /** {@return whether the same call, unchanged, may succeed later} */
    public final boolean retryable() {
        return retryable;
    }

    /** {@return the answer of each replica of the key; empty if no replica was asked} */
    public final List<NodeAnswer> answers() {
        return answers == null ? List.of() : answers;
    }
}
