package io.quorate.internal.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads secrets, and keeps them out of messages.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Secrets {
    /** What stands in place of a secret. */
    public static final String HIDDEN = "***";

    /** A slash is required: in {@code user:password@host}, the user would pass for a scheme. */
    private static final Pattern SCHEME = Pattern.compile("(--[a-z-]++=)?+([A-Za-z][A-Za-z0-9+.-]*+://)?+");

    /** A parameter such as {@code password=}, but not {@code password-file=}, which only says where the secret is. */
    private static final Pattern PARAMETER =
            Pattern.compile("(?i)(pass(word|wd|phrase)?|pwd?|secret|token|auth|credentials?|api[-_]?key)(=|%3D)");

    private Secrets() {}

    /**
     * Reads a password or token. Call it for each login, so that a changed file takes effect.
     *
     * @param file a file of the kind {@link UserFile#SECRET}
     * @return its first line that is not blank, without white space around it; empty if there is none
     */
    public static String read(final Path file) throws IOException {
        return UserFile.SECRET.text(file).strip().lines().findFirst().orElse("").strip();
    }

    /**
     * Makes a URL fit for a message, however malformed it is. A password may hold any character, so everything before the last at sign is
     * hidden, and so is everything after a parameter that names a secret.
     *
     * @param url a URL or an address, or one argument of a command line
     * @return the same text if it has neither
     */
    public static String hide(final String url) {
        final Matcher scheme = SCHEME.matcher(url);
        final int start = scheme.lookingAt() ? scheme.end() : 0;
        final int at = url.lastIndexOf('@');
        final Matcher parameter = PARAMETER.matcher(url);
        final int end = parameter.find() ? parameter.end() : url.length();
        final String tail = end < url.length() ? HIDDEN : "";
        if (at < start) {
            return url.substring(0, end) + tail;
        }
        return url.substring(0, Math.min(start, end)) + HIDDEN + (at < end ? url.substring(at, end) + tail : "");
    }
}
