package io.quorate.redis;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of connections.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Guarantee.</b> Each new connection uses the files as they are then. While they cannot be read or parsed,
 * the old content stays.
 */
public final class RedisTls {
    private static final Logger LOG = System.getLogger(RedisTls.class.getName());

    private final @Nullable Path ca;
    private final @Nullable Path certificate;
    private final @Nullable Path key;
    private SslContext context;
    private boolean hasWarned;

    private RedisTls(final @Nullable Path ca, final @Nullable Path certificate, final @Nullable Path key) {
        this.ca = ca;
        this.certificate = certificate;
        this.key = key;
        this.context = read(ca, certificate, key);
    }

    /**
     * Reads certificates.
     *
     * @param ca PEM file with the certificates to trust, or null for the system's
     * @param certificate PEM file with the client's certificate chain, or null for none
     * @param key PEM file with the client's private key, null exactly if {@code certificate} is
     * @return the settings; servers must have a certificate for their host name
     * @throws IllegalArgumentException if a file is missing or cannot be used; the message names it
     */
    public static RedisTls of(final @Nullable Path ca, final @Nullable Path certificate, final @Nullable Path key) {
        return new RedisTls(ca, certificate, key);
    }

    /** The settings for a new connection. Waits for the disk. */
    synchronized SslContext current() {
        try {
            if (ca != null || certificate != null) {
                context = read(ca, certificate, key);
            }
            hasWarned = false;
        } catch (final IllegalArgumentException e) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.log(Level.WARNING, "connections to Redis keep their old TLS files: " + e.getMessage());
            }
        }
        return context;
    }

    private static SslContext read(
            final @Nullable Path ca, final @Nullable Path certificate, final @Nullable Path key) {
        for (final Path file : new @Nullable Path[] {ca, certificate, key}) {
            if (file != null && !Files.isReadable(file)) {
                throw new IllegalArgumentException("cannot read the file " + file);
            }
        }
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException(
                    "a client certificate needs its key, and a key its certificate: give both");
        }
        try {
            final SslContextBuilder builder = SslContextBuilder.forClient();
            if (ca != null) {
                builder.trustManager(ca.toFile());
            }
            if (certificate != null && key != null) {
                builder.keyManager(certificate.toFile(), key.toFile());
            }
            return builder.build();
        } catch (final SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the TLS files cannot be used: " + e.getMessage(), e);
        }
    }
}
