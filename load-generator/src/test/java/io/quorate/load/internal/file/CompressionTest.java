package io.quorate.load.internal.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionTest {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReadAllOrFailWhenRandomPartsAreJoined(final boolean isZstd) throws IOException {
        System.out.println("quorate.seed=" + SEED);
        final Random random = new Random(SEED);
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        final ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (int i = 0; i < 16; i++) {
            // Parts that are empty, or end just where a buffer does, are among them.
            final byte[] part = new byte[random.nextInt(5) * (1 << 16) + (i % 2) * random.nextInt(100)];
            if (random.nextBoolean()) {
                random.nextBytes(part);
            }
            final byte[] packed = isZstd ? Zstd.compress(part) : gzip(part);
            content.write(part);
            file.write(packed);

            assertArrayEquals(content.toByteArray(), read(file.toByteArray()));
            final byte[] cut = Arrays.copyOf(file.toByteArray(), file.size() - 1 - random.nextInt(packed.length - 4));
            assertTrue(Compression.isDamage(assertThrows(IOException.class, () -> read(cut))));
        }
    }

    private static byte[] gzip(final byte[] content) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] read(final byte[] file) throws IOException {
        try (InputStream in = Compression.unpacked(new ByteArrayInputStream(file))) {
            return in.readAllBytes();
        }
    }
}
