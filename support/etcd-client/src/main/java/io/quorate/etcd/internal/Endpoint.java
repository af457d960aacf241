package io.quorate.etcd.internal;

import io.quorate.internal.files.Secrets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a member listens for clients.
 *
 * @param given the address as the user wrote it
 * @param host name or address, IPv6 without brackets
 */
record Endpoint(String given, String host, int port) {
    private static final Pattern FORM = Pattern.compile("(?:\\[([\\w:.%-]+)]|([\\w.-]+))(?::([0-9]{1,5}))?");
    private static final int MAX_PORT = 65_535;

    static Endpoint parse(final String address) {
        final Matcher parts = FORM.matcher(address);
        if (parts.matches()) {
            final int port = parts.group(3) == null ? EtcdOptions.DEFAULT_PORT : Integer.parseInt(parts.group(3));
            if (port >= 1 && port <= MAX_PORT) {
                return new Endpoint(address, parts.group(1) == null ? parts.group(2) : parts.group(1), port);
            }
        }
        throw new IllegalArgumentException("the etcd member \"" + Secrets.hide(address)
                + "\" must be host:port, or [address]:port for IPv6, with a port from 1 to " + MAX_PORT);
    }

    /** What the server is told, and must have a certificate for. An interface has a meaning only on this machine. */
    String authority() {
        return (host.indexOf(':') < 0 ? host : '[' + host.replaceFirst("%.*", "") + ']') + ':' + port;
    }
}
