package io.quorate.internal.libraries;

import java.io.IOException;

/**
 * Puts an exception into words where only text can be passed on.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Thrown {
    /** Causes can form a circle. */
    private static final int MAX_DEPTH = 8;

    private Thrown() {}

    /**
     * {@return the messages of an exception and its causes, never empty; with the type unless it is a failure of I/O that has a message}
     */
    public static String text(final Throwable thrown) {
        final StringBuilder text = new StringBuilder(own(thrown));
        Throwable cause = thrown.getCause();
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            final String message = cause.getMessage();
            if (message == null || message.isBlank() || text.indexOf(message) < 0) {
                text.append(": ").append(own(cause));
            }
            cause = cause.getCause();
        }
        return text.toString();
    }

    private static String own(final Throwable thrown) {
        final String type = thrown.getClass().getSimpleName();
        final String message = thrown.getMessage();
        if (message == null || message.isBlank()) {
            return type.isEmpty() ? thrown.getClass().getName() : type;
        }
        return thrown instanceof IOException ? message : type + ": " + message;
    }
}
