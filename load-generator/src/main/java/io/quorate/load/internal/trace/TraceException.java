package io.quorate.load.internal.trace;

/** A trace cannot be read. The message is for people: it names the line, the cause and the fix, but not the file. */
public final class TraceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param message what is wrong, and what helps
     */
    public TraceException(final String message) {
        super(message);
    }

    TraceException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
