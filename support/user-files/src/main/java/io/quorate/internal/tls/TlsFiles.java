package io.quorate.internal.tls;

import io.quorate.internal.files.Identity;
import io.quorate.internal.files.MemoryFiles;
import io.quorate.internal.files.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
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

/**
 * The files for TLS of a client or node, PEM or PKCS #12. Reads them again when they change, so that new connections
 * use the newest. A {@link Receiver} passes their content on to a TLS library.
 *
 * <p><b>Threads.</b> Thread-safe; one thread of its own reads the files. <b>Errors.</b> The constructor throws an
 * {@link IllegalArgumentException} that names the file. A file that is damaged later is ignored, with a warning.
 */
public final class TlsFiles implements AutoCloseable {

    /** The usual time between two looks at the files. */
    public static final long LOOK_MS = TimeUnit.SECONDS.toMillis(2);

    /** Takes the content of the files: at the start, and whenever they have changed. */
    public interface Receiver {

        /**
         * Takes the certificates to trust.
         *
         * @throws IOException if they cannot be used
         * @throws GeneralSecurityException if they cannot be used
         */
        void trust(X509Certificate[] authorities) throws IOException, GeneralSecurityException;

        /**
         * Takes the certificate to show, and its key.
         *
         * @param identity both
         * @throws IOException if they cannot be used
         */
        void show(Identity identity) throws IOException;

        /** Takes a warning for the log: a changed file cannot be used, or the certificate expires soon. */
        void warn(String warning);
    }

    private final Receiver receiver;
    private final ScheduledExecutorService reader;
    private final long lookMs;
    private final AtomicInteger changes = new AtomicInteger();
    private final @Nullable CertificateExpiry expiry;
    private volatile X509Certificate @Nullable [] authorities;
    private volatile X509Certificate @Nullable [] chain;

    /**
     * Reads the files, and follows them until {@link #close}.
     *
     * @param ca certificates to trust, or null
     * @param certificate own certificate, followed by intermediate ones, or null
     * @param key private key of the certificate; null if that file has the key too
     * @param passwordFile file with the password of PKCS #12 files, or null
     * @param lookMs time between two looks at the files
     * @param receiver takes their content
     */
    public TlsFiles(
            final @Nullable Path ca,
            final @Nullable Path certificate,
            final @Nullable Path key,
            final @Nullable Path passwordFile,
            final long lookMs,
            final Receiver receiver) {
        this.receiver = receiver;
        this.lookMs = lookMs;
        this.reader = Executors.newSingleThreadScheduledExecutor(task -> {
            final Thread thread = new Thread(task, "quorate-tls-files");
            thread.setDaemon(true);
            return thread;
        });
        boolean isRead = false;
        try {
            if (ca != null) {
                followAuthorities(ca, passwordFile);
            }
            if (certificate != null) {
                followIdentity(certificate, key, passwordFile);
            }
            this.expiry = certificate == null ? null : watched(certificate);
            isRead = true;
        } finally {
            if (!isRead) {
                reader.shutdownNow();
            }
        }
    }

    private CertificateExpiry watched(final Path certificate) {
        final CertificateExpiry watched = new CertificateExpiry(certificate, this::chain, receiver::warn);
        final var unused = reader.scheduleWithFixedDelay(
                () -> watched.check(Instant.now()), 0, CertificateExpiry.CHECK_MINUTES, TimeUnit.MINUTES);
        return watched;
    }

    /**
     * For a node: checks that a client shows a certificate that is good now, or needs none. TLS libraries check only
     * during a full handshake, not when a session is resumed.
     *
     * @param engine the client's connection, after its handshake
     * @throws IOException if the client shows no certificate although it needs one
     * @throws GeneralSecurityException if the certificate is not trusted
     */
    public void checkClient(final SSLEngine engine) throws IOException, GeneralSecurityException {
        final X509Certificate[] trusted = authorities;
        if (trusted == null) {
            return;
        }
        final Certificate[] shown;
        try {
            shown = engine.getSession().getPeerCertificates();
        } catch (final SSLPeerUnverifiedException e) {
            if (engine.getNeedClientAuth()) {
                throw e;
            }
            return;
        }
        trusting(trusted).checkClientTrusted(Arrays.copyOf(shown, shown.length, X509Certificate[].class), "UNKNOWN");
    }

    /**
     * Creates the JDK's check of certificates.
     *
     * @param authorities the only certificates to trust
     * @throws IOException if the JDK cannot make a key store
     * @throws GeneralSecurityException if the certificates cannot be used
     */
    public static X509TrustManager trusting(final X509Certificate[] authorities)
            throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (final X509Certificate authority : authorities) {
            store.setCertificateEntry(Integer.toString(store.size()), authority);
        }
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    /** {@return when new connections will fail, unless the files are replaced; null without a certificate} */
    public @Nullable Instant expiresAt() {
        return expiry == null ? null : expiry.at();
    }

    /**
     * Tells a listener whether the certificate is in its last two weeks: at once, and at every look.
     *
     * @param listener gets true if it is
     */
    public void watchExpiry(final Consumer<Boolean> listener) {
        final CertificateExpiry watched = Objects.requireNonNull(expiry);
        final Runnable look = () -> listener.accept(CertificateExpiry.isNear(watched.at(), Instant.now()));
        look.run();
        final var unused = reader.scheduleWithFixedDelay(look, lookMs, lookMs, TimeUnit.MILLISECONDS);
    }

    /** {@return whether the file of authorities has this very certificate} */
    public boolean isAuthority(final X509Certificate certificate) {
        final X509Certificate[] trusted = authorities;
        return trusted != null && Arrays.asList(trusted).contains(certificate);
    }

    /** {@return the certificates that new connections show} */
    public X509Certificate[] chain() {
        return Objects.requireNonNull(chain).clone();
    }

    @Override
    public void close() {
        reader.shutdownNow();
    }

    private void followAuthorities(final Path ca, final @Nullable Path passwordFile) {
        try {
            follow(
                    () -> trust(Pkcs12.isIn(ca) ? Pkcs12.read(ca, passwordFile).trusted() : Pem.certificates(ca)),
                    withPassword(ca, passwordFile));
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "tls ca=" + ca + " must be a PEM or PKCS #12 file with certificates: " + e.getMessage(), e);
        }
    }

    private void followIdentity(final Path certificate, final @Nullable Path key, final @Nullable Path passwordFile) {
        try {
            if (key == null) {
                follow(() -> show(inOneFile(certificate, passwordFile)), withPassword(certificate, passwordFile));
            } else {
                follow(() -> show(Identity.read(certificate, key)), certificate, key);
            }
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

    private void trust(final X509Certificate[] certificates) throws IOException, GeneralSecurityException {
        receiver.trust(certificates);
        authorities = certificates;
    }

    private void show(final Identity identity) throws IOException {
        receiver.show(identity);
        chain = identity.chain();
    }

    private static Path[] withPassword(final Path file, final @Nullable Path passwordFile) {
        return passwordFile == null ? new Path[] {file} : new Path[] {file, passwordFile};
    }

    /** {@return how often files have changed since the start} */
    public int changes() {
        return changes.get();
    }

    /** Reads files. */
    public interface Reading {

        /**
         * Reads them, and uses their content.
         *
         * @throws IOException if they cannot be used
         * @throws GeneralSecurityException if they cannot be used
         */
        void run() throws IOException, GeneralSecurityException;
    }

    /**
     * Reads files at once, and again whenever they have changed and two looks find the same, since somebody may still
     * be writing them.
     *
     * @param files the files to watch
     * @throws IOException if the first reading fails
     * @throws GeneralSecurityException if the first reading fails
     */
    public void follow(final Reading reading, final Path... files) throws IOException, GeneralSecurityException {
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
                            receiver.warn(List.of(files) + " cannot be used yet, so the old content stays: " + problem);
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
            times.add(MemoryFiles.lastChange(file));
        }
        return times;
    }
}
