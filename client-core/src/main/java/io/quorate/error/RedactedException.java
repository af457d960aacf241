package io.quorate.error;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for an exception whose message may quote a stored value, such as that of a codec. It has the class names and the stack frames of that exception
 * and of its causes, but none of their messages, so it is safe to log.
 */
public final class RedactedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** A chain of causes may be a cycle. */
    private static final int MAX_CAUSES = 16;

    private final transient @Nullable Throwable original;

    private RedactedException(final String message, final Throwable original, final int causesLeft) {
        super(message, causeOf(original, causesLeft));
        this.original = original;
        setStackTrace(original.getStackTrace());
    }

    /**
     * Hides the messages of an exception.
     *
     * @param original any exception
     * @return one whose message is the original's class name; the original itself if that is redacted already
     */
    public static RedactedException of(final Throwable original) {
        return original instanceof RedactedException redacted
                ? redacted
                : new RedactedException(original.getClass().getName(), original, MAX_CAUSES);
    }

    /**
     * Hides the messages of an exception, and says what is safe to say.
     *
     * @param message quotes no value
     * @param original any exception
     * @return one with that message, followed by the original's class name
     */
    public static RedactedException of(final String message, final Throwable original) {
        return new RedactedException(message + " (" + original.getClass().getName() + ")", original, MAX_CAUSES);
    }

    private static @Nullable RedactedException causeOf(final Throwable original, final int causesLeft) {
        final Throwable cause = original.getCause();
        return cause == null || causesLeft == 0
                ? null
                : new RedactedException(cause.getClass().getName(), cause, causesLeft - 1);
    }

    /** {@return the exception with its messages, which may quote a value; this one after Java serialization, which leaves the original behind} */
    public Throwable original() {
        return Objects.requireNonNullElse(original, this);
    }
}
