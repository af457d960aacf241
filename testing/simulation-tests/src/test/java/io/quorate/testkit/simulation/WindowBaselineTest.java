package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.simulation.LoadScenario.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Compares the send window with its recorded results in 300 scenarios, since a change that mends one usually harms another. Any change of
 * timing redraws the single results, so only their sums can fail. {@code -Dquorate.writeBaseline} records new results.
 */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("peaks")
final class WindowBaselineTest {
    private static final int SCENARIOS = 300;
    private static final Path BASELINE = Path.of("src/test/resources/window-baseline.txt");

    @Test
    void shouldServeAsManyCallsAsRecordedWhenTheScenariosRun() throws IOException {
        System.out.println("seeds 0 to " + (SCENARIOS - 1));
        final List<Outcome> now = IntStream.range(0, SCENARIOS)
                .parallel()
                .mapToObj(seed -> LoadScenario.draw(seed).run())
                .toList();
        if (Boolean.getBoolean("quorate.writeBaseline")) {
            Files.write(BASELINE, now.stream().map(WindowBaselineTest::line).toList());
        }
        final List<Outcome> recorded = Files.readAllLines(BASELINE).stream()
                .map(WindowBaselineTest::parse)
                .toList();
        assertEquals(SCENARIOS, recorded.size());

        double logRatios = 0;
        for (int seed = 0; seed < SCENARIOS; seed++) {
            logRatios += Math.log(
                    (double) now.get(seed).successes() / recorded.get(seed).successes());
            if (!now.get(seed).equals(recorded.get(seed))) {
                System.out.println(LoadScenario.draw(seed) + ": " + recorded.get(seed) + " -> " + now.get(seed));
            }
        }
        final double served = Math.exp(logRatios / SCENARIOS);
        final double inDoubt = (double) inDoubt(now) / inDoubt(recorded);
        final String report = String.format(
                Locale.ROOT, "against the baseline: successes %.3f (geometric mean), in doubt %.3f", served, inDoubt);
        System.out.println(report);
        assertTrue(served >= 0.99 && inDoubt <= 1.15, report);
    }

    private static long inDoubt(final List<Outcome> outcomes) {
        return outcomes.stream().mapToLong(Outcome::inDoubt).sum();
    }

    private static String line(final Outcome outcome) {
        return outcome.successes() + " " + outcome.inDoubt();
    }

    private static Outcome parse(final String line) {
        final String[] counts = line.split(" ", -1);
        return new Outcome(Long.parseLong(counts[0]), Long.parseLong(counts[1]));
    }
}
