package io.quorate.etcd.internal;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where an etcd cluster is, and who asks.
 *
 * <p><b>Threads.</b> Immutable. <b>Guarantee.</b> {@link #toString()} shows no password.
 *
 * @param servers {@code host} or {@code host:port} of members, for clients; IPv6 hosts in brackets
 * @param user the user name, or null
 * @param password the user's password, or null
 * @param tls how to encrypt, or null for plaintext
 * @param passwordFile a file that is read for each login and takes the place of {@code password}, or null
 */
public record EtcdOptions(
        List<String> servers,
        @Nullable String user,
        @Nullable String password,
        @Nullable Tls tls,
        @Nullable Path passwordFile) {

    /** The port if none is given. */
    public static final int DEFAULT_PORT = 2379;

    /**
     * How to encrypt connections.
     *
     * @param ca PEM file with the certificates to trust, or null for the system's
     * @param certificate PEM file with the client's certificate chain, or null; etcd can take its common name for the user name
     * @param key PEM file with the private key of the certificate, or null
     */
    public record Tls(
            @Nullable Path ca,
            @Nullable Path certificate,
            @Nullable Path key) {}

    /** Checks and copies the servers. */
    public EtcdOptions {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("no etcd server is given: name at least one as host:port");
        }
    }

    @Override
    public String toString() {
        return "etcd://" + String.join(",", servers);
    }
}
