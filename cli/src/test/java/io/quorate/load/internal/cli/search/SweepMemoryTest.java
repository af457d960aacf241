package io.quorate.load.internal.cli.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.cli.Quorate;
import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("full")
class SweepMemoryTest {

    @Test
    void shouldMeasureAllRatesWhenTheHeapHoldsOnlyAFewRecorders(@TempDir final Path folder)
            throws IOException, InterruptedException {
        final Path out = folder.resolve("sweep");
        final List<String> command = Jvm.command(
                List.of(Jvm.SHORT_LIVED, "-XX:+UseSerialGC", "-Xmx200m"),
                Quorate.class,
                "sweep",
                "--target=inprocess",
                "--keys=100",
                "--rates=100..300/log12",
                "--duration=1s",
                "--settle=1s",
                "--warmup=0s",
                "--out=" + out);

        final Jvm.Result result = Jvm.run(new ProcessBuilder(command), folder, Duration.ofMinutes(4));

        assertEquals(
                12,
                Files.readAllLines(out.resolve("probes.csv")).stream()
                        .filter(row -> row.startsWith("sweep,"))
                        .count(),
                result.err());
    }
}
