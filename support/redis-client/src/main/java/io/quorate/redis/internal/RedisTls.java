package io.quorate.redis.internal;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.quorate.internal.files.ClientCertificates;
import io.quorate.internal.files.Identity;
import io.quorate.internal.libraries.Thrown;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of connections.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Guarantee.</b> Each new connection uses the files as they are then. While they cannot be read or parsed,
 * or the key does not belong to the certificate, the old content stays.
 */
public final class RedisTls {
    private final ClientCertificates files;

    private RedisTls(final ClientCertificates files) {
        this.files = files;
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
        final RedisTls tls = new RedisTls(new ClientCertificates("Redis", ca, certificate, key));
        try {
            tls.configure(SslContextBuilder.forClient()).build();
        } catch (final SSLException e) {
            throw new IllegalArgumentException("the TLS files cannot be used: " + Thrown.text(e), e);
        }
        return tls;
    }

    /**
     * Gives another client that builds on Netty what the files hold now. Waits for the disk.
     *
     * @param builder that client's settings for a new connection
     */
    public void applyTo(final SslContextBuilder builder) {
        files.readAgain();
        configure(builder);
    }

    /** The settings for a new connection. Waits for the disk. */
    SslContext current() throws SSLException {
        files.readAgain();
        return configure(SslContextBuilder.forClient()).build();
    }

    /** Encrypts a connection to a server that must have a certificate for this host. */
    static SslHandler handler(final SslContext context, final ByteBufAllocator memory, final RedisServer server) {
        final SslHandler handler = context.newHandler(memory, server.host(), server.port());
        // Netty 4.1 accepts a certificate for any name unless it is told otherwise.
        final SSLEngine engine = handler.engine();
        final SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        // The dial has a limit of its own.
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    private SslContextBuilder configure(final SslContextBuilder builder) {
        final List<X509Certificate> trusted = files.trusted();
        if (trusted != null) {
            builder.trustManager(trusted);
        }
        final Identity identity = files.identity();
        return identity == null ? builder : builder.keyManager(identity.key(), identity.chain());
    }
}
