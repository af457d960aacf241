package io.quorate.redis.internal;

import io.quorate.internal.files.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a server is, and how to log in.
 *
 * <p><b>Threads.</b> Immutable. <b>Guarantee.</b> {@link #toString()} shows neither user nor password.
 *
 * @param host name or address, IPv6 without brackets; resolved again on every dial
 * @param user the ACL user, or null for the default user
 * @param password the password, or null for none
 * @param tls how to encrypt, or null for plaintext
 * @param database number of the database, normally 0
 * @param passwordFile a file that is read for each login and takes the place of {@code password}, or null
 */
public record RedisServer(
        String host,
        int port,
        @Nullable String user,
        @Nullable String password,
        @Nullable RedisTls tls,
        int database,
        @Nullable Path passwordFile) {
    /** The port if none is given. */
    public static final int DEFAULT_PORT = 6379;

    private static final int MAX_PORT = 65_535;
    private static final Pattern HOST = Pattern.compile("\\[[^]@/?]+]|[^]\\[@/?]+");

    /**
     * Parses an address.
     *
     * @param address {@code host}, {@code host:port} or {@code [ipv6]:port}
     * @return the server, without login, TLS and with database 0
     * @throws IllegalArgumentException if it is malformed; never shows a password that is in it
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
        if (!HOST.matcher(host).matches() || port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "\"" + Secrets.hide(address) + "\" must be host:port, with a port from 1 to " + MAX_PORT);
        }
        return new RedisServer(bracket < 0 ? host : host.substring(1, bracket), port, null, null, null, 0, null);
    }

    /**
     * Reads the password file, if there is one. Waits for the disk.
     *
     * @return the same server with the password to log in with now
     * @throws IOException if the file cannot be read; the message names it
     */
    public RedisServer withCurrentPassword() throws IOException {
        return passwordFile == null
                ? this
                : new RedisServer(host, port, user, Secrets.read(passwordFile), tls, database, passwordFile);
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
