package io.quorate.ring.internal;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a server: {@code host:port}, or {@code [address]:port} for IPv6.
 *
 * <p>Normalises every address that users enter, because members are compared by name, byte for byte. IPv6 addresses get the lower-case short
 * form of RFC 5952; host names stay as typed.
 *
 * <p><b>Threads.</b> Immutable; does no DNS lookup. <b>Errors.</b> Malformed text throws an {@link IllegalArgumentException} that shows it.
 *
 * @param host host name or address, without brackets; a link-local IPv6 address may include its interface, as in {@code fe80::1%eth0}
 * @param port 0 to 65535; 0 picks a free port, for servers only
 */
public record HostPort(String host, int port) {
    private static final int MAX_PORT = 65_535;
    private static final int MAX_PORT_DIGITS = 5;
    private static final int MAX_SHOWN_CHARS = 64;
    private static final String EXAMPLE_PORT = ":7000";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern URL = Pattern.compile("://|[@?]");
    private static final Pattern ZEROS = Pattern.compile("\\b0(:0)+\\b");

    /** All spellings of the wildcard address. Resolvers also accept it with fewer zeros. */
    private static final Pattern EVERY_ADDRESS = Pattern.compile("(0+(\\.0+){0,3}|\\[::(ffff:0\\.0\\.0\\.0)?]):[0-9]+");

    /** Checks both, and normalises an IPv6 address. */
    public HostPort {
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " must be 0 to " + MAX_PORT);
        }
        if (host.indexOf(':') >= 0) {
            host = ipv6(host);
        } else if (!NAME.matcher(host).matches()) {
            throw malformedHost(host);
        }
    }

    /**
     * Parses an address to dial.
     *
     * @param text {@code host:port}, or {@code [address]:port} for IPv6; port 1 to 65535
     * @return the address
     * @throws IllegalArgumentException if it is malformed
     */
    public static HostPort parse(final String text) {
        return parse(text, 1);
    }

    /**
     * Parses an address to listen on.
     *
     * @param text {@code host:port}, or {@code [address]:port} for IPv6; port 0 to 65535
     * @return the address
     * @throws IllegalArgumentException if it is malformed
     */
    public static HostPort parseListen(final String text) {
        return parse(text, 0);
    }

    /**
     * Whether this is the wildcard address: a server can listen on it, but nobody can dial it.
     *
     * @param text the address with its port
     * @return true for {@code 0.0.0.0} and {@code [::]}
     */
    public static boolean isEveryAddress(final String text) {
        return EVERY_ADDRESS.matcher(text).matches();
    }

    /** Formats the address as {@link #parse} accepts it. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : '[' + host + ']') + ':' + port;
    }

    /** Makes untrusted text safe to show. */
    public static String shown(final String text) {
        final StringBuilder out = new StringBuilder();
        for (int i = 0; i < Math.min(text.length(), MAX_SHOWN_CHARS); i++) {
            final char c = text.charAt(i);
            out.append(c < ' ' || c > '~' ? '?' : c);
        }
        return text.length() > MAX_SHOWN_CHARS ? out.append("...").toString() : out.toString();
    }

    /** Refuses a URL, or a part of one, without showing it: it may have a password. */
    static void refuseUrl(final String text) {
        if (URL.matcher(text).find()) {
            throw new IllegalArgumentException(
                    "a server is given as a URL or with a login: write only host:port, for example localhost"
                            + EXAMPLE_PORT);
        }
    }

    private static HostPort parse(final String text, final int minPort) {
        refuseUrl(text);
        // In [::1], the last colon belongs to the address.
        final int colon = text.endsWith("]") ? -1 : text.lastIndexOf(':');
        if (colon < 0 || colon == text.length() - 1) {
            throw withoutPort(text, colon < 0 ? text : text.substring(0, colon));
        }
        if (colon == 0) {
            throw malformed(text, "has no host: write host:port, for example localhost" + EXAMPLE_PORT);
        }
        final String host = text.substring(0, colon);
        final boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (!bracketed && host.indexOf(':') >= 0) {
            throw withoutBrackets(text, colon);
        }
        if (bracketed && host.indexOf(':') < 0) {
            throw malformedHost(text);
        }
        final int port = port(text.substring(colon + 1));
        if (port < minPort) {
            throw malformed(
                    text,
                    "has a malformed port: use a number from " + minPort + " to " + MAX_PORT
                            + " without leading zeros");
        }
        try {
            return new HostPort(bracketed ? host.substring(1, host.length() - 1) : host, port);
        } catch (final IllegalArgumentException e) {
            throw malformedHost(text);
        }
    }

    /** Parses a port; -1 if invalid. Leading zeros are invalid, so that each port has one spelling. */
    private static int port(final String text) {
        final boolean isNumber = !text.isEmpty()
                && text.length() <= MAX_PORT_DIGITS
                && text.chars().allMatch(c -> c >= '0' && c <= '9')
                && (text.length() == 1 || text.charAt(0) != '0');
        final int port = isNumber ? Integer.parseInt(text) : -1;
        return port > MAX_PORT ? -1 : port;
    }

    private static String ipv6(final String host) {
        final int percent = host.indexOf('%');
        final String zone = percent < 0 ? "" : host.substring(percent);
        if (percent >= 0 && !NAME.matcher(zone.substring(1)).matches()) {
            throw malformedHost(host);
        }
        final InetAddress address;
        try {
            // Text in brackets always counts as an address, so there is no DNS lookup.
            address = InetAddress.getByName('[' + host.substring(0, host.length() - zone.length()) + ']');
        } catch (final UnknownHostException e) {
            throw malformedHost(host);
        }
        final String groups = address.getHostAddress();
        // The JDK converts an IPv4-mapped IPv6 address to plain IPv4.
        return (groups.indexOf(':') < 0 ? "::ffff:" + groups : shortened(groups)) + zone;
    }

    /** Shortens the longest run of zeros, the first if there are several. */
    private static String shortened(final String groups) {
        final Matcher zeros = ZEROS.matcher(groups);
        int from = 0;
        int to = 0;
        while (zeros.find()) {
            if (zeros.end() - zeros.start() > to - from) {
                from = zeros.start();
                to = zeros.end();
            }
        }
        return from == to
                ? groups
                : groups.substring(0, Math.max(0, from - 1)) + "::"
                        + groups.substring(Math.min(groups.length(), to + 1));
    }

    private static IllegalArgumentException withoutPort(final String text, final String host) {
        final String example = host + EXAMPLE_PORT;
        if (!isValid(example)) {
            return malformedHost(text);
        }
        final String form = host.startsWith("[") ? "[address]:port" : "host:port";
        return malformed(text, "has no port: write " + form + ", for example " + shown(example));
    }

    /** Without brackets it is ambiguous whether the last part is a port or belongs to the address. */
    private static IllegalArgumentException withoutBrackets(final String text, final int colon) {
        final String asPort = '[' + text.substring(0, colon) + ']' + text.substring(colon);
        final String asAddress = '[' + text + ']' + EXAMPLE_PORT;
        if (!isValid(asPort) && !isValid(asAddress)) {
            return malformedHost(text);
        }
        return malformed(
                text,
                "has an IPv6 address without brackets: write [address]:port, for example "
                        + shown(isValid(asPort) ? asPort : asAddress));
    }

    private static boolean isValid(final String text) {
        try {
            parse(text);
            return true;
        } catch (final IllegalArgumentException e) {
            return false;
        }
    }

    private static IllegalArgumentException malformedHost(final String text) {
        return malformed(text, "has a malformed host: write host:port, or [address]:port for IPv6");
    }

    private static IllegalArgumentException malformed(final String text, final String problem) {
        return new IllegalArgumentException("server \"" + shown(text) + "\" " + problem);
    }
}
