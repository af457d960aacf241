package io.quorate.error;

import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a put or delete fails because the clocks of client and nodes differ too much: by default, nodes refuse timestamps more than 10 s
 * ahead of their own clock. {@link #outcome()} says whether a node may have applied the write anyway.
 */
public final class ClockSkewException extends QuorateException {

    private static final long serialVersionUID = 1L;

    private final transient @Nullable Version futureVersion;

    /**
     * Creates the exception.
     *
     * @param message human-readable cause
     * @param details outcome, version and node answers, for programs
     */
    public ClockSkewException(final String message, final ErrorDetails details) {
        this(message, details, null);
    }

    /**
     * Creates the exception for a key whose version is too far ahead.
     *
     * @param message human-readable cause
     * @param details outcome, version and node answers, for programs
     * @param futureVersion that version; null if a clock is the cause
     */
    public ClockSkewException(final String message, final ErrorDetails details, final @Nullable Version futureVersion) {
        super(message, details);
        this.futureVersion = futureVersion;
    }

    /**
     * The key's version, if that is so far ahead that the nodes take no higher one. Purge it, and the key can be written again.
     *
     * @return that version, or null if the write has failed for this client's clock
     */
    public @Nullable Version futureVersion() {
        return futureVersion;
    }
}
