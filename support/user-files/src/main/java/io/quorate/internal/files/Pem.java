package io.quorate.internal.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads PEM files. Text between blocks, and blocks of other kinds, are skipped: so one file may hold certificates and a key.
 *
 * <p><b>Threads.</b> Any; waits for the disk. <b>Errors.</b> An {@link IOException} whose message names the file and the fix.
 */
public final class Pem {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE");
    private static final String BUNDLE = "PKCS7";

    private Pem() {}

    private record Block(String label, String body) {}

    /** {@return the file's certificates in its order; at least one} */
    public static X509Certificate[] certificates(final Path file) throws IOException {
        final List<Certificate> found = new ArrayList<>();
        try {
            final CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (final Block block : blocks(file)) {
                if (CERTIFICATES.contains(block.label())) {
                    found.add(factory.generateCertificate(new ByteArrayInputStream(decode(file, block))));
                } else if (block.label().equals(BUNDLE)) {
                    found.addAll(factory.generateCertificates(new ByteArrayInputStream(decode(file, block))));
                }
            }
        } catch (final CertificateException e) {
            throw new IOException(
                    "certificate " + (found.size() + 1) + " in " + file + " is damaged (" + e.getMessage()
                            + "): copy the file again",
                    e);
        }
        if (found.isEmpty()) {
            throw new IOException(file + " has no certificate in PEM: name a file with a line BEGIN CERTIFICATE");
        }
        return found.stream().map(X509Certificate.class::cast).toArray(X509Certificate[]::new);
    }

    /** {@return the file's first private key, in unencrypted PKCS #8, PKCS #1 or SEC1} */
    public static PrivateKey key(final Path file) throws IOException {
        final Block block = blocks(file).stream()
                .filter(each -> each.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        file + " has no private key in PEM: name a file with a line BEGIN PRIVATE KEY"));
        if (block.label().startsWith("ENCRYPTED") || block.body().contains("Proc-Type:")) {
            throw new IOException("the private key in " + file + " is encrypted: write it without a password by"
                    + " openssl pkey -in " + ShellWord.of(file) + " -out NEW_FILE");
        }
        try {
            return switch (block.label()) {
                case "PRIVATE KEY" -> KeyForms.fromPkcs8(decode(file, block));
                case "RSA PRIVATE KEY" -> KeyForms.fromPkcs1(decode(file, block));
                case "EC PRIVATE KEY" -> KeyForms.fromSec1(decode(file, block));
                default ->
                    throw new IOException(
                            file + " has a key of the form " + block.label() + ": use PKCS #8, PKCS #1 or SEC1");
            };
        } catch (final GeneralSecurityException e) {
            throw new IOException(
                    "the private key in " + file + " is damaged, or of a kind that Java does not know: use RSA, or EC"
                            + " with a named curve such as P-256",
                    e);
        }
    }

    private static List<Block> blocks(final Path file) throws IOException {
        // The comments in bundles of authorities come in any encoding.
        final String text = UserFile.decode(UserFile.TLS.bytes(file), CodingErrorAction.REPLACE);
        final List<Block> blocks = new ArrayList<>();
        final Matcher begin = BEGIN.matcher(text);
        int from = 0;
        while (begin.find(from)) {
            final String last = "-----END " + begin.group(1) + "-----";
            final int end = text.indexOf(last, begin.end());
            if (end < 0) {
                throw new IOException(file + " is cut off inside a " + begin.group(1) + ": copy the file again");
            }
            blocks.add(new Block(begin.group(1), text.substring(begin.end(), end)));
            from = end + last.length();
        }
        return blocks;
    }

    private static byte[] decode(final Path file, final Block block) throws IOException {
        try {
            return Base64.getDecoder().decode(SPACE.matcher(block.body()).replaceAll(""));
        } catch (final IllegalArgumentException e) {
            throw new IOException("a " + block.label() + " in " + file + " is not Base64: copy the file again", e);
        }
    }
}
