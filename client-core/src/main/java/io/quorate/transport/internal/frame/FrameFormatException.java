package io.quorate.transport.internal.frame;

/** Thrown if bytes from a peer are not a well-formed frame. The message says what is wrong and where; it never contains keys or values. */
public final class FrameFormatException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final boolean unknownVersion;

    /**
     * Creates the exception for malformed bytes.
     *
     * @param message what is wrong and where
     */
    public FrameFormatException(final String message) {
        this(message, false);
    }

    FrameFormatException(final String message, final boolean unknownVersion) {
        super(message);
        this.unknownVersion = unknownVersion;
    }

    /**
     * Whether the frame has an unknown format version, so it may be well-formed. A node answers such a frame as if it had no stream method, and
     * the client continues without streams.
     *
     * @return false if it is malformed
     */
    public boolean isUnknownVersion() {
        return unknownVersion;
    }
}
