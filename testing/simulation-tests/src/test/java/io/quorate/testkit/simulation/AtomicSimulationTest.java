package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.check.AtomicOperation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Atomic keys under every fault. {@code quorate.atomic.seeds} and {@code quorate.atomic.first} choose the seeds. */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
final class AtomicSimulationTest {

    private static final long FIRST = Long.getLong("quorate.atomic.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.atomic.seeds", 120);

    @Test
    void shouldKeepEveryGuaranteeWhenAnyFaultsStrike() {
        final Map<AtomicOperation.End, Long> ends = new EnumMap<>(AtomicOperation.End.class);
        final Set<FaultClass> struck = EnumSet.noneOf(FaultClass.class);
        final List<String> failures = new ArrayList<>();
        for (long seed = FIRST; seed < FIRST + SEEDS && failures.size() < 5; seed++) {
            final AtomicSimulation.Report report = AtomicSimulation.run(AtomicSimulation.optionsOf(seed));
            report.history().forEach(operation -> ends.merge(operation.end(), 1L, Long::sum));
            struck.addAll(report.faultCounts().keySet());
            if (!report.violations().isEmpty()) {
                failures.add(report.violations().get(0) + "; " + report.options());
            }
        }
        System.out.println(SEEDS + " seeds from " + FIRST + ": " + ends);

        assertEquals("", String.join("\n", failures));
        assertEquals(EnumSet.allOf(FaultClass.class), struck);
        assertEquals(EnumSet.allOf(AtomicOperation.End.class), ends.keySet());
    }

    /** Only the seeds count in which a key is purged. */
    @Test
    void shouldBringNothingBackWhenDeadKeysArePurgedAmidFaults() {
        final Map<FaultClass, Long> seedsByFault = new EnumMap<>(FaultClass.class);
        final List<String> failures = new ArrayList<>();
        final LongSummaryStatistics purged = new LongSummaryStatistics();
        long amidFaults = 0;
        long seed = FIRST;
        for (; purged.getCount() < SEEDS && seed < FIRST + 2L * SEEDS && failures.size() < 5; seed++) {
            final AtomicSimulation.PurgeReport run = AtomicSimulation.runWithHorizon(seed);
            if (run.purged() > 0) {
                purged.accept(run.purged());
                amidFaults += run.purgedAmidFaults() > 0 ? 1 : 0;
                run.report()
                        .faultCounts()
                        .forEach((fault, count) -> seedsByFault.merge(fault, Math.min(1, count), Long::sum));
            }
            if (!run.report().violations().isEmpty()) {
                failures.add(
                        run.report().violations().get(0) + "; " + run.report().options());
            }
        }
        System.out.println("seeds " + FIRST + " to " + (seed - 1) + ": " + purged.getCount() + " with purges, "
                + amidFaults + " of them amid faults; " + purged.getSum() + " tombstones dropped; seeds by fault: "
                + seedsByFault);
        assertEquals("", String.join("\n", failures));
        assertEquals(SEEDS, purged.getCount());
        assertTrue(amidFaults >= SEEDS / 4, "seeds with purges amid faults: " + amidFaults);
    }

    @Test
    void shouldRunTheSameEventsWhenASeedIsRepeated() {
        for (long seed = 0; seed < 5; seed++) {
            final SimulationOptions options = AtomicSimulation.optionsOf(seed);

            assertEquals(AtomicSimulation.run(options), AtomicSimulation.run(options), "seed " + seed);
        }
    }
}
