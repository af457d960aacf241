package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

/** The simulations that {@link SourceBug#seed} can name. Each runs one seed, and asserts that nothing is wrong. */
final class SeedChecks {

    private SeedChecks() {}

    static void atomic(final long seed) {
        assertEquals(
                List.of(),
                AtomicSimulation.run(AtomicSimulation.optionsOf(seed)).violations());
    }

    /** For rare bugs, whose seeds are costly to find again. */
    static void atomicWithoutLoopsAndQueues(final long seed) {
        assertEquals(
                List.of(),
                AtomicSimulation.runWithoutQueues(
                                AtomicSimulation.optionsOf(seed).withEventLoops(0))
                        .violations());
    }

    static void purgesWithoutQueues(final long seed) {
        assertEquals(
                List.of(),
                AtomicSimulation.runWithHorizonWithoutQueues(seed).report().violations());
    }

    static void catchUp(final long seed) {
        assertEquals(List.of(), CatchUpSimulation.run(seed).violations());
    }

    static void sets(final long seed) {
        assertEquals(List.of(), AtomicSimulation.runWithSets(seed).violations());
    }

    static void nearCaches(final long seed) {
        assertEquals(List.of(), new NearSimulation(seed).run().violations);
    }

    /** The simulation throws if a key is decided twice, or late. */
    static void scans(final long seed) {
        assertEquals(List.of(), new ScanSimulation(seed).run().violations);
    }

    static void batches(final long seed) {
        try {
            assertEquals(
                    List.of(),
                    Simulation.runWithBatches(BatchSimulationTest.optionsOf(seed))
                            .violations());
        } catch (final IllegalStateException e) {
            throw new AssertionError(String.valueOf(e.getCause()), e);
        }
    }

    static void transactions(final long seed) {
        assertEquals(List.of(), new TransactionSimulation(seed, false).run().violations);
    }

    static void writes(final long seed) {
        assertEquals(List.of(), WriteOrderSimulationTest.run(seed).violations());
    }

    static void batchesAsSingles(final long seed) {
        new BatchAsSinglesTest().compare(seed);
    }
}
