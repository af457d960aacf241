package io.quorate.transport.direct;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A client's files for TLS: PEM files, with unencrypted keys in PKCS #8, PKCS #1 or SEC1, or PKCS #12 files.
 *
 * <p>The client verifies that a node's certificate comes from a trusted CA and names the node: the member's name in the
 * ring, or the address that the user gave. So nobody can take over a member's address.
 *
 * <p><b>Threads.</b> Immutable. <b>Guarantee.</b> Changed files take effect within 10 seconds.
 *
 * @param ca certificates to trust; null for the JDK's
 * @param certificate own certificate, followed by intermediate ones; null if the nodes ask for none
 * @param key private key of {@code certificate}; null if that file has the key too
 * @param passwordFile file with the password of all PKCS #12 files in its first line; if null, the environment variable
 *     {@code QUORATE_TLS_PASSWORD} has it, or it is empty
 */
public record DirectTls(
        @Nullable Path ca,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path passwordFile) {

    /** Checks that no key comes without its certificate. */
    public DirectTls {
        if (certificate == null && key != null) {
            throw new IllegalArgumentException("tls key=" + key + " needs tls certificate=FILE");
        }
    }

    /**
     * Creates settings without a password.
     *
     * @param ca certificates to trust, or null
     * @param certificate own certificate, or null
     * @param key private key of {@code certificate}, or null
     */
    public DirectTls(final @Nullable Path ca, final @Nullable Path certificate, final @Nullable Path key) {
        this(ca, certificate, key, null);
    }

    /**
     * Creates the settings of a client without a certificate of its own.
     *
     * @param ca certificates to trust
     * @return the settings
     */
    public static DirectTls trusting(final Path ca) {
        return new DirectTls(ca, null, null);
    }
}
