package io.quorate.transport.redis;

import io.quorate.validation.internal.OptionChecks;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link RedisTransport}.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> Values out of range throw an {@link IllegalArgumentException}. <b>Guarantee.</b>
 * {@link #toString()} shows no password.
 *
 * @param user the ACL user, or null for the default user
 * @param password the password, or null for none
 * @param tls how to encrypt, or null for plaintext
 * @param keyPrefix what the names of all records begin with on the servers, ASCII. With the default, clients use the prefix that the
 *     cluster has recorded; with any other, they refuse a cluster that has recorded a different one
 * @param maxKeyBytes longest key
 * @param maxValueBytes longest value
 * @param maxInFlight most requests in flight to a server; more are held back
 * @param eventLoopThreads threads for all connections
 * @param dialTimeoutNs longest time for a connection to be made, in nanoseconds
 * @param silenceNs a connection is given up if requests wait and the server has sent nothing for so long, in nanoseconds
 * @param passwordFile a file whose first line is the password, instead of {@code password}; read again for each connection. Null for none
 */
public record RedisTransportOptions(
        @Nullable String user,
        @Nullable String password,
        @Nullable Tls tls,
        String keyPrefix,
        int maxKeyBytes,
        int maxValueBytes,
        int maxInFlight,
        int eventLoopThreads,
        long dialTimeoutNs,
        long silenceNs,
        @Nullable Path passwordFile) {

    private static final int LARGEST_KEY_BYTES = 1 << 16;
    private static final int LARGEST_VALUE_BYTES = 256 << 20;
    private static final int MAX_THREADS = 64;
    private static final int MAX_IN_FLIGHT = 1 << 20;

    /** No login, no TLS, prefix {@code q:}, keys up to 256 bytes, values up to 1 MiB, 20,000 requests in flight per server. */
    public static final RedisTransportOptions DEFAULT = new RedisTransportOptions(
            null,
            null,
            null,
            "q:",
            256,
            1 << 20,
            20_000,
            Math.min(4, Math.max(1, Runtime.getRuntime().availableProcessors() / 2)),
            TimeUnit.SECONDS.toNanos(3),
            TimeUnit.SECONDS.toNanos(5),
            null);

    /**
     * How to encrypt connections.
     *
     * @param ca PEM file with the certificates to trust, or null for the system's
     * @param certificate PEM file with the client's certificate chain, or null
     * @param key PEM file with the client's private key, null exactly if {@code certificate} is
     */
    public record Tls(
            @Nullable Path ca,
            @Nullable Path certificate,
            @Nullable Path key) {}

    /** Checks the ranges. */
    public RedisTransportOptions {
        OptionChecks.range("maxKeyBytes", maxKeyBytes, 1, LARGEST_KEY_BYTES);
        OptionChecks.range("maxValueBytes", maxValueBytes, 0, LARGEST_VALUE_BYTES);
        OptionChecks.range("maxInFlight", maxInFlight, 1, MAX_IN_FLIGHT);
        OptionChecks.range("eventLoopThreads", eventLoopThreads, 1, MAX_THREADS);
        if (password != null && passwordFile != null) {
            throw new IllegalArgumentException(
                    "there is a password and passwordFile=" + passwordFile + ": give only one");
        }
        if (user != null && password == null && passwordFile == null) {
            throw new IllegalArgumentException("user=" + user + " needs a password");
        }
        if (!keyPrefix.matches("[!-~]{1,100}") || keyPrefix.startsWith("quorate.")) {
            throw new IllegalArgumentException("keyPrefix=\"" + keyPrefix
                    + "\" must have 1 to 100 printable ASCII characters, and not begin with \"quorate.\"");
        }
    }

    /**
     * Returns a copy that logs in with a password from a file. Each new connection reads the file, so the password can be changed while the
     * client runs.
     *
     * @param newUser the ACL user, or null for the default user
     * @param newPasswordFile a file whose first line is the password
     * @return the changed copy
     */
    public RedisTransportOptions withPasswordFile(final @Nullable String newUser, final Path newPasswordFile) {
        return new RedisTransportOptions(
                newUser,
                null,
                tls,
                keyPrefix,
                maxKeyBytes,
                maxValueBytes,
                maxInFlight,
                eventLoopThreads,
                dialTimeoutNs,
                silenceNs,
                newPasswordFile);
    }

    /**
     * Returns a copy with another login.
     *
     * @param newUser the ACL user, or null for the default user
     * @param newPassword the password, or null for none
     * @return the changed copy
     */
    public RedisTransportOptions withLogin(final @Nullable String newUser, final @Nullable String newPassword) {
        return new RedisTransportOptions(
                newUser,
                newPassword,
                tls,
                keyPrefix,
                maxKeyBytes,
                maxValueBytes,
                maxInFlight,
                eventLoopThreads,
                dialTimeoutNs,
                silenceNs,
                null);
    }

    /**
     * Returns a copy that encrypts connections.
     *
     * @param newTls how to encrypt, or null for plaintext
     * @return the changed copy
     */
    public RedisTransportOptions withTls(final @Nullable Tls newTls) {
        return new RedisTransportOptions(
                user,
                password,
                newTls,
                keyPrefix,
                maxKeyBytes,
                maxValueBytes,
                maxInFlight,
                eventLoopThreads,
                dialTimeoutNs,
                silenceNs,
                passwordFile);
    }

    /**
     * Returns a copy with another prefix, which keeps records apart from other keys on the same servers.
     *
     * @param newKeyPrefix what the names of all records begin with
     * @return the changed copy
     */
    public RedisTransportOptions withKeyPrefix(final String newKeyPrefix) {
        return new RedisTransportOptions(
                user,
                password,
                tls,
                newKeyPrefix,
                maxKeyBytes,
                maxValueBytes,
                maxInFlight,
                eventLoopThreads,
                dialTimeoutNs,
                silenceNs,
                passwordFile);
    }

    /**
     * Returns a copy with other limits on keys and values.
     *
     * @param newMaxKeyBytes longest key
     * @param newMaxValueBytes longest value
     * @return the changed copy
     */
    public RedisTransportOptions withLimits(final int newMaxKeyBytes, final int newMaxValueBytes) {
        return new RedisTransportOptions(
                user,
                password,
                tls,
                keyPrefix,
                newMaxKeyBytes,
                newMaxValueBytes,
                maxInFlight,
                eventLoopThreads,
                dialTimeoutNs,
                silenceNs,
                passwordFile);
    }

    @Override
    public String toString() {
        return "RedisTransportOptions[user=" + user + ", tls=" + tls + ", keyPrefix=" + keyPrefix + ", maxKeyBytes="
                + maxKeyBytes + ", maxValueBytes=" + maxValueBytes + ", maxInFlight=" + maxInFlight + "]";
    }
}
