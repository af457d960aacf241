package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.check.AtomicOperation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The simulation of atomic keys with sets. {@code testing/long-suite set-seeds} runs many seeds. */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
final class SetSimulationTest {

    private static final long FIRST = Long.getLong("quorate.firstSeed", 0);
    private static final long SEEDS = Long.getLong("quorate.set.seeds", 100);

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void shouldKeepEveryGuaranteeWhenSetsMeetOtherOperations() {
        final Map<AtomicOperation.End, Long> sets = new ConcurrentSkipListMap<>();
        final List<String> failures = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .unordered()
                .mapToObj(AtomicSimulation::runWithSets)
                .peek(report -> report.history().stream()
                        .filter(operation -> operation.kind() == AtomicOperation.Kind.SET)
                        .forEach(set -> sets.merge(set.end(), 1L, Long::sum)))
                .filter(report -> !report.violations().isEmpty())
                .map(report -> "seed " + report.options().seed() + ": "
                        + report.violations().get(0))
                .peek(System.out::println)
                .limit(10)
                .toList();
        System.out.println(SEEDS + " seeds from -Dquorate.firstSeed=" + FIRST + ", with sets " + sets);

        assertEquals(List.of(), failures);
        assertTrue(SEEDS == 1 || sets.size() == 4, sets::toString);
    }
}
