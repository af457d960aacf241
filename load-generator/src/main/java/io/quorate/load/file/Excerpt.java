package io.quorate.load.file;

/** Makes text from a file fit into a message. */
public final class Excerpt {
    private Excerpt() {}

    /**
     * {@return the start of a text, with a question mark for each control character, and three dots if there is more}
     *
     * @param mostChars how many of its characters may be shown
     */
    public static String of(final String text, final int mostChars) {
        final String start = text.length() <= mostChars ? text : text.substring(0, mostChars) + "...";
        return start.replaceAll("\\p{Cc}", "?");
    }
}
