package io.quorate.load.internal.plugin;

import io.quorate.internal.files.Secrets;
import io.quorate.ring.internal.HostPort;
import io.quorate.url.internal.UrlQuery;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of {@code scheme://user:password@host:port,host:port/path?option=value&option=value}; all but scheme and hosts may be missing.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> {@link IllegalArgumentException} from {@link #parse}, which names what is wrong and the fix.
 * <b>Guarantee.</b> Neither {@link #toString()} nor an exception shows the password.
 *
 * @param scheme lower case
 * @param user the user name, or null
 * @param password the password, or null
 * @param servers {@code host:port} of each server
 * @param path without its first slash
 * @param options by name, in their order
 * @param shown the URL without the password
 * @param mayHoldSecret whether any part but the password may be a secret, or a piece of one
 */
record TargetUrl(
        String scheme,
        @Nullable String user,
        @Nullable String password,
        List<String> servers,
        String path,
        Map<String, String> options,
        String shown,
        boolean mayHoldSecret) {

    private static final String SEPARATOR = "://";
    private static final Pattern SCHEME = Pattern.compile("[a-z][a-z0-9+.-]*");
    private static final Pattern SPACE = Pattern.compile("\\s");
    private static final String ENCODE =
            "write characters such as @ : / ? # and % in user and password as %40 %3A %2F %3F %23 and %25, or name"
                    + " the password by"
                    + " password-file or password-env";

    /** The scheme of a text that has {@code ://}, in lower case. */
    static String schemeOf(final String text) {
        final String scheme = text.substring(0, text.indexOf(SEPARATOR)).toLowerCase(Locale.ROOT);
        if (!SCHEME.matcher(scheme).matches()) {
            throw new IllegalArgumentException("it must begin with a scheme, for example redis://");
        }
        return scheme;
    }

    /** Reads a URL, whose servers have the default port unless they name one. */
    static TargetUrl parse(final String text, final OptionalInt defaultPort) {
        final String scheme = schemeOf(text);
        final String rest = text.substring(text.indexOf(SEPARATOR) + SEPARATOR.length());
        final int at = rest.lastIndexOf('@', end(rest, "/?#"));
        final String login = rest.substring(0, Math.max(0, at));
        final String place = rest.substring(at + 1);
        if (SPACE.matcher(login).find()) {
            throw new IllegalArgumentException("there is a space in it: " + ENCODE);
        }
        final int colon = login.indexOf(':');
        final String rawUser = colon < 0 ? login : login.substring(0, colon);
        final String user = rawUser.isEmpty() ? null : login(rawUser);
        final String password = colon < 0 ? null : login(login.substring(colon + 1));
        final boolean mayHoldSecret = !Secrets.hide(scheme + SEPARATOR + place).equals(scheme + SEPARATOR + place);
        try {
            final int serversEnd = end(place, "/?#");
            final int queryStart = end(place, "?");
            final String path = serversEnd < queryStart ? place.substring(serversEnd + 1, queryStart) : "";
            if (path.contains("@")) {
                // What stands before may be the start of a password that was cut at a slash.
                throw unclear();
            }
            final Map<String, String> options =
                    queryStart < place.length() ? options(place.substring(queryStart + 1)) : Map.of();
            // redis-cli takes a login without a colon for a password.
            final boolean isUserName = colon >= 0 || CommonOptions.namesPassword(options);
            final String shown = scheme
                    + SEPARATOR
                    + (user != null && isUserName ? rawUser + "@" : "")
                    + Secrets.hideParameter(place);
            final List<String> servers = servers(place.substring(0, serversEnd), defaultPort);
            return new TargetUrl(scheme, user, password, servers, decoded(path), options, shown, mayHoldSecret);
        } catch (final IllegalArgumentException e) {
            throw mayHoldSecret ? unclear() : e;
        }
    }

    /** An error about a part of this URL, or another one if that could show a secret. */
    IllegalArgumentException withoutSecret(final IllegalArgumentException error) {
        return mayHoldSecret ? unclear() : error;
    }

    private static IllegalArgumentException unclear() {
        return new IllegalArgumentException("it is malformed, in a part that may be a password. The form is"
                + " scheme://host:port/path?option=value, with IPv6 addresses in brackets and %40 for an @ in the path; "
                + ENCODE);
    }

    /** Where the first of some characters is, or the end of the text. */
    private static int end(final String text, final String characters) {
        int end = 0;
        while (end < text.length() && characters.indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return end;
    }

    private static List<String> servers(final String text, final OptionalInt defaultPort) {
        final List<String> servers = new ArrayList<>();
        for (final String part : text.split(",", -1)) {
            if (part.isEmpty()) {
                throw new IllegalArgumentException("a server is missing: write host:port, separated by single commas");
            }
            final boolean hasPort = part.contains(":") && !part.endsWith("]");
            final String server = HostPort.parse(
                            hasPort || defaultPort.isEmpty() ? part : part + ":" + defaultPort.getAsInt())
                    .toString();
            if (servers.contains(server)) {
                throw new IllegalArgumentException("it names " + server + " twice: remove one");
            }
            servers.add(server);
        }
        return List.copyOf(servers);
    }

    private static Map<String, String> options(final String query) {
        final Map<String, String> options = new LinkedHashMap<>();
        for (final UrlQuery.Pair pair : UrlQuery.pairs(query)) {
            if (!pair.hasValue() || pair.name().isEmpty()) {
                throw new IllegalArgumentException("option \"" + pair.text() + "\" must be name=value");
            }
            final String name = decoded(pair.name());
            if (options.put(name, decoded(pair.rawValue())) != null) {
                throw new IllegalArgumentException("option " + name + " is given twice: remove one");
            }
        }
        return options;
    }

    private static String login(final String text) {
        try {
            return decoded(text);
        } catch (final IllegalArgumentException e) {
            // No cause: its message could reveal a part of the password.
            throw new IllegalArgumentException("user or password cannot be decoded: " + ENCODE);
        }
    }

    private static String decoded(final String text) {
        try {
            // Releases accept escapes that are not UTF-8 here.
            return UrlQuery.decode(text, CodingErrorAction.REPLACE);
        } catch (final CharacterCodingException e) {
            throw new IllegalArgumentException("\"" + text + "\" cannot be decoded: write % as %25", e);
        }
    }

    @Override
    public String toString() {
        return shown;
    }
}
