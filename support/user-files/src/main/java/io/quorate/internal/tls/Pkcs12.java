package io.quorate.internal.tls;

import io.quorate.internal.files.Secrets;
import io.quorate.internal.files.UserFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a PKCS #12 file: a certificate with its key, or certificates to trust. No message shows the password.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class Pkcs12 {
    /** The environment variable with the password, if no file has it. */
    static final String PASSWORD_VARIABLE = "QUORATE_TLS_PASSWORD";

    /** How the file begins: with a sequence in DER, whose length needs more than one byte. */
    private static final int SEQUENCE = 0x30;

    private static final int LONG_LENGTH = 0x80;

    private final KeyStore store;
    private final char[] password;

    private Pkcs12(final KeyStore store, final char[] password) {
        this.store = store;
        this.password = password;
    }

    /** Whether a file looks like one, not like a PEM file. */
    static boolean isIn(final Path file) throws IOException {
        final byte[] content = UserFile.TLS.bytes(file);
        return content.length > 1 && content[0] == SEQUENCE && Byte.toUnsignedInt(content[1]) >= LONG_LENGTH;
    }

    /**
     * Reads a file.
     *
     * @param passwordFile file with the password in its first line; null if it is in the environment variable, or empty
     * @throws IOException if it cannot be read, or the password is wrong
     * @throws GeneralSecurityException if its content cannot be read
     */
    public static Pkcs12 read(final Path file, final @Nullable Path passwordFile)
            throws IOException, GeneralSecurityException {
        final char[] password = passwordOf(passwordFile);
        final byte[] content = UserFile.TLS.bytes(file);
        final KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(new ByteArrayInputStream(content), password);
        } catch (final IOException e) {
            if (e.getCause() instanceof UnrecoverableKeyException) {
                throw new IOException(
                        "the password of " + file
                                + " is wrong: it must be in the tls password file, or in the environment variable "
                                + PASSWORD_VARIABLE,
                        e);
            }
            throw new IOException(file + " is damaged, or no PKCS #12 file", e);
        }
        return new Pkcs12(store, password);
    }

    private static char[] passwordOf(final @Nullable Path file) throws IOException {
        if (file != null) {
            return Secrets.read(file).toCharArray();
        }
        final String value = System.getenv(PASSWORD_VARIABLE);
        return value == null ? new char[0] : value.toCharArray();
    }

    /**
     * {@return the certificates to trust}
     *
     * @throws IOException if it has none
     * @throws GeneralSecurityException if its content cannot be read
     */
    public X509Certificate[] trusted() throws IOException, GeneralSecurityException {
        final List<X509Certificate> trusted = new ArrayList<>();
        for (final String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) instanceof final X509Certificate certificate) {
                trusted.add(certificate);
            }
        }
        if (trusted.isEmpty()) {
            throw new IOException("it has no certificate that is marked as trusted: import one with keytool");
        }
        return trusted.toArray(new X509Certificate[0]);
    }

    /** Where the only private key is. */
    private String identity() throws IOException, GeneralSecurityException {
        String found = null;
        for (final String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                if (found != null) {
                    throw new IOException("it has several private keys, for example " + found + " and " + alias
                            + ": leave only one in it");
                }
                found = alias;
            }
        }
        if (found == null) {
            throw new IOException("it has no private key");
        }
        return found;
    }

    /**
     * {@return the certificate of the private key, followed by intermediate ones}
     *
     * @throws IOException unless it has exactly one key, with a certificate
     * @throws GeneralSecurityException if its content cannot be read
     */
    public X509Certificate[] chain() throws IOException, GeneralSecurityException {
        final Certificate[] chain = store.getCertificateChain(identity());
        if (chain == null || chain.length == 0) {
            throw new IOException("it has no certificate of its private key");
        }
        return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
    }

    /**
     * {@return the private key}
     *
     * @throws IOException unless it has exactly one
     * @throws GeneralSecurityException if its content cannot be read
     */
    public PrivateKey key() throws IOException, GeneralSecurityException {
        return (PrivateKey) store.getKey(identity(), password);
    }
}
