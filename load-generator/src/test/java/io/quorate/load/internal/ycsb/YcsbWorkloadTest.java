package io.quorate.load.internal.ycsb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class YcsbWorkloadTest {

    @TempDir
    private Path temp;

    private YcsbWorkload read(final String text) throws IOException {
        return YcsbWorkload.read(
                Files.writeString(temp.resolve("workload"), text).toString());
    }

    @Test
    void shouldTakeDefaultsAndListTheRestWhenSavingVaries() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            final Random random = new Random(seed);
            final String keys = Integer.toString(1 + random.nextInt(1_000_000));
            final String is = List.of("=", " = ", ": ").get(random.nextInt(3));
            final String end = List.of("\n", " \r\n", "\r").get(random.nextInt(3));
            final YcsbWorkload workload =
                    read((random.nextBoolean() ? "\ufeff" : "") + "recordcount" + is + keys + end + "table" + is + "t");
            assertEquals(keys, workload.option("keys"), "seed " + seed);
            assertEquals("get=95,put=5", workload.option("mix"));
            assertEquals("1000", workload.option("value-size"));
            assertEquals(List.of("ignored: table"), workload.remarks(Set.of("keys")), "seed " + seed);
        }
    }

    @Test
    void shouldRefuseAnotherEncodingWhenItIsOutsideComments() throws IOException {
        final Path file = temp.resolve("latin");
        Files.writeString(file, "# Zoë\nrecordcount=7\n", StandardCharsets.ISO_8859_1);
        assertEquals("7", YcsbWorkload.read(file.toString()).option("keys"));

        Files.writeString(file, "# Zoë\nrecordcount=7\u00a0\n", StandardCharsets.ISO_8859_1);
        final var error = assertThrows(IllegalArgumentException.class, () -> YcsbWorkload.read(file.toString()));
        assertEquals("line 2 is not text in UTF-8: save the file in that encoding", error.getMessage());
    }

    @Test
    void shouldNameScansWhenTheFileHasThem() throws IOException {
        final YcsbWorkload workload = read("# e\nscanproportion=0.95\n");
        final String message = assertThrows(IllegalArgumentException.class, () -> workload.option("mix"))
                .getMessage();
        assertTrue(message.startsWith("line 2: scanproportion=0.95 needs range scans"), message);
    }

    @Test
    void shouldTakeOrRefuseEveryOperationWhenTheFileIsOfAFork() throws IOException {
        final String text = "workload=core\nreadproportion=0.4\nupdateproportion=0.4\ndeleteproportion=0.2\n";
        assertEquals("get=40,put=40,delete=20", read(text + "seekproportion=0").option("mix"));
        final YcsbWorkload other = read(text + "seekproportion=0.1");
        assertThrows(IllegalArgumentException.class, () -> other.option("mix"));
    }

    @Test
    @Timeout(60)
    void shouldTakeLinearTimeWhenLinesAreContinued() throws IOException {
        final String continued = "table=" + "a\\\n".repeat(300_000) + "\n";
        final String escaped = "fieldnameprefix=" + "\\".repeat(60_000) + "\n";

        assertEquals(
                "12", read(continued + escaped + "# no\\\nrecordcount=1\\\n  2").option("keys"));
    }
}
