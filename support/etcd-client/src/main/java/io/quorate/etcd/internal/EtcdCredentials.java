package io.quorate.etcd.internal;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.quorate.internal.files.ClientCertificates;
import io.quorate.internal.files.Identity;
import io.quorate.internal.libraries.Thrown;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** What connections to etcd trust and show. Reads the files again on request, since a node outlives its certificates. Thread-safe. */
final class EtcdCredentials {
    private static final Logger LOG = System.getLogger(EtcdCredentials.class.getName());

    private final @Nullable Managers managers;
    private final ChannelCredentials credentials;
    private final AtomicBoolean isRenewing = new AtomicBoolean();

    /** Throws an {@link IllegalArgumentException} if a file cannot be used. */
    EtcdCredentials(final EtcdOptions.@Nullable Tls tls) {
        try {
            this.managers = tls == null ? null : Managers.of(tls);
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("the TLS files cannot be used: " + Thrown.text(e), e);
        }
        this.credentials = managers == null ? InsecureChannelCredentials.create() : managers.credentials();
    }

    ChannelCredentials ofChannel() {
        return credentials;
    }

    SSLContext ofHttp() throws GeneralSecurityException {
        final Managers held = Objects.requireNonNull(managers);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                held.files().identity() == null ? null : new KeyManager[] {held.keys()},
                held.files().trusted() == null ? null : new TrustManager[] {held.trust()},
                null);
        return context;
    }

    /** Takes the present files for the next connections. On another thread, since callers must not wait for a disk. */
    void renewSoon() {
        final Managers renewed = managers;
        if (renewed != null && isRenewing.compareAndSet(false, true)) {
            ForkJoinPool.commonPool().execute(() -> renew(renewed));
        }
    }

    private void renew(final Managers renewed) {
        try {
            renewed.files().readAgain();
            renewed.update();
        } catch (final IOException | GeneralSecurityException e) {
            LOG.log(Level.WARNING, "connections to etcd keep the old content of a TLS file: " + Thrown.text(e));
        } finally {
            isRenewing.set(false);
        }
    }

    /** gRPC's holders of certificates, whose content can change while its channels live. */
    private record Managers(
            ClientCertificates files, AdvancedTlsX509TrustManager trust, AdvancedTlsX509KeyManager keys) {

        static Managers of(final EtcdOptions.Tls tls) throws IOException, GeneralSecurityException {
            final Managers managers = new Managers(
                    new ClientCertificates("etcd", tls.ca(), tls.certificate(), tls.key()),
                    AdvancedTlsX509TrustManager.newBuilder().build(),
                    new AdvancedTlsX509KeyManager());
            managers.update();
            return managers;
        }

        void update() throws IOException, GeneralSecurityException {
            final List<X509Certificate> trusted = files.trusted();
            if (trusted != null) {
                trust.updateTrustCredentials(trusted.toArray(new X509Certificate[0]));
            }
            final Identity identity = files.identity();
            if (identity != null) {
                keys.updateIdentityCredentials(identity.chain(), identity.key());
            }
        }

        ChannelCredentials credentials() {
            final TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
            if (files.trusted() != null) {
                builder.trustManager(trust);
            }
            if (files.identity() != null) {
                builder.keyManager(keys);
            }
            return builder.build();
        }
    }
}
