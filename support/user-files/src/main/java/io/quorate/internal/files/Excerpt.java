package io.quorate.internal.files;

/** Makes a user's input fit into a message. */
public final class Excerpt {
    /** Enough for a user to recognize the input. */
    private static final int LINE_CHARS = 160;

    private Excerpt() {}

    /** {@return at most a line of a text} */
    public static String of(final String text) {
        return of(text, LINE_CHARS);
    }

    /**
     * {@return the start of a text, with a question mark for each control character, and three dots if there is more}
     *
     * @param maxChars how many of its characters may be shown
     */
    public static String of(final String text, final int maxChars) {
        final String start = text.length() <= maxChars ? text : text.substring(0, maxChars) + "...";
        return start.replaceAll("\\p{Cc}", "?");
    }
}
