package io.quorate.bench.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.bench.results.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagesTest {

    private static final Path ROOT = Path.of("..");

    @TempDir
    private Path folder;

    @Test
    void shouldEqualTheDocsWhenGeneratedFromTheStoredResults() throws IOException {
        for (final Map.Entry<String, String> file :
                Pages.generate(ROOT, ROOT.resolve(Pages.RESULTS)).entrySet()) {
            assertEquals(
                    file.getValue(),
                    Files.readString(ROOT.resolve(file.getKey())),
                    file.getKey() + " differs from the stored results: run benchmarks/figures --stored");
        }
    }

    @Test
    void shouldTakeRatiosWithinEachTurnWhenTheMachineDrifts() throws IOException {
        store(
                Part.REDIS,
                "throughput",
                List.of(
                        row("get", "quorate-redis", 0, 100, 4_000, 31_234),
                        row("get", "lettuce-fan-out", 0, 50, 8_000, 10_000)));
        assertHas("docs/redis.md", "| get | 16 | 4,000 | 2.00 × (0.50 to 3.12) |");
    }

    @Test
    void shouldShowTheRatioAsItIsWhenThePeerIsAhead() throws IOException {
        store(
                Part.HEADLINE,
                "peers",
                List.of(row("ycsb-b", "quorate-direct", 0, 12_345), row("ycsb-b", "hazelcast", 0, 24_690)));
        assertHas("README.md", "| 95% gets (`ycsb-b`) | 12,300 / 24,700 (**0.50 ×**) |");
        assertHas("docs/plots/peers-ycsb-b.svg", "hazelcast");
    }

    @Test
    void shouldShowNoFigureWhenOperationsFailed() throws IOException {
        store(
                Part.HEADLINE,
                "peers",
                List.of(row("ycsb-b", "quorate-direct", 1, 900), row("ycsb-b", "hazelcast", 0, 200)));
        assertHas("README.md", "| failed / 200 (**failed**) |");
    }

    @Test
    void shouldNotCountALoneFastSecondWhenProcessesAreNew() throws IOException {
        final double[] rates = {10, 90, 20, 30, 85, 100, 100, 100, 100};
        final List<Map<String, Double>> timeline = IntStream.range(0, rates.length)
                .mapToObj(i -> Map.of("seconds", i + 1.0, "opsPerSecond", rates[i]))
                .toList();
        final Map<String, Object> start = Map.of(
                "side", "quorate-direct", "turn", 1, "secondsBeforeLoad", 3.5, "failed", 0, "timeline", timeline);
        final Map<String, Object> defaults = Map.of(
                "seconds", 20, "askedPerSecond", 1_000, "p50Us", 300, "p99Us", 1_250, "failed", 0, "verdict", "VALID");
        results()
                .section("starts", List.of(start), true)
                .section("defaults", List.of(defaults), true)
                .write(Part.START.file(folder));
        assertHas("docs/performance.md", "| direct | 1 | 3.50 | 5 | 100 |");
        assertHas("README.md", "p50 was 0.30 ms and p99 1.25 ms");
    }

    @Test
    void shouldNameTheMarkerWhenAPageLacksIt() throws IOException {
        Files.writeString(folder.resolve("README.md"), "# Quorate\n");
        final IOException fault = assertThrows(IOException.class, () -> Pages.generate(folder, folder));
        assertTrue(fault.getMessage().startsWith("README.md needs the lines <!-- figures: headline -->"));
    }

    private static Map<String, Object> row(
            final String op, final String side, final int failed, final double... rates) {
        final List<Object> samples = new ArrayList<>();
        Arrays.stream(rates).forEach(rate -> samples.add(Map.of("opsPerSecond", rate, "failed", failed)));
        return Map.of("op", op, "side", side, "inFlight", 16, "samples", samples);
    }

    private static Results results() {
        return new Results().about("rounds", 3).about("seconds", 1).about("commit", "0123abcd");
    }

    private void store(final Part part, final String section, final List<Map<String, Object>> rows) throws IOException {
        results().section(section, rows, true).write(part.file(folder));
    }

    private void assertHas(final String file, final String text) throws IOException {
        final String page = Pages.generate(ROOT, folder).get(file);
        assertTrue(page.contains(text), page);
    }
}
