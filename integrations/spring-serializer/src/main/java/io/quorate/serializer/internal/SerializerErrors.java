package io.quorate.serializer.internal;

import java.io.InvalidClassException;
import java.io.NotSerializableException;
import org.springframework.core.NestedExceptionUtils;

/**
 * Describes the errors of a {@link ValueSerializer} for messages and logs. The errors themselves do not belong there: a parser quotes
 * its input, and a constructor the argument that it refuses.
 *
 * @since 0.10.0
 */
public final class SerializerErrors {
    private SerializerErrors() {}

    /**
     * {@return the root cause of an error, with its message only if that is known to show no value}
     *
     * @param error whatever a serializer has thrown
     */
    public static String describe(final Throwable error) {
        final Throwable root = NestedExceptionUtils.getMostSpecificCause(error);
        if (root instanceof Refusal) {
            return String.valueOf(root.getMessage());
        }
        // With sun.io.serialization.extendedDebugInfo, further lines show the objects that were being written.
        return namesOnlyClasses(root)
                ? root.toString().lines().findFirst().orElse("")
                : root.getClass().getName();
    }

    private static boolean namesOnlyClasses(final Throwable error) {
        if (error instanceof NotSerializableException || error instanceof InvalidClassException) {
            // An application's writeObject and readObject may throw these with any text.
            final StackTraceElement[] frames = error.getStackTrace();
            return frames.length > 0 && frames[0].getClassName().startsWith("java.io.Object");
        }
        return error instanceof ClassNotFoundException || error instanceof NoClassDefFoundError;
    }
}
