package io.quorate.engine.internal.window;

import io.quorate.transport.internal.frame.FrameFormat;

/**
 * The send window has a limit for each of these. Small values pass large ones on a connection, so large ones can overload a link on which
 * small ones are still served.
 */
public enum SizeClass {
    SMALL,
    LARGE;

    public static SizeClass of(final long bytes) {
        return bytes > FrameFormat.MAX_ENTRY_BYTES ? LARGE : SMALL;
    }
}
