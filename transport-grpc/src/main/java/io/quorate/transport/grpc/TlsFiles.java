package io.quorate.transport.grpc;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.quorate.internal.files.Identity;
import io.quorate.internal.files.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials of a {@link GrpcTls}. Reads its files again and again, so that new connections use the newest.
 *
 * <p><b>Threads.</b> Thread-safe; one thread of its own reads the files. <b>Errors.</b> The constructor throws an
 * {@link IllegalArgumentException} that names the file. A file that is damaged later is ignored, with a warning.
 */
final class TlsFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TlsFiles.class);
    private static final long LOOK_MS = TimeUnit.SECONDS.toMillis(2);

    private final ScheduledExecutorService reader;
    private final long lookMs;
    private final AtomicInteger changes = new AtomicInteger();
    private final @Nullable AdvancedTlsX509TrustManager trust;
    private final @Nullable AdvancedTlsX509KeyManager identity;
    private final @Nullable CertificateExpiry expiry;

    TlsFiles(final GrpcTls tls) {
        this(tls, LOOK_MS);
    }

    TlsFiles(final GrpcTls tls, final long lookMs) {
        this.lookMs = lookMs;
        this.reader = Executors.newSingleThreadScheduledExecutor(task -> {
            final Thread thread = new Thread(task, "quorate-tls-files");
            thread.setDaemon(true);
            return thread;
        });
        boolean isRead = false;
        try {
            this.trust = tls.ca() == null ? null : trustOf(tls.ca(), tls.passwordFile());
            this.identity =
                    tls.certificate() == null ? null : identityOf(tls.certificate(), tls.key(), tls.passwordFile());
            this.expiry = tls.certificate() == null ? null : watched(tls.certificate());
            isRead = true;
        } finally {
            if (!isRead) {
                reader.shutdownNow();
            }
        }
    }

    private CertificateExpiry watched(final Path certificate) {
        final CertificateExpiry watched = new CertificateExpiry(certificate, this::chain);
        final var unused = reader.scheduleWithFixedDelay(
                () -> watched.check(Instant.now()), 0, CertificateExpiry.CHECK_MINUTES, TimeUnit.MINUTES);
        return watched;
    }

    ChannelCredentials ofClient() {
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
    ServerCredentials ofServer(final boolean acceptsTokens) {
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

    /** For a node: whether a client that has shaken hands shows a certificate that is good now, or needs none. */
    boolean trustsClient(final SSLEngine engine) {
        if (trust == null) {
            return true;
        }
        try {
            final Certificate[] shown = engine.getSession().getPeerCertificates();
            // gRPC's trust manager checks only during a handshake.
            final KeyStore authorities = KeyStore.getInstance("PKCS12");
            authorities.load(null, null);
            for (final X509Certificate authority : trust.getAcceptedIssuers()) {
                authorities.setCertificateEntry(Integer.toString(authorities.size()), authority);
            }
            final TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(authorities);
            ((X509TrustManager) factory.getTrustManagers()[0])
                    .checkClientTrusted(Arrays.copyOf(shown, shown.length, X509Certificate[].class), "UNKNOWN");
            return true;
        } catch (final SSLPeerUnverifiedException e) {
            return !engine.getNeedClientAuth();
        } catch (final IOException | GeneralSecurityException | RuntimeException e) {
            LOG.debug("a client's certificate is good no more", e);
            return false;
        }
    }

    /** When new connections will fail, unless the files are replaced; null without a certificate. */
    @Nullable
    Instant expiresAt() {
        return expiry == null ? null : expiry.at();
    }

    /** Tells a listener, now and again and again, whether the certificate is in its last two weeks. */
    void watchExpiry(final Consumer<Boolean> listener) {
        final CertificateExpiry watched = Objects.requireNonNull(expiry);
        final Runnable look = () -> listener.accept(CertificateExpiry.isNear(watched.at(), Instant.now()));
        look.run();
        final var unused = reader.scheduleWithFixedDelay(look, lookMs, lookMs, TimeUnit.MILLISECONDS);
    }

    /** The certificates that new connections show. */
    X509Certificate[] chain() {
        final AdvancedTlsX509KeyManager manager = Objects.requireNonNull(identity);
        return manager.getCertificateChain(manager.chooseServerAlias("EC", null, null));
    }

    @Override
    public void close() {
        reader.shutdownNow();
    }

    private AdvancedTlsX509TrustManager trustOf(final Path ca, final @Nullable Path passwordFile) {
        try {
            final AdvancedTlsX509TrustManager manager =
                    AdvancedTlsX509TrustManager.newBuilder().build();
            follow(
                    () -> manager.updateTrustCredentials(
                            Pkcs12.isIn(ca) ? Pkcs12.read(ca, passwordFile).trusted() : Pem.certificates(ca)),
                    withPassword(ca, passwordFile));
            return manager;
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "tls ca=" + ca + " must be a PEM or PKCS #12 file with certificates: " + e.getMessage(), e);
        }
    }

    private AdvancedTlsX509KeyManager identityOf(
            final Path certificate, final @Nullable Path key, final @Nullable Path passwordFile) {
        final AdvancedTlsX509KeyManager manager = new AdvancedTlsX509KeyManager();
        try {
            if (key == null) {
                follow(
                        () -> show(manager, inOneFile(certificate, passwordFile)),
                        withPassword(certificate, passwordFile));
            } else {
                follow(() -> show(manager, Identity.read(certificate, key)), certificate, key);
            }
            return manager;
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "tls certificate=" + certificate
                            + (key == null
                                    ? " must be a PEM or PKCS #12 file with its key, or come with tls key=FILE: "
                                    : " and tls key=" + key + " cannot be used: ")
                            + e.getMessage(),
                    e);
        }
    }

    private static Identity inOneFile(final Path file, final @Nullable Path passwordFile)
            throws IOException, GeneralSecurityException {
        if (!Pkcs12.isIn(file)) {
            return Identity.read(file, file);
        }
        final Pkcs12 content = Pkcs12.read(file, passwordFile);
        return Identity.of(content.chain(), file, content.key(), file);
    }

    private static void show(final AdvancedTlsX509KeyManager manager, final Identity identity) throws IOException {
        // gRPC's native TLS signs with such a key, but accepts no such signature: no client or member could connect.
        if (identity.key() instanceof EdECKey && OpenSsl.isAvailable()) {
            throw new IOException(
                    "gRPC cannot verify an Ed25519 or Ed448 key: use a certificate with an EC or RSA key");
        }
        manager.updateIdentityCredentials(identity.chain(), identity.key());
    }

    private static Path[] withPassword(final Path file, final @Nullable Path passwordFile) {
        return passwordFile == null ? new Path[] {file} : new Path[] {file, passwordFile};
    }

    /** How often files have changed since the start. */
    int changes() {
        return changes.get();
    }

    /** Reads files. */
    interface Reading {
        void run() throws IOException, GeneralSecurityException;
    }

    /** Reads files now, and again whenever they have changed and two looks find the same, since somebody may still be writing them. */
    void follow(final Reading reading, final Path... files) throws IOException, GeneralSecurityException {
        final AtomicReference<List<FileTime>> read = new AtomicReference<>(timesOf(files));
        final AtomicReference<List<FileTime>> seen = new AtomicReference<>(read.get());
        final AtomicReference<String> warned = new AtomicReference<>("");
        reading.run();
        final var unused = reader.scheduleWithFixedDelay(
                () -> {
                    try {
                        final List<FileTime> now = timesOf(files);
                        if (now.equals(seen.getAndSet(now)) && !now.equals(read.get())) {
                            reading.run();
                            read.set(now);
                            warned.set("");
                            changes.incrementAndGet();
                        }
                    } catch (final Throwable e) {
                        // They may just be written; the next look reads them again.
                        final String problem = e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString();
                        if (!problem.equals(warned.getAndSet(problem))) {
                            LOG.warn("{} cannot be used yet, so the old content stays: {}", List.of(files), problem);
                        }
                    }
                },
                lookMs,
                lookMs,
                TimeUnit.MILLISECONDS);
    }

    private static List<FileTime> timesOf(final Path... files) throws IOException {
        final List<FileTime> times = new ArrayList<>();
        for (final Path file : files) {
            if (!Files.exists(file)) {
                throw new IOException(file + " does not exist");
            }
            times.add(Files.getLastModifiedTime(file));
        }
        return times;
    }
}
