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

    private static final Pattern URL = Pattern.compile("(?<![A-Za-z0-9+.-])[A-Za-z0-9+.-]++://\\S++");

    /** Up to the colon in {@code redis://user:password}, which is no port's and no part of an IPv6 address. */
    private static final Pattern LOGIN_WITHOUT_HOST = Pattern.compile("[^:/]*+://[^:/?#\\[]*+:(?![0-9]*+([,/?#]|$))");

    /** Without a scheme, only the port tells {@code user:password@host:port} from a key or a file's name. */
    private static final Pattern LOGIN_AT_SERVER = Pattern.compile("(?s)[^:]*+:.*@[^@/]*:[0-9]");

    /** A parameter such as {@code password=}, but not {@code password-file=}, which only says where the secret is. */
    private static final Pattern PARAMETER = Pattern.compile(
            "(?i)(pass(word|wd|phrase)?|pwd?|secret|token|auth|credentials?|(api|secret|access|private)[-_.]?key)(=|%3D)");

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
     * hidden. So is everything after a parameter that names a secret, or after the colon of a port that is no number.
     *
     * @param url a URL or an address
     * @return the same text if it has none of these
     */
    public static String hide(final String url) {
        final Matcher login = LOGIN_WITHOUT_HOST.matcher(url);
        return hideLoginAndParameter(
                url.indexOf('@') < 0 && login.lookingAt() ? url.substring(0, login.end()) + HIDDEN : url);
    }

    /**
     * Hides the secrets in one argument of a command line, or of the JVM. Keys and file names with an at sign stay.
     *
     * @return the same text if it has no login, and no parameter that names a secret
     */
    public static String hideInArgument(final String argument) {
        return argument.contains("://") || LOGIN_AT_SERVER.matcher(argument).lookingAt()
                ? hide(argument)
                : hideParameter(argument);
    }

    /**
     * Hides the secrets of the URLs in a message. A URL is taken to end at a space, and a login without a colon for a user.
     *
     * @return the same text if it has no such URL
     */
    public static String hideInText(final String message) {
        return URL.matcher(message).replaceAll(found -> {
            final String url = found.group();
            final boolean hasPassword = url.lastIndexOf(':', url.lastIndexOf('@')) > url.indexOf(':');
            return Matcher.quoteReplacement(hasPassword ? hideLoginAndParameter(url) : hideParameter(url));
        });
    }

    /**
     * {@return a text without all that follows a parameter that names a secret, such as <code>password=</code>}
     *
     * @param text a URL or a part of one
     */
    public static String hideParameter(final String text) {
        final Matcher parameter = PARAMETER.matcher(text);
        return parameter.find() ? text.substring(0, parameter.end()) + HIDDEN : text;
    }

    private static String hideLoginAndParameter(final String url) {
        final String kept = hideParameter(url);
        final int at = url.lastIndexOf('@');
        if (at < 0) {
            return kept;
        }
        final Matcher scheme = SCHEME.matcher(kept);
        final boolean hasHost = kept.regionMatches(0, url, 0, at + 1);
        return (scheme.lookingAt() ? scheme.group() : "") + HIDDEN + (hasHost ? kept.substring(at) : "");
    }
}
