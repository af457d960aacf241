package io.quorate.testkit.simulation;

import io.quorate.quorum.Consistency;
import io.quorate.testkit.internal.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the simulation of plain or of atomic keys with purges, and with a {@link CatchUpCheck} beside its own checks. Stateless. */
final class CatchUpSimulation {

    /** The result of one seed. */
    record Report(List<String> violations, Map<FaultClass, Long> faultCounts, CatchUpCheck.Counts counts) {

        static Report of(final List<?> own, final Map<FaultClass, Long> faultCounts, final CatchUpCheck check) {
            final List<String> all = new ArrayList<>(check.violations());
            own.forEach(violation -> all.add(violation.toString()));
            return new Report(all, faultCounts, check.counts());
        }
    }

    private CatchUpSimulation() {}

    /** Even seeds have plain keys. */
    static Report run(final long seed) {
        if (seed % 2 != 0) {
            return AtomicSimulation.runWithCatchUp(seed);
        }
        // A light load, so that the time of a run goes into the nodes' work.
        final SeededRandom random = new SeededRandom(seed).split("catch-up load");
        return Simulation.runWithCatchUp(SimulationOptions.builder(seed)
                .consistency(Consistency.LINEARIZABLE)
                .load(2, 1 + random.below(2), 2 + random.below(8), 20 + random.below(40))
                .endsTombstones()
                .build());
    }
}
