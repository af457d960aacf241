package io.quorate.internal.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A certificate authority for tests and trials, whose files are in one folder. The JDK's {@code keytool} does the work.
 *
 * <p>Not for production: its key has no password, and it cannot revoke certificates.
 *
 * <p><b>Threads.</b> Thread-safe. Methods block for about a second. <b>Guarantee.</b> Only the owner of the folder's files can read private keys.
 */
public final class TrialAuthority {
    private static final String ALIAS = "ca";
    /** Needed by the file format. The file's permissions protect the key. */
    private static final String PASSWORD = "changeit";

    private static final Duration OWN_LIFE = Duration.ofDays(3_650);
    private static final long LIMIT_S = 60;
    private static final int PEM_LINE = 64;
    private static final DateTimeFormatter START = DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss");
    private static final Pattern NAME = Pattern.compile("([*][.])?[A-Za-z0-9._:/-]+");
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");
    private static final String SCHEME_END = "://";

    private final Path folder;

    /** Two PEM files. */
    public record Issued(Path certificate, Path key) {}

    private TrialAuthority(final Path folder) {
        this.folder = folder;
    }

    /** Opens the authority of a folder, or creates both. */
    public static TrialAuthority in(final Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        final TrialAuthority authority = new TrialAuthority(folder);
        if (!Files.exists(authority.store())) {
            authority.create();
        }
        return authority;
    }

    /** {@return the PEM file with the authority's certificate, for those who shall trust it} */
    public Path certificate() {
        return folder.resolve(ALIAS + ".crt");
    }

    /** Issues a certificate that is valid from now on. */
    public Issued issue(final Duration validity, final String... names) throws IOException, InterruptedException {
        // A little earlier, for machines whose clock is behind.
        return issue(Instant.now().minusSeconds(60), validity, names);
    }

    /** Issues a certificate for whole days. Its files are named after the first name, and replace existing ones. */
    public Issued issue(final Instant from, final Duration validity, final String... names)
            throws IOException, InterruptedException {
        final String file = fileName(names[0]);
        final Path work = Files.createTempDirectory(folder, "work");
        try {
            final Path keys = Files.copy(store(), work.resolve("keys.p12"));
            final List<String> alternatives = new ArrayList<>();
            for (final String name : names) {
                alternatives.add(alternative(name));
            }
            generate(keys, file, from, validity, "-signer", ALIAS, "-ext", "san=" + String.join(",", alternatives));
            final KeyStore made = load(keys);
            final Path key = pem(
                    work.resolve("key"),
                    "PRIVATE KEY",
                    made.getKey(file, PASSWORD.toCharArray()).getEncoded());
            final Path certificate = pem(
                    work.resolve("certificate"),
                    "CERTIFICATE",
                    made.getCertificate(file).getEncoded());
            return new Issued(
                    replace(certificate, folder.resolve(file + ".crt")), replace(key, folder.resolve(file + ".key")));
        } catch (final GeneralSecurityException e) {
            throw new IOException("the certificate of " + names[0] + " cannot be read", e);
        } finally {
            delete(work);
        }
    }

    private void create() throws IOException, InterruptedException {
        final Path work = Files.createTempDirectory(folder, "work");
        try {
            final Path keys = work.resolve("keys.p12");
            generate(keys, ALIAS, Instant.now().minusSeconds(60), OWN_LIFE, "-ext", "bc:c");
            final byte[] encoded = load(keys).getCertificate(ALIAS).getEncoded();
            replace(pem(work.resolve("certificate"), "CERTIFICATE", encoded), certificate());
            readableByOwner(keys);
            replace(keys, store());
        } catch (final GeneralSecurityException e) {
            throw new IOException("the certificate of the authority cannot be read", e);
        } finally {
            delete(work);
        }
    }

    private Path store() {
        return folder.resolve(ALIAS + ".p12");
    }

    private static void generate(
            final Path keys, final String alias, final Instant from, final Duration validity, final String... more)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                // It ends before the better of the two compilers pays.
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                alias,
                "-keyalg",
                "EC",
                "-dname",
                // Authorities with one name and several keys would confuse those who check a certificate.
                "CN=" + alias
                        + (alias.equals(ALIAS)
                                ? "-" + ThreadLocalRandom.current().nextInt(1 << 30)
                                : ""),
                "-startdate",
                START.format(from.atZone(ZoneId.systemDefault())),
                "-validity",
                Long.toString(Math.max(1, validity.toDays())),
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                keys.toString()));
        command.addAll(List.of(more));
        final Path log = keys.resolveSibling("keytool.log");
        final Process keytool = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!keytool.waitFor(LIMIT_S, TimeUnit.SECONDS) || keytool.exitValue() != 0) {
            keytool.destroyForcibly();
            throw new IOException("keytool failed: " + Files.readString(log).strip());
        }
    }

    private static String alternative(final String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "name=" + name + " is no host name, IP address or URI of letters, digits and . : / - _");
        }
        if (name.contains(SCHEME_END)) {
            return "uri:" + name;
        }
        return (ADDRESS.matcher(name).matches() ? "ip:" : "dns:") + name;
    }

    private static String fileName(final String name) {
        final int scheme = name.indexOf(SCHEME_END);
        return name.substring(scheme < 0 ? 0 : scheme + SCHEME_END.length())
                .replaceAll("[:/]", "-")
                .replace("*", "wildcard");
    }

    private static KeyStore load(final Path keys) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(keys)) {
            final KeyStore loaded = KeyStore.getInstance("PKCS12");
            loaded.load(in, PASSWORD.toCharArray());
            return loaded;
        }
    }

    private static Path pem(final Path file, final String kind, final byte[] encoded) throws IOException {
        final String text = Base64.getMimeEncoder(PEM_LINE, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(encoded);
        Files.writeString(file, "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
        if (kind.contains("KEY")) {
            // Until then, the folder around it is closed to others.
            readableByOwner(file);
        }
        return file;
    }

    /** Closes a file to other users, if the file system has POSIX permissions. */
    public static void readableByOwner(final Path file) throws IOException {
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }

    private static Path replace(final Path made, final Path target) throws IOException {
        return Files.move(made, target, StandardCopyOption.REPLACE_EXISTING);
    }

    private static void delete(final Path work) throws IOException {
        for (final String file : List.of("keys.p12", "keytool.log", "key", "certificate")) {
            Files.deleteIfExists(work.resolve(file));
        }
        Files.delete(work);
    }
}
