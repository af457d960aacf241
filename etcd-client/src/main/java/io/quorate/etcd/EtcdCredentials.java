package io.quorate.etcd;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.CertificateUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What connections to etcd trust and show. Reads the files again on request, since a node outlives its certificates. Thread-safe. */
final class EtcdCredentials {
    private static final Logger LOG = System.getLogger(EtcdCredentials.class.getName());
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    private final List<Reading> readings = new ArrayList<>();
    private final ChannelCredentials credentials;
    private final AtomicBoolean isRenewing = new AtomicBoolean();
    private boolean hasWarned;

    private interface Reading {
        void run() throws IOException, GeneralSecurityException;
    }

    /** Throws an {@link IllegalArgumentException} if a file cannot be used. */
    EtcdCredentials(final EtcdOptions.@Nullable Tls tls) {
        try {
            this.credentials = tls == null ? InsecureChannelCredentials.create() : encrypted(tls);
            read();
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot read a file for TLS: " + e.getMessage(), e);
        }
    }

    private ChannelCredentials encrypted(final EtcdOptions.Tls tls) throws GeneralSecurityException {
        final TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
        final Path ca = tls.ca();
        final Path certificate = tls.certificate();
        final Path key = tls.key();
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a client certificate needs its private key, and vice versa");
        }
        if (ca != null) {
            final AdvancedTlsX509TrustManager trust =
                    AdvancedTlsX509TrustManager.newBuilder().build();
            builder.trustManager(trust);
            readings.add(() -> trust.updateTrustCredentials(certificatesIn(ca)));
        }
        if (certificate != null && key != null) {
            final AdvancedTlsX509KeyManager identity = new AdvancedTlsX509KeyManager();
            builder.keyManager(identity);
            readings.add(() -> identity.updateIdentityCredentials(
                    certificatesIn(certificate), CertificateUtils.getPrivateKey(stream(textOf(key)))));
        }
        return builder.build();
    }

    ChannelCredentials ofChannel() {
        return credentials;
    }

    /** Takes the present files for the next connections. On another thread, since callers must not wait for a disk. */
    void renewSoon() {
        if (!readings.isEmpty() && isRenewing.compareAndSet(false, true)) {
            ForkJoinPool.commonPool().execute(this::renew);
        }
    }

    private void renew() {
        try {
            read();
            hasWarned = false;
        } catch (final IOException | GeneralSecurityException | RuntimeException e) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.log(Level.WARNING, "the TLS files for etcd cannot be used, so the old content stays: " + e);
            }
        } finally {
            isRenewing.set(false);
        }
    }

    private void read() throws IOException, GeneralSecurityException {
        for (final Reading reading : readings) {
            reading.run();
        }
    }

    /** The file may hold a key too, which gRPC would take for a certificate. */
    private static X509Certificate[] certificatesIn(final Path file) throws IOException, GeneralSecurityException {
        final String blocks = CERTIFICATE
                .matcher(textOf(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        if (blocks.isEmpty()) {
            throw new IOException(file + " has no certificate in PEM");
        }
        return CertificateUtils.getX509Certificates(stream(blocks));
    }

    private static InputStream stream(final String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String textOf(final Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException("cannot read " + file + ": give a PEM file that this user may read");
        }
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
