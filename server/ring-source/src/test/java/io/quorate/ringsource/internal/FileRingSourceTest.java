package io.quorate.ringsource.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileRingSourceTest extends RingSourceContract {

    @TempDir
    private Path folder;

    @Override
    protected RingSource open() {
        return RingSources.open("file:" + folder.resolve("ring.json"));
    }

    @Test
    void shouldReadWhatPeopleHaveEdited() throws Exception {
        Files.writeString(folder.resolve("ring.json"), """
                {"format": 1, "epoch": 2, "changed": "2026-01-01T00:00:00Z", "replicas": 3, "linearizablePuts": true,
                 "hash": "xxh3-64", "vnodesPerWeight": 256, "members": [{"name": "a:1"}, {"name": "b:1", "weight": 3}]}
                """);
        try (RingSource source = open()) {
            assertEquals(
                    ring(
                                    2,
                                    List.of(
                                            NodeDescriptor.of("a:1"),
                                            NodeDescriptor.of("b:1").withWeight(3)),
                                    List.of())
                            .fingerprintText(),
                    source.read().fingerprintText());
        }
    }

    @Test
    void shouldReadTheSameRingWhenTheFileComesFromWindows() throws Exception {
        final String text = RingDocument.format(ring(1, List.of(NodeDescriptor.of("a:1")), List.of()));
        for (final Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(folder.resolve("ring.json"), "\ufeff\r\n" + text.replace("\n", " \r\n\r\n"), charset);
            try (RingSource source = open()) {
                assertEquals(text, RingDocument.format(source.read()));
            }
        }
    }

    @Test
    void shouldSayWhatIsWrongInTheFile() throws Exception {
        final String right = RingDocument.format(ring(1, List.of(NodeDescriptor.of("a:1")), List.of()));
        assertEquals(right, RingDocument.format(RingDocument.parse(right)));

        assertProblem("", "cannot be read");
        assertProblem("{}", "it has no field \"format\"");
        assertProblem(right.replace("\"format\": 1", "\"format\": 2"), "use a later version");
        assertProblem(right.replace("\"weight\"", "\"wieght\""), "it has a field \"wieght\"");
        assertProblem(right.replace("\"weight\": 1", "\"weight\": 0"), "weight=0 of member a:1");
        assertProblem(right.replace("\"epoch\": 1", "\"epoch\": \"x\""), "\"epoch\" is not a whole number");
        assertProblem(right.replace("\"weight\": 1", "\"weight\": 1.5"), "\"weight\" is not a whole number");
        assertProblem(right.replace("\"weight\": 1", "\"weight\": null"), "\"weight\" is null");
        assertProblem(right.replaceFirst("(\\d)T(\\d)", "$1 $2"), "\"changed\" is not a time such as");
        assertProblem("x".repeat(RingDocument.MAX_BYTES + 1), "is larger than 1 MiB, the limit for a file with a ring");
    }

    private void assertProblem(final String text, final String problem) throws IOException {
        final Path file = folder.resolve("ring.json");
        Files.writeString(file, text);
        try (RingSource source = open()) {
            final IOException error = assertThrows(IOException.class, source::read);
            assertTrue(error.getMessage().contains(problem), error.getMessage());
            assertTrue(error.getMessage().contains(file.toString()), error.getMessage());
        }
    }

    @Test
    void shouldNameTheFolderWhenItIsMissing() {
        try (FileRingSource source =
                new FileRingSource(folder.resolve("missing").resolve("ring.json"))) {
            assertEquals(
                    "there is no directory " + folder.resolve("missing") + ": create it first",
                    assertThrows(
                                    IOException.class,
                                    () -> source.publish(ring(1, List.of(NodeDescriptor.of("a:1")), List.of())))
                            .getMessage());
        }
    }

    @Test
    void shouldNameTheKindsOfSourcesWhenOneIsUnknown() {
        assertEquals(
                "no ring source is called \"zk\": the address must begin with file:",
                assertThrows(IllegalArgumentException.class, () -> RingSources.open("zk://a:1/c1"))
                        .getMessage());
    }
}
