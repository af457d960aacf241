package io.quorate.target.internal;

import org.jspecify.annotations.Nullable;

/** A {@link KeySource} has failed. The message is for people, and has no secret. */
public final class SourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean mayPass;

    public SourceException(final String message, final boolean mayPass, final @Nullable Throwable cause) {
        super(message, cause);
        this.mayPass = mayPass;
    }

    /** Whether a new scan may succeed, as after a failover. */
    public boolean mayPass() {
        return mayPass;
    }
}
