package io.quorate.internal.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the files that openssl writes. */
class IdentityTest {
    @TempDir
    private static Path temp;

    @BeforeAll
    static void issue() throws Exception {
        openssl("version");
        assumeTrue(Files.readString(temp.resolve("log")).matches("(?s)OpenSSL [3-9].*"), "needs openssl 3");
        for (final String name : List.of("root", "middle", "leaf", "other")) {
            openssl("ecparam -genkey -name prime256v1 -out " + name + ".key");
        }
        openssl("req -x509 -key root.key -subj /CN=root -out root.crt");
        openssl("req -x509 -key other.key -subj /CN=other -out other.crt");
        openssl("req -x509 -key middle.key -subj /CN=middle -CA root.crt -CAkey root.key -out middle.crt");
        openssl("req -x509 -key leaf.key -subj /CN=leaf -CA middle.crt -CAkey middle.key -out leaf.crt");
    }

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional -out a.key 2048, RSA PRIVATE KEY, RSA",
        "genpkey -algorithm RSA -out a.key, PRIVATE KEY, RSA",
        "genpkey -algorithm RSA-PSS -out a.key, PRIVATE KEY, RSASSA-PSS",
        "ecparam -genkey -name prime256v1 -out a.key, EC PARAMETERS, EC",
        "ecparam -genkey -name secp384r1 -noout -out a.key, EC PRIVATE KEY, EC",
        "ecparam -genkey -name secp521r1 -noout -out a.key, EC PRIVATE KEY, EC",
        "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out a.key, PRIVATE KEY, EC",
        "genpkey -algorithm ED25519 -out a.key, PRIVATE KEY, EdDSA"
    })
    void shouldReadAKeyWhenItHasAnyUsualForm(final String command, final String label, final String algorithm)
            throws Exception {
        openssl(command);
        openssl("req -x509 -key a.key -subj /CN=a -text -out a.crt");
        assertTrue(Files.readString(temp.resolve("a.key")).startsWith("-----BEGIN " + label + "-----"));

        assertEquals(algorithm, read("a.crt", "a.key").key().getAlgorithm());
        assertEquals(algorithm, read("a.crt a.key", "a.crt a.key").key().getAlgorithm());
        assertEquals(1, read("a.key a.crt", "a.key a.crt").chain().length);
        assertRefused("does not belong to the certificate of \"CN=leaf\"", "leaf.crt", "a.key");
    }

    @Test
    void shouldReadTheSamePairWhenTheFileIsSavedInAnyWay() throws IOException {
        final Path plain = join("leaf.crt middle.crt leaf.key");
        final Identity expected = Identity.read(plain, plain);
        for (final Map.Entry<String, byte[]> saved :
                Savings.of(Files.readString(plain)).entrySet()) {
            final Path file = Files.write(temp.resolve("saved"), saved.getValue());
            assertEquals(expected.key(), Identity.read(file, file).key(), saved.getKey());
            assertArrayEquals(expected.chain(), Identity.read(file, file).chain(), saved.getKey());
        }
    }

    @Test
    void shouldTakeAChainWhenItIsInOrder() throws Exception {
        assertEquals(3, read("leaf.crt middle.crt root.crt", "leaf.key").chain().length);
        assertEquals(2, read("leaf.crt leaf.crt middle.crt", "leaf.key").chain().length);
        assertEquals(3, read("leaf.crt middle.crt other.crt", "leaf.key").chain().length);
        openssl("x509 -in root.crt -trustout -addtrust serverAuth -out trusted.crt");
        openssl("crl2pkcs7 -nocrl -certfile other.crt -out bundle.p7b");
        assertArrayEquals(
                Pem.certificates(join("root.crt other.crt")), Pem.certificates(join("trusted.crt bundle.p7b")));
    }

    @Test
    void shouldSayWhatIsWrongWhenFilesDoNotFit() throws IOException {
        assertRefused("wrong order: it begins with \"CN=middle\"", "middle.crt leaf.crt", "leaf.key");
        assertRefused("wrong order: \"CN=root\" did not sign \"CN=leaf\"", "leaf.crt root.crt middle.crt", "leaf.key");
        assertRefused("has no certificate", "leaf.key", "leaf.crt");
        assertRefused("has no private key", "leaf.crt", "leaf.crt");
        Files.writeString(
                temp.resolve("cut.crt"),
                Files.readString(temp.resolve("middle.crt")).substring(0, 200));
        assertRefused("is cut off", "leaf.crt cut.crt", "leaf.key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " -traditional"})
    void shouldReadAnEncryptedKeyWhenTheAdviceIsFollowed(final String form) throws Exception {
        openssl("pkey -in leaf.key -aes128 -passout pass:word -out locked.key" + form);
        assertRefused("is encrypted: write it without a password by openssl pkey -in ", "leaf.crt", "locked.key");

        openssl("pkey -in locked.key -out open.key -passin pass:word");

        assertEquals(1, read("leaf.crt", "open.key").chain().length);
    }

    @Test
    @Tag("slow")
    void shouldNameTheFileWhenAKeyIsDamagedInAnyWay() throws IOException {
        final long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final byte[] whole = Base64.getMimeDecoder()
                .decode(Files.readString(temp.resolve("leaf.key"))
                        .split("-----(BEGIN|END) EC PRIVATE KEY-----", -1)[1]);
        final Path file = temp.resolve("damaged.key");
        int refused = 0;
        for (int i = 0; i < 500; i++) {
            final byte[] key =
                    Arrays.copyOf(whole, random.nextBoolean() ? whole.length : 1 + random.nextInt(whole.length));
            key[random.nextInt(key.length)] = (byte) random.nextInt();
            final String label = List.of("EC ", "EC ", "RSA ", "").get(random.nextInt(4)) + "PRIVATE KEY-----\n";
            Files.writeString(
                    file, "-----BEGIN " + label + Base64.getEncoder().encodeToString(key) + "\n-----END " + label);
            try {
                Identity.read(temp.resolve("leaf.crt"), file);
            } catch (final IOException e) {
                assertTrue(e.getMessage().contains(file.toString()), e::toString);
                refused++;
            }
        }
        // Only the copy of the public key may change unnoticed.
        assertTrue(refused > 350, refused + " refused");
    }

    private static void assertRefused(final String part, final String certificates, final String key) {
        final String message =
                assertThrows(IOException.class, () -> read(certificates, key)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static Identity read(final String certificates, final String key) throws IOException {
        return Identity.read(join(certificates), join(key));
    }

    private static Path join(final String names) throws IOException {
        final StringBuilder text = new StringBuilder();
        for (final String name : names.split(" ", -1)) {
            text.append(Files.readString(temp.resolve(name)));
        }
        return Files.writeString(Files.createTempFile(temp, "joined", ".pem"), text);
    }

    private static void openssl(final String arguments) throws Exception {
        final List<String> command = new ArrayList<>(List.of("openssl"));
        command.addAll(List.of(arguments.split(" ", -1)));
        final Path log = temp.resolve("log");
        final Process process;
        try {
            process = new ProcessBuilder(command)
                    .directory(temp.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (final IOException e) {
            abort("needs openssl 3");
            return;
        }
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), arguments);
            assertEquals(0, process.exitValue(), Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
    }
}
