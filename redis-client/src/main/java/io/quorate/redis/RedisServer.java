package io.quorate.redis;

import org.jspecify.annotations.Nullable;

/**
 * Where a server is, and how to log in.
 *
 * <p><b>Threads.</b> Immutable. <b>Guarantee.</b> {@link #toString()} shows neither user nor password.
 *
 * @param host name or address, IPv6 without brackets; resolved again on every dial
 * @param port the TCP port
 * @param user the ACL user, or null for the default user
 * @param password the password, or null for none
 * @param tls how to encrypt, or null for plaintext
 * @param database number of the database, normally 0
 */
public record RedisServer(
        String host,
        int port,
        @Nullable String user,
        @Nullable String password,
        @Nullable RedisTls tls,
        int database) {
    /** The port if none is given. */
    public static final int DEFAULT_PORT = 6379;

    private static final int MAX_PORT = 65_535;

    /**
     * Parses an address.
     *
     * @param address {@code host}, {@code host:port} or {@code [ipv6]:port}
     * @return the server, without login, TLS and with database 0
     * @throws IllegalArgumentException if it is malformed
     */
    public static RedisServer parse(final String address) {
        final int bracket = address.lastIndexOf(']');
        final int colon = address.indexOf(':', Math.max(0, bracket));
        final String host = colon < 0 ? address : address.substring(0, colon);
        int port = DEFAULT_PORT;
        if (colon >= 0) {
            try {
                port = Integer.parseInt(address.substring(colon + 1));
            } catch (final NumberFormatException e) {
                port = 0;
            }
        }
        if (host.isEmpty() || port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "\"" + address + "\" must be host:port, with a port from 1 to " + MAX_PORT);
        }
        return new RedisServer(bracket < 0 ? host : host.substring(1, bracket), port, null, null, null, 0);
    }

    /** {@return {@code host:port}} */
    public String address() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }

    @Override
    public String toString() {
        return (tls == null ? "redis://" : "rediss://") + address() + "/" + database;
    }
}
