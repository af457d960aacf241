package io.quorate.load.internal.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** {@link Lines} and {@link JsonFile}. */
class BoundedReadingTest {
    private static final long HEAP_BYTES = 16 << 20;

    @TempDir
    private Path temp;

    @Test
    void shouldSplitAsTheJdkDoesWhenLinesEndInAnyWay() throws IOException {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        for (int round = 0; round < 50; round++) {
            final StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(40_000), 0, 3).forEach(i -> text.append("a\r\n".charAt(i)));

            try (Lines lines = Lines.ofRun(write(text.toString()))) {
                assertEquals(text.toString().lines().toList(), lines.rest(), "seed " + seed);
                assertEquals(text.charAt(text.length() - 1) != 'a', lines.isEnded(), "seed " + seed);
            }
        }
    }

    @Test
    void shouldRefuseWhenALineOrAFileIsTooLong() throws IOException {
        final Path file = write("a".repeat((1 << 20) + 1));
        try (Lines lines = Lines.ofRun(file)) {
            assertRefused("line 1, is longer than 1048576 characters", lines::rest);
        }
        assertRefused("is larger than 1 MiB", () -> Lines.open(file, 10, 1).close());
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(Runtime.getRuntime().maxMemory() / 2);
        }
        assertRefused("a third of the Java heap", () -> Lines.ofRun(file).close());
    }

    @Test
    void shouldRefuseJsonWhenItWouldFillTheHeap() throws IOException {
        assertEquals("[1]", JsonFile.text(write("\ufeff[1]"), HEAP_BYTES));
        assertRefused("larger than 1 MiB", () -> JsonFile.text(write(" ".repeat(2 << 20)), HEAP_BYTES));
        assertRefused(
                "more than 32768 values", () -> JsonFile.text(write("[" + "0,".repeat(40_000) + "0]"), HEAP_BYTES));
    }

    private Path write(final String text) throws IOException {
        return Files.writeString(temp.resolve("file"), text);
    }

    private static void assertRefused(final String part, final Executable reading) {
        final String message = assertThrows(IOException.class, reading).getMessage();
        assertTrue(message.contains(part) && message.length() < 400, message);
    }
}
