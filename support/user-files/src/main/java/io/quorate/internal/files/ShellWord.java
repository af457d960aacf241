package io.quorate.internal.files;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Writes the words of a command that a user is advised to paste into a shell. */
public final class ShellWord {
    private static final Pattern PLAIN = Pattern.compile("[\\w:/.,-]+");

    private ShellWord() {}

    /** {@return what a POSIX shell reads as this one word; in quotes only if it needs them} */
    public static String of(final String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** {@return what a POSIX shell reads as this path} */
    public static String of(final Path path) {
        return of(path.toString());
    }
}
