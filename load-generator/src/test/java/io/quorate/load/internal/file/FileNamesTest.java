package io.quorate.load.internal.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FileNamesTest {

    @Test
    void shouldSayHowToStartWhenTheLocaleHasNoSuchName() {
        for (final var platform : new Charset[] {StandardCharsets.US_ASCII, StandardCharsets.ISO_8859_1}) {
            final String message =
                    String.valueOf(assertThrows(IllegalArgumentException.class, () -> FileNames.path("dür", platform))
                            .getMessage());
            assertTrue(message.contains("dür") && message.contains("LC_ALL=C.UTF-8"), message);
            assertEquals(Path.of("a b"), FileNames.path("a b", platform));
        }
    }

    @Test
    void shouldRefuseWhatNoFileIsCalled() {
        final String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> FileNames.path("a\0b"))
                .getMessage());
        assertTrue(message.startsWith("this is not a valid file name"), message);
    }
}
