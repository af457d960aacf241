package io.quorate.error;

import io.quorate.error.internal.ErrorKeys;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A codec cannot read a stored value. {@link #version()} is that of the value, and the cause is a {@link RedactedException}, since
 * the codec's own exception may quote the value.
 */
public final class UndecodableValueException extends QuorateException {

    private static final long serialVersionUID = 1L;

    private final String key;

    /**
     * Creates the exception.
     *
     * @param message names key and version, and not the value
     * @param key the whole key
     * @param details the version and the cause
     */
    public UndecodableValueException(final String message, final String key, final ErrorDetails details) {
        super(message, details);
        this.key = key;
        ErrorKeys.attach(this, key.getBytes(StandardCharsets.UTF_8));
    }

    /** {@return the whole key, with the map's prefix} */
    @Override
    public String key() {
        return key;
    }

    /** {@return the codec's own exception, whose messages may quote the value} */
    public @Nullable Throwable original() {
        return getCause() instanceof RedactedException redacted ? redacted.original() : getCause();
    }
}
