package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deletes documents in a JVM whose heap has 128 MiB. */
class PreviousValuesTest {

    private static final int MIB = 1 << 20;
    private static final int KEYS_PER_MIB = 16;

    @ParameterizedTest
    @CsvSource({"G1, 0, 64, all", "Serial, 0, 64, all", "G1, 0, 400, some", "G1, 80, 64, some", "Serial, 80, 64, some"})
    void shouldKeepPreviousValuesWhenTheHeapHasRoom(
            final String collector,
            final String usedMib,
            final String deletedMib,
            final String known,
            @TempDir final Path folder)
            throws Exception {
        final Path out = folder.resolve("out");
        final Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+Use" + collector + "GC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Job.class.getName(),
                        usedMib,
                        deletedMib)
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        try {
            assertTrue(program.waitFor(1, TimeUnit.MINUTES));
        } finally {
            program.destroyForcibly();
        }

        assertTrue(Files.readString(out).endsWith("known: " + known), Files.readString(out));
    }

    static final class Job {
        /** What the application keeps beside the batch. */
        static byte[][] used;

        private Job() {}

        public static void main(final String[] arguments) {
            used = new byte[Integer.parseInt(arguments[0]) * KEYS_PER_MIB][MIB / KEYS_PER_MIB];
            final String document = "x".repeat(MIB / KEYS_PER_MIB);
            final ClientFixture fixture = new ClientFixture();
            fixture.engine.answer = begun -> FakeEngine.found(begun.wantPrevious() ? begun.key() + document : "");

            final var results =
                    fixture.client.deleteAll(IntStream.range(0, Integer.parseInt(arguments[1]) * KEYS_PER_MIB)
                            .mapToObj(Integer::toString)
                            .toList());

            results.forEach((key, result) -> {
                final Previous previous = result.orElseThrow().previous();
                assertEquals(previous.known() ? key + document : null, previous.text());
            });
            System.out.print("known: "
                    + (results.values().stream()
                                    .allMatch(result ->
                                            result.orElseThrow().previous().known())
                            ? "all"
                            : "some"));
        }
    }
}
