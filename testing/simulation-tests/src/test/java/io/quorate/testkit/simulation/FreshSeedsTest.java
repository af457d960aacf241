package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.quorum.Consistency;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs every simulation on seeds that no other test has. CI takes the first one from the commit's hash. Whether the seeds
 * reach every fault is checked by the tests with fixed seeds, since a few random ones need not.
 */
@ExtendWith(QuietLogs.class)
@Tag("slow")
final class FreshSeedsTest {

    private static final long FIRST = Long.getLong("quorate.firstSeed", System.nanoTime() & Integer.MAX_VALUE);
    private static final int SEEDS = Integer.getInteger("quorate.freshSeeds", 10);

    @ParameterizedTest
    @EnumSource(Consistency.class)
    void shouldKeepEveryGuaranteeWhenKeysArePlain(final Consistency consistency) {
        assertNoViolation(seed -> Simulation.run(
                        SimulationOptions.builder(seed).consistency(consistency).build())
                .violations());
    }

    @Test
    void shouldKeepEveryGuaranteeWhenCallsAreBatches() {
        assertNoViolation(seed ->
                Simulation.runWithBatches(BatchSimulationTest.optionsOf(seed)).violations());
    }

    @Test
    void shouldBringNothingBackWhenTombstonesEnd() {
        assertNoViolation(seed -> Simulation.run(SimulationOptions.builder(seed)
                        .consistency(Consistency.LINEARIZABLE)
                        .endsTombstones()
                        .build())
                .violations());
    }

    @Test
    void shouldKeepEveryGuaranteeWhenKeysAreAtomic() {
        assertNoViolation(
                seed -> AtomicSimulation.run(AtomicSimulation.optionsOf(seed)).violations());
    }

    @Test
    void shouldKeepEveryGuaranteeWhenSetsMeetOtherOperations() {
        assertNoViolation(seed -> AtomicSimulation.runWithSets(seed).violations());
    }

    @Test
    void shouldBringNothingBackWhenAtomicKeysArePurged() {
        assertNoViolation(seed -> AtomicSimulation.runWithHorizon(seed).report().violations());
    }

    @Test
    void shouldMissNoOldWriteWhenReadsUseNearCaches() {
        forEachSeed(SeedChecks::nearCaches);
    }

    @Test
    void shouldShowWhatGetsCouldWhenClientsScan() {
        forEachSeed(SeedChecks::scans);
    }

    @Test
    void shouldNeverAllowMoreThanTheLimitWhenClientsShareALimiter() {
        forEachSeed(seed -> new LimiterSimulationTest().checkAmidFaults(seed));
    }

    private static void assertNoViolation(final LongFunction<List<?>> violationsOfSeed) {
        forEachSeed(seed -> assertEquals(List.of(), violationsOfSeed.apply(seed)));
    }

    private static void forEachSeed(final LongConsumer check) {
        for (int i = 0; i < SEEDS; i++) {
            final long seed = FIRST + i;
            final String replay = "-Dtest=FreshSeedsTest -Dquorate.firstSeed=" + seed;
            System.out.println(replay);
            assertDoesNotThrow(() -> check.accept(seed), "repeat it with " + replay);
        }
    }
}
