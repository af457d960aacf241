package io.quorate.comparison.internal.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.WarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
                    file.getKey() + " differs from the stored results: run comparisons/figures --stored");
        }
    }

    @Test
    void shouldBeSteadyAndOfCommittedCodeWhenResultsArePublished() throws IOException {
        for (final Part part : Pages.parts()) {
            final Row results = Row.read(part.file(ROOT.resolve(Pages.RESULTS)));
            Evidence.check(part, results);
            assertTrue(
                    results.row("about").text("commit").matches("[0-9a-f]{8,}"),
                    part + ": " + Evidence.origin(results));
        }
    }

    @Test
    void shouldTakeRatiosWithinEachRoundWhenTheMachineDrifts() throws IOException {
        assertRow("| get | 16 | 4,000 (100 to 31,200) | 2.00 × (1.25 to 3.12) |", 50, 3_200, 10_000);
    }

    @Test
    void shouldShowTheRatioAsItIsWhenThePeerIsAhead() throws IOException {
        assertRow("| get | 16 | 4,000 (100 to 31,200) | 0.50 × (0.25 to 0.50) |", 200, 16_000, 62_468);
        assertRow("| get | 16 | 4,000 (100 to 31,200) | 0.50 × (0.50 to 0.99) |", 200, 4_021.7, 62_468);
    }

    @Test
    void shouldShowTheRatioWhenTheRangeIncludesOne() throws IOException {
        assertRow("| get | 16 | 4,000 (100 to 31,200) | 2.00 × (0.50 to 3.12) |", 50, 8_000, 10_000);
        assertRow("| get | 16 | 4,000 (100 to 31,200) | 2.00 × (1.00 to 3.12) |", 50, 3_990, 10_000);
    }

    @Test
    void shouldCompareWithTheFasterRedisClientWhenAJobIsShown() throws IOException {
        final List<Map<String, Object>> rows = new ArrayList<>();
        Map.of("Quorate", 100.0, "Jedis", 50.0, "Lettuce", 200.0, "Jedis with WAIT 1", 400.0)
                .forEach((side, rate) -> {
                    final Map<String, Object> row = new TreeMap<>(row(side, true, 0, rate, rate, rate));
                    row.put("op", "LOCK");
                    rows.add(row);
                });
        results(3, List.of()).section("jobs", rows, true).write(Part.HEADLINE.file(folder));

        final Map<String, String> pages = Pages.generate(ROOT, folder);

        assertTrue(
                pages.get("docs/performance.md")
                        .contains(
                                "| lock and unlock | 16 | 100 (100 to 100) | 0.50 × (0.50 to 0.50) | undecided, 0:3 | Lettuce |"));
        assertTrue(pages.get("docs/performance.md").contains("| lock and unlock | 16 | 0.25 × (0.25 to 0.25) |"));
        assertTrue(pages.get("docs/plots/headline.svg").contains(">0.50<"));
    }

    @Test
    void shouldRefuseATableWhenItsEvidenceIsWeak() {
        assertRefused("was not steady", 3, row("a", false, 0, 1, 1, 1, 1, 1));
        assertRefused("had failures", 3, row("a", true, 1, 1, 1, 1, 1, 1));
        assertRefused("has 4 rounds of 3.0 s", 3, row("a", true, 0, 1, 1, 1, 1));
        assertRefused("has 5 rounds of 2.0 s", 2, row("a", true, 0, 1, 1, 1, 1, 1));
    }

    @Test
    void shouldNameTheMarkerWhenAPageLacksIt() throws IOException {
        Files.writeString(folder.resolve("README.md"), "# Quorate\n");
        final IOException fault = assertThrows(IOException.class, () -> Pages.generate(folder, folder));
        assertTrue(fault.getMessage().startsWith("README.md needs the lines <!-- figures: pauses -->"));
    }

    private static Map<String, Object> row(
            final String side, final boolean steady, final int failed, final double... rates) {
        final List<Object> samples = new ArrayList<>();
        Arrays.stream(rates).forEach(rate -> samples.add(Map.of("opsPerSecond", rate, "failed", failed)));
        return Map.of("op", "get", "side", side, "inFlight", 16, "warmUp", new WarmUp(9, steady), "samples", samples);
    }

    private static Results results(final int seconds, final List<Map<String, Object>> rows) {
        return new Results()
                .about("seconds", seconds)
                .about("commit", "0123abcd")
                .section("throughput", rows, true);
    }

    private void assertRow(final String text, final double... peerRates) throws IOException {
        results(
                        3,
                        List.of(
                                row("quorate-redis", true, 0, 100, 4_000, 31_234),
                                row("lettuce-fan-out", true, 0, peerRates)))
                .write(Part.REDIS.file(folder));
        final String page = Pages.generate(ROOT, folder).get("comparisons/studies.md");
        assertTrue(page.contains(text), page);
    }

    private static void assertRefused(final String reason, final int seconds, final Map<String, Object> row) {
        final Row results = results(seconds, List.of(row)).toRow();
        final IOException refusal = assertThrows(IOException.class, () -> Evidence.check(Part.TLS, results));
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
    }
}
