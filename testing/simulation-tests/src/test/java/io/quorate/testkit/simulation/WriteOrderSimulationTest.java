package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Clients with default options, whose clocks are up to 9 s apart. {@code testing/long-suite write-seeds} runs many seeds. */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
final class WriteOrderSimulationTest {

    private static final long FIRST = Long.getLong("quorate.firstSeed", 0);
    private static final long SEEDS = Long.getLong("quorate.write.seeds", 20);

    /** Each clock is off by up to so much, in either direction. */
    private static final long[] SKEWS_MS = {4_500, 50, 1_000};

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void shouldBeLinearizableAndKeepTheOrderOfCallsWhenClocksDiffer() {
        final Optional<String> failure = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(WriteOrderSimulationTest::run)
                .filter(report -> !report.violations().stream().allMatch(RecoveryScriptsTest::isKnownLoss))
                .map(SimulationReport::describe)
                .findAny();
        System.out.println(SEEDS + " seeds from -Dquorate.firstSeed=" + FIRST);

        assertEquals(Optional.empty(), failure);
    }

    /** With this seed, a batch still waits for its turn at its deadline. */
    @Test
    void shouldFailItsKeysOnTimeWhenABatchWaitsUntilItsDeadline() {
        assertEquals(List.of(), run(685).violations());
    }

    /** Every other seed has batches. All have calls that overlap within a client. */
    static SimulationReport run(final long seed) {
        final SimulationOptions drawn = SimulationOptions.ofSeed(seed);
        final int n = drawn.replicationFactor();
        final SimulationOptions options = SimulationOptions.builder(seed)
                .quorums(n, n / 2 + 1, n / 2 + 1)
                .load(
                        drawn.clientCount(),
                        Math.max(2, drawn.lanesPerClient()),
                        drawn.keyCount(),
                        drawn.operationsPerLane() / 2)
                .maxSkewMs(SKEWS_MS[Math.floorMod(seed, SKEWS_MS.length)])
                .build();
        return seed % 2 == 0
                ? Simulation.run(options)
                : Simulation.runWithBatches(options.withEventLoops(Math.max(1, options.eventLoops())));
    }
}
