package io.quorate.testkit.simulation;

import io.quorate.quorum.Consistency;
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
        return seed % 2 == 0
                ? Simulation.runWithCatchUp(SimulationOptions.builder(seed)
                        .consistency(Consistency.LINEARIZABLE)
                        .endsTombstones()
                        .build())
                : AtomicSimulation.runWithCatchUp(seed);
    }
}
