package io.quorate.error;

/**
 * A codec cannot read a stored value. {@link #version()} is that of the value, and the cause is the codec's exception, which may quote it.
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
    }

    /** {@return the whole key, with the map's prefix} */
    public String key() {
        return key;
    }
}
