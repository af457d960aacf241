package io.quorate.internal.files;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client of Redis or etcd trusts and shows: the last content of its PEM files that could be used.
 *
 * <p><b>Threads.</b> Thread-safe. Reading waits for the disk.
 */
public final class ClientCertificates {
    private static final Logger LOG = System.getLogger(ClientCertificates.class.getName());

    private final String server;
    private final @Nullable Path ca;
    private final @Nullable Path certificate;
    private final @Nullable Path key;
    private volatile @Nullable List<X509Certificate> trusted;
    private volatile @Nullable Identity identity;
    private String warnedOf = "";

    /**
     * Reads the files.
     *
     * @param server the kind of server, for warnings
     * @param ca the certificates to trust, or null for the system's
     * @param certificate the client's certificate chain, or null for none
     * @param key the client's private key, null exactly if {@code certificate} is
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public ClientCertificates(
            final String server, final @Nullable Path ca, final @Nullable Path certificate, final @Nullable Path key) {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException(
                    "a client certificate needs its key, and a key its certificate: give both");
        }
        this.server = server;
        this.ca = ca;
        this.certificate = certificate;
        this.key = key;
        final List<IOException> problems = read();
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(problems.get(0).getMessage(), problems.get(0));
        }
    }

    /** {@return the certificates to trust; null for the system's} */
    public @Nullable List<X509Certificate> trusted() {
        return trusted;
    }

    /** {@return what the client shows; null for nothing} */
    public @Nullable Identity identity() {
        return identity;
    }

    /** Takes what the files hold now. What cannot be used keeps its old content, with one warning. */
    public synchronized void readAgain() {
        final String problems =
                String.join("; ", read().stream().map(IOException::getMessage).toList());
        if (!problems.isEmpty() && !problems.equals(warnedOf)) {
            LOG.log(Level.WARNING, "connections to " + server + " keep the old content of a TLS file: " + problems);
        }
        warnedOf = problems;
    }

    /** The authorities and the pair are renewed apart, since they are replaced apart. */
    private List<IOException> read() {
        final List<IOException> problems = new ArrayList<>();
        try {
            trusted = ca == null ? null : List.of(Pem.certificates(ca));
        } catch (final IOException e) {
            problems.add(e);
        }
        try {
            identity = certificate == null || key == null ? null : Identity.read(certificate, key);
        } catch (final IOException e) {
            problems.add(e);
        }
        return problems;
    }
}
