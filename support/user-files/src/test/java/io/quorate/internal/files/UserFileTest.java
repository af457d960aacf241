package io.quorate.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UserFileTest {
    @TempDir
    private Path temp;

    @ParameterizedTest
    @EnumSource
    void shouldNameTheLimitWhenAFileIsTooLarge(final UserFile kind) throws IOException {
        final Path file = temp.resolve("large");
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(kind.maxBytes());
            assertEquals(kind.maxBytes(), kind.bytes(file).length);
            // More than an array can hold.
            out.setLength(3L << 30);
        }
        final String message =
                assertThrows(IOException.class, () -> kind.text(file)).getMessage();
        assertTrue(message.matches(".*large is larger than \\d+ [KM]iB, the limit for .*"), message);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/zero")
    void shouldStopAtTheLimitWhenAFileHasNoEnd() {
        assertThrows(IOException.class, () -> UserFile.SECRET.bytes(Path.of("/dev/zero")));
    }

    @Test
    void shouldSayWhatIsWrongWhenThereIsNoText() throws IOException {
        final Path missing = temp.resolve("missing");
        final Path latin = Files.write(temp.resolve("latin"), new byte[] {'Z', 'o', (byte) 0xeb, '\n'});

        assertEquals(
                missing + " does not exist",
                assertThrows(NoSuchFileException.class, () -> UserFile.ACCESS.text(missing))
                        .getMessage());
        assertEquals(
                temp + " is a directory: name a file with a secret",
                assertThrows(IOException.class, () -> UserFile.SECRET.text(temp))
                        .getMessage());
        assertEquals(
                latin + " is not text in UTF-8: save it in that encoding",
                assertThrows(IOException.class, () -> UserFile.SECRET.text(latin))
                        .getMessage());
    }
}
