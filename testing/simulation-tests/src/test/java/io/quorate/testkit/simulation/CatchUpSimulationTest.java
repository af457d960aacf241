package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Frequent comparisons amid faults, purges and changes of members. {@code quorate.catchUp.seeds} and {@code quorate.firstSeed} choose the seeds. */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
final class CatchUpSimulationTest {
    private static final long FIRST = Long.getLong("quorate.firstSeed", 0);
    private static final int SEEDS = Integer.getInteger("quorate.catchUp.seeds", 40);

    private record Run(long seed, CatchUpSimulation.Report report) {}

    @Test
    void shouldKeepThePromiseOfTheRepairAgeAndStillPurgeWhenAnyFaultsStrike() {
        final List<Run> runs = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(seed -> new Run(seed, CatchUpSimulation.run(seed)))
                .toList();

        final Map<FaultClass, Long> seedsByFault = new EnumMap<>(FaultClass.class);
        long comparisons = 0;
        long caughtUp = 0;
        for (final Run run : runs) {
            run.report()
                    .faultCounts()
                    .forEach((fault, count) -> seedsByFault.merge(fault, Math.min(1, count), Long::sum));
            comparisons += run.report().counts().comparisons();
            caughtUp += run.report().counts().caughtUp();
        }
        System.out.println(SEEDS + " seeds from " + FIRST + ": " + comparisons + " comparisons checked, " + caughtUp
                + " records caught up; seeds by fault: " + seedsByFault);
        assertEquals(
                List.of(),
                runs.stream()
                        .filter(run -> !run.report().violations().isEmpty())
                        .map(run -> "\nseed " + run.seed() + ": "
                                + run.report().violations().get(0))
                        .toList());
        assertTrue(caughtUp > 0, "no node has caught up");
        assertTrue(seedsByFault.getOrDefault(FaultClass.MEMBER_CHANGE, 0L) > 0, "no seed has changed the members");
    }
}
