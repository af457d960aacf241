package io.quorate.testkit.server.internal;

import io.quorate.internal.tls.TrialAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/**
 * A certificate from a {@link TestAuthority}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param certificate PEM file with the certificate
 * @param key PEM file with its private key
 */
public record TestCertificate(Path certificate, Path key) {

    /**
     * Writes both into one PKCS #12 file, beside the others. Only its owner can read it.
     *
     * @param password the file's password
     * @return the file, which replaces an existing one
     * @throws IOException if the files cannot be read or written
     */
    public Path pkcs12(final String password) throws IOException {
        final Path file =
                certificate.resolveSibling(certificate.getFileName().toString().replaceFirst("[.]crt$", "") + ".p12");
        try (InputStream in = Files.newInputStream(certificate)) {
            final Certificate leaf = CertificateFactory.getInstance("X.509").generateCertificate(in);
            final String pem = Files.readString(key, StandardCharsets.US_ASCII).replaceAll("-----.*?-----|\\s", "");
            final PrivateKey secret = KeyFactory.getInstance(leaf.getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(pem)));
            final KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("key", secret, password.toCharArray(), new Certificate[] {leaf});
            final ByteArrayOutputStream content = new ByteArrayOutputStream();
            store.store(content, password.toCharArray());
            TrialAuthority.readableByOwner(Files.write(file, new byte[0]));
            return Files.write(file, content.toByteArray());
        } catch (final GeneralSecurityException e) {
            throw new IOException("the certificate in " + certificate + " cannot be written as PKCS #12", e);
        }
    }
}
