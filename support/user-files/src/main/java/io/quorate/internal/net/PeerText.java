package io.quorate.internal.net;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Makes text from a peer fit for messages and logs: it may be long, and may hold anything. */
public final class PeerText {
    /** Longest text that is passed on. */
    public static final int MAX_CHARS = 300;

    private static final String CUT = "...";
    private static final String VALUE = "[value]";

    /** Shorter values are not removed, because they would match inside ordinary words. */
    private static final int MIN_VALUE_BYTES = 4;

    private PeerText() {}

    /**
     * Replaces all but printable ASCII, and limits the length.
     *
     * @param text what the peer sent
     * @return the text to show; empty for null
     */
    public static String clean(final @Nullable String text) {
        return clean(text, ByteBuffer.allocate(0));
    }

    /**
     * Also removes a request's value: a server may quote what it refuses, but values must never appear in messages.
     *
     * @param text what the peer sent
     * @param value the value of the request
     * @return the text to show; empty for null
     */
    public static String clean(final @Nullable String text, final ByteBuffer value) {
        if (text == null || text.isEmpty()) {
            return "";
        }
        // Before the text is cut, which could leave a part of the value.
        final String shown = value.remaining() < MIN_VALUE_BYTES
                ? text
                : text.replace(StandardCharsets.UTF_8.decode(value.duplicate()), VALUE);
        final StringBuilder out = new StringBuilder(Math.min(shown.length(), MAX_CHARS + CUT.length()));
        for (int i = 0; i < shown.length(); i++) {
            if (out.length() == MAX_CHARS) {
                return out.append(CUT).toString();
            }
            final char c = shown.charAt(i);
            out.append(c < ' ' || c > '~' ? '?' : c);
        }
        return out.toString();
    }
}
