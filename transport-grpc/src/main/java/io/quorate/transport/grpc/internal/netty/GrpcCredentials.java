package io.quorate.transport.grpc.internal.netty;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.quorate.internal.files.Identity;
import io.quorate.internal.tls.TlsFiles;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials of a {@link GrpcTls} in the form that gRPC takes. They follow their {@link TlsFiles}.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Errors.</b> The constructor throws an {@link IllegalArgumentException} that names
 * the file.
 */
public final class GrpcCredentials implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcCredentials.class);

    private final @Nullable AdvancedTlsX509TrustManager trust;
    private final @Nullable AdvancedTlsX509KeyManager identity;
    private final TlsFiles files;

    public GrpcCredentials(final GrpcTls tls) {
        this(tls, TlsFiles.LOOK_MS);
    }

    public GrpcCredentials(final GrpcTls tls, final long lookMs) {
        final Managers managers = new Managers(newTrustManager(), new AdvancedTlsX509KeyManager());
        this.trust = tls.ca() == null ? null : managers.trustManager();
        this.identity = tls.certificate() == null ? null : managers.keyManager();
        this.files = new TlsFiles(tls.ca(), tls.certificate(), tls.key(), tls.passwordFile(), lookMs, managers);
    }

    private static AdvancedTlsX509TrustManager newTrustManager() {
        try {
            return AdvancedTlsX509TrustManager.newBuilder().build();
        } catch (final CertificateException e) {
            throw new IllegalStateException("gRPC cannot check certificates", e);
        }
    }

    public TlsFiles files() {
        return files;
    }

    public ChannelCredentials ofClient() {
        final TlsChannelCredentials.Builder credentials = TlsChannelCredentials.newBuilder();
        if (trust != null) {
            credentials.trustManager(trust);
        }
        if (identity != null) {
            credentials.keyManager(identity);
        }
        return credentials.build();
    }

    /** For a node; if tokens are accepted too, a client needs no certificate, but any that it shows is checked. */
    public ServerCredentials ofServer(final boolean acceptsTokens) {
        final TlsServerCredentials.Builder credentials =
                TlsServerCredentials.newBuilder().keyManager(Objects.requireNonNull(identity));
        if (trust != null) {
            credentials
                    .trustManager(trust)
                    .clientAuth(
                            acceptsTokens
                                    ? TlsServerCredentials.ClientAuth.OPTIONAL
                                    : TlsServerCredentials.ClientAuth.REQUIRE);
        }
        return credentials.build();
    }

    /** As {@link #ofServer}, with the same provider, protocols and ciphers, for connections that gRPC never sees. */
    public SslContext ofDirectServer(final boolean acceptsTokens) throws SSLException {
        final SslContextBuilder context = SslContextBuilder.forServer(Objects.requireNonNull(identity));
        if (trust != null) {
            context.trustManager(trust).clientAuth(acceptsTokens ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE);
        }
        return GrpcSslContexts.configure(context).build();
    }

    /** For a node: whether a client that has shaken hands shows a certificate that is good now, or needs none. */
    public boolean trustsClient(final SSLEngine engine) {
        try {
            files.checkClient(engine);
            return true;
        } catch (final IOException | GeneralSecurityException | RuntimeException e) {
            LOG.debug("a client's certificate is not trusted", e);
            return false;
        }
    }

    @Override
    public void close() {
        files.close();
    }

    private record Managers(AdvancedTlsX509TrustManager trustManager, AdvancedTlsX509KeyManager keyManager)
            implements TlsFiles.Receiver {

        @Override
        public void trust(final X509Certificate[] authorities) throws IOException, GeneralSecurityException {
            trustManager.updateTrustCredentials(authorities);
        }

        @Override
        public void show(final Identity identity) throws IOException {
            // gRPC's native TLS signs with such a key, but accepts no such signature: no client or member could
            // connect.
            if (identity.key() instanceof EdECKey && OpenSsl.isAvailable()) {
                throw new IOException(
                        "gRPC cannot verify an Ed25519 or Ed448 key: use a certificate with an EC or RSA key");
            }
            keyManager.updateIdentityCredentials(identity.chain(), identity.key());
        }

        @Override
        public void warn(final String warning) {
            LOG.warn("{}", warning);
        }
    }
}
