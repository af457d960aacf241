package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.quorum.Consistency;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The simulation with batches. {@code testing/long-suite batch-seeds} runs many seeds. */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
final class BatchSimulationTest {

    private static final long FIRST = Long.getLong("quorate.firstSeed", 0);
    private static final long SEEDS = Long.getLong("quorate.batch.seeds", 40);
    private static final Set<FaultClass> IN_EVERY_SEED =
            Set.of(FaultClass.DROP, FaultClass.LOST_STORE, FaultClass.MEMBER_CHANGE);

    private static final List<Consistency> LEVELS = List.of(
            Consistency.QUORUM, Consistency.QUORUM, Consistency.QUORUM, Consistency.LINEARIZABLE, Consistency.EVENTUAL);

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void shouldKeepEveryGuaranteeWhenCallsAreBatches() {
        final Map<FaultClass, Long> faults = new ConcurrentSkipListMap<>();
        final Optional<String> failure = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(seed -> Simulation.runWithBatches(optionsOf(seed)))
                .peek(report -> report.faultCounts().forEach((fault, count) -> faults.merge(fault, count, Long::sum)))
                .filter(report -> !report.passed())
                .map(SimulationReport::describe)
                .findAny();
        System.out.println(SEEDS + " seeds from -Dquorate.firstSeed=" + FIRST + ", with " + faults);

        assertEquals(Optional.empty(), failure);
        assertTrue(SEEDS == 1 || faults.keySet().containsAll(IN_EVERY_SEED), faults::toString);
    }

    /** Lost messages leave stale replicas. Every seed lends loops. */
    static SimulationOptions optionsOf(final long seed) {
        final SimulationOptions.Builder builder =
                SimulationOptions.builder(seed).consistency(LEVELS.get(Math.floorMod(seed, LEVELS.size())));
        final SimulationOptions drawn = builder.build();
        final Set<FaultClass> faults = new HashSet<>(drawn.faults());
        faults.addAll(IN_EVERY_SEED);
        return builder.faults(faults)
                .load(drawn.clientCount(), drawn.lanesPerClient(), 3 * drawn.keyCount(), drawn.operationsPerLane())
                .build()
                .withEventLoops(Math.max(1, drawn.eventLoops()));
    }
}
