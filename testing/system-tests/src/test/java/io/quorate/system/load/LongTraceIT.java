package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.load.internal.Json;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A trace that is far larger than the heap, with more keys than the check can cover. {@code testing/long-suite scale} runs it. */
@Tag("idle")
@Timeout(3_600)
class LongTraceIT {
    /** At least five million, or the check needs no sample. */
    private static final long LINES = Long.getLong("quorate.trace.lines", 100_000_000);

    private static final int RATE = Integer.getInteger("quorate.trace.rate", 400_000);
    private static final long SEED = 1;
    private static final String JVM = "-Xmx256m -XX:MaxDirectMemorySize=512m -XX:TieredStopAtLevel=4";

    @TempDir
    private Path temp;

    private final BitSet keys = new BitSet();
    private long gets;

    @Test
    void shouldReplayEveryLineAndCheckAStatedSampleWhenTheHeapIsSmall() throws Exception {
        final Cli.Result result;
        try (Program program = Program.start(
                temp,
                Map.of("_JAVA_OPTIONS", JVM),
                "run",
                "--trace=" + trace(),
                "--target=numbered://here",
                "--plugin-path=" + NumberedStore.install(temp.resolve("plugin")),
                "--rate=" + RATE,
                // Lines that are overdue at the end are still sent for so long.
                "--timeout=5m",
                "--progress=plain",
                "--out=" + temp.resolve("run"))) {
            result = program.end(3_000);
        }
        System.out.println("seed " + SEED + ", " + keys.cardinality() + " keys\n" + result);

        assertTrue(result.out().contains("the check covers a sample of 1 in "), result::toString);
        final Map<String, Object> json = Json.object(Files.readString(temp.resolve("run/run.json")));
        assertEquals(LINES, Json.number(json, "load/succeeded"));
        assertEquals(keys.cardinality(), (double) Json.number(json, "trace/keys"), 0.01 * keys.cardinality());
        final long sampledGets = gets / Json.number(json, "trace/sampleOneIn");
        assertEquals((double) sampledGets, (double) Json.number(json, "check/reads"), 0.02 * (double) sampledGets);
        assertEquals("atomic", Json.at(json, "check/mode"));
        assertEquals(0, Json.number(json, "check/violations"));
    }

    private Path trace() throws IOException {
        final Path file = temp.resolve("trace.csv");
        final SplittableRandom random = new SplittableRandom(SEED);
        try (Writer out = Files.newBufferedWriter(file)) {
            for (long line = 0; line < LINES; line++) {
                final int key = random.nextInt(NumberedStore.KEYS);
                final boolean isGet = random.nextInt(10) < 7;
                keys.set(key);
                gets += isGet ? 1 : 0;
                out.write(line / RATE + (isGet ? ",get,k" : ",set,k") + key + "," + NumberedStore.VALUE_BYTES + "\n");
            }
        }
        return file;
    }
}
