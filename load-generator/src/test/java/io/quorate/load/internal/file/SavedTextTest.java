package io.quorate.load.internal.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldGiveUtf8WithoutTheMarkWhenAFileHasOne(final Charset charset) throws IOException {
        // An odd length, so that pairs of surrogates meet the ends of buffers.
        final String text = "ë\ud83d\ude00".repeat(20_000);

        assertArrayEquals(text.getBytes(UTF_8), asUtf8(("\ufeff" + text).getBytes(charset)));
        assertEquals(0, asUtf8("\ufeff".getBytes(charset)).length);
    }

    @Test
    void shouldKeepEveryByteWhenAFileHasNoMark() throws IOException {
        for (final byte[] bytes : new byte[][] {{}, {-1}, {-17, -69}, {-1, 0, -2, 'a', -128}}) {
            assertArrayEquals(bytes, asUtf8(bytes));
        }
    }

    @Test
    void shouldNameTheCauseWhenUtf16IsCutOff() {
        final byte[] cut = Arrays.copyOf("\ufeffkey".getBytes(UTF_16LE), 7);

        final IOException error = assertThrows(IOException.class, () -> asUtf8(cut));
        assertTrue(String.valueOf(error.getMessage()).contains("begins as UTF-16"), error.getMessage());
    }

    @Test
    void shouldTellTheLineWhenItIsNoUtf8() throws IOException {
        try (BufferedReader lines =
                new BufferedReader(SavedText.reader(new ByteArrayInputStream("Zoe\nZoë\n".getBytes(ISO_8859_1))))) {
            assertTrue(SavedText.isText(lines.readLine()));
            assertFalse(SavedText.isText(lines.readLine()));
        }
    }

    private static byte[] asUtf8(final byte[] saved) throws IOException {
        try (InputStream in = SavedText.asUtf8(new ByteArrayInputStream(saved))) {
            return in.readAllBytes();
        }
    }
}
