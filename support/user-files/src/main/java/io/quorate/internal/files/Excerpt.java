package io.quorate.load.file;

/** Makes text from a file fit into a message. */
public final class Excerpt {
    private Excerpt() {}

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
