package io.quorate.target;

import org.jspecify.annotations.Nullable;

/** A target cannot be reached or cannot be used. The message is for people: it names the server, the cause and the fix, but no secret. */
public final class TargetException extends Exception {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param message what is wrong, and what helps
     * @param cause the client's own error, or null
     */
    public TargetException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
