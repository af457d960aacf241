package io.quorate.internal.files;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;

/**
 * A private key with its chain of certificates, checked to belong together. TLS libraries load any pair, and fail only in handshakes.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> An {@link IOException} whose message names the files and the fix.
 */
public final class Identity {
    private static final String ORDER = "put the certificate of the key first, then the one that signed it, and so on";
    /** Any message but the empty one, whose Ed25519 signature JDK 17 does not verify. */
    private static final byte[] MESSAGE = {1};

    private static final PSSParameterSpec PSS =
            new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1);

    private final PrivateKey key;
    private final List<X509Certificate> chain;

    private Identity(final PrivateKey key, final List<X509Certificate> chain) {
        this.key = key;
        this.chain = chain;
    }

    /**
     * {@return the content of two PEM files, which may be the same file}
     *
     * @param certificateFile the file with the certificates
     * @param keyFile the file with the private key
     */
    public static Identity read(final Path certificateFile, final Path keyFile) throws IOException {
        return of(Pem.certificates(certificateFile), certificateFile, Pem.key(keyFile), keyFile);
    }

    /**
     * {@return a pair that the caller has read from these files}
     *
     * @param certificates in the order of their file
     * @param certificateFile the file with the certificates
     * @param keyFile the file with the private key
     */
    public static Identity of(
            final X509Certificate[] certificates, final Path certificateFile, final PrivateKey key, final Path keyFile)
            throws IOException {
        final List<X509Certificate> chain =
                List.of(certificates).stream().distinct().toList();
        final int own = indexOf(key, chain, keyFile);
        if (own < 0) {
            throw new IOException("the private key in " + keyFile + " does not belong to the certificate of "
                    + nameOf(chain.get(0)) + " in " + certificateFile + ": use the key that it was issued for");
        }
        if (own > 0) {
            throw new IOException(
                    certificateFile + " is in the wrong order: it begins with " + nameOf(chain.get(0)) + "; " + ORDER);
        }
        checkOrder(chain, certificateFile);
        return new Identity(key, chain);
    }

    /** {@return the private key} */
    public PrivateKey key() {
        return key;
    }

    /** {@return the certificate of the key, followed by intermediate ones} */
    public X509Certificate[] chain() {
        return chain.toArray(new X509Certificate[0]);
    }

    /** What follows the chain's end does no harm, such as a bundle of other authorities. */
    private static void checkOrder(final List<X509Certificate> chain, final Path file) throws IOException {
        for (int i = 0; i + 1 < chain.size(); i++) {
            final X509Certificate signed = chain.get(i);
            if (isIssuer(signed, signed)) {
                return;
            }
            if (!isIssuer(chain.get(i + 1), signed)) {
                if (chain.stream().skip(i + 1L).anyMatch(later -> isIssuer(later, signed))) {
                    throw new IOException(file + " is in the wrong order: " + nameOf(chain.get(i + 1))
                            + " did not sign " + nameOf(signed) + "; " + ORDER);
                }
                return;
            }
        }
    }

    private static boolean isIssuer(final X509Certificate issuer, final X509Certificate of) {
        return issuer.getSubjectX500Principal().equals(of.getIssuerX500Principal());
    }

    /** Signs with the key, and looks for the certificate that verifies it: that works for every algorithm. */
    private static int indexOf(final PrivateKey key, final List<X509Certificate> chain, final Path keyFile)
            throws IOException {
        try {
            final Signature signer = signatureFor(key);
            signer.initSign(key);
            signer.update(MESSAGE);
            final byte[] signature = signer.sign();
            for (int i = 0; i < chain.size(); i++) {
                if (verifies(signatureFor(key), chain.get(i), signature)) {
                    return i;
                }
            }
            return -1;
        } catch (final GeneralSecurityException | RuntimeException e) {
            throw new IOException(
                    "Java cannot sign with the private key in " + keyFile + " (" + e.getMessage()
                            + "): use RSA, or EC with P-256, P-384 or P-521",
                    e);
        }
    }

    private static boolean verifies(
            final Signature verifier, final X509Certificate certificate, final byte[] signature) {
        try {
            verifier.initVerify(certificate.getPublicKey());
            verifier.update(MESSAGE);
            return verifier.verify(signature);
        } catch (final InvalidKeyException | SignatureException e) {
            // A key of another algorithm or length.
            return false;
        }
    }

    private static Signature signatureFor(final PrivateKey key) throws GeneralSecurityException {
        final String algorithm = key.getAlgorithm();
        final Signature signature = Signature.getInstance(
                switch (algorithm) {
                    case "RSA", "DSA" -> "SHA256with" + algorithm;
                    case "EC" -> "SHA256withECDSA";
                    default -> algorithm;
                });
        if (algorithm.equals("RSASSA-PSS") && key instanceof final RSAKey rsa) {
            signature.setParameter(rsa.getParams() == null ? PSS : rsa.getParams());
        }
        return signature;
    }

    private static String nameOf(final X509Certificate certificate) {
        return "\"" + certificate.getSubjectX500Principal().getName() + "\"";
    }
}
