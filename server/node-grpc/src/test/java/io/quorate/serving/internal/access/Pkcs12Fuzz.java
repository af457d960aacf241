package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.tls.Pkcs12;
import io.quorate.internal.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** Fuzz target: any file is refused as PKCS #12, or has what it is read for. */
public final class Pkcs12Fuzz {
    private static final Path FILE = file();

    private Pkcs12Fuzz() {}

    private static Path file() {
        try {
            final Path file = Files.createTempFile("fuzz", ".p12");
            file.toFile().deleteOnExit();
            return file;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(final byte[] data) throws IOException {
        Files.write(FILE, data);
        use(() -> {
            final Pkcs12 content = Pkcs12.read(FILE, null);
            assertTrue(content.chain().length > 0);
            assertNotNull(content.key());
        });
        use(() -> assertTrue(Pkcs12.read(FILE, null).trusted().length > 0));
    }

    private static void use(final TlsFiles.Reading reading) {
        try {
            reading.run();
        } catch (final IOException | GeneralSecurityException e) {
            assertNotNull(e.getMessage(), "a refusal must say why");
        }
    }
}
