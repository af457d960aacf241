package io.quorate.redis;

/** Makes text from a server fit for messages: it may be long, and may hold anything. */
final class PeerText {
    private static final int MAX_CHARS = 300;

    private PeerText() {}

    static String clean(final String text) {
        final int length = Math.min(text.length(), MAX_CHARS);
        final StringBuilder out = new StringBuilder(length + 3);
        for (int i = 0; i < length; i++) {
            final char c = text.charAt(i);
            out.append(c < ' ' || c > '~' ? '?' : c);
        }
        return text.length() > MAX_CHARS ? out.append("...").toString() : out.toString();
    }
}
