package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.check.Violation;
import io.quorate.testkit.check.Violation.Rule;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every planted bug must show up as an incorrect history. Prints the seed that finds each one. */
@ExtendWith(QuietLogs.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
@Tag("full")
class PlantedBugTest {

    private static final int SEEDS = 200;
    private static final int LOST_WRITE_SEED = 213;

    /** Where the search for a rare bug begins. */
    private static final Map<PlantedBug, Integer> FIRST_SEEDS = Map.ofEntries(
            Map.entry(PlantedBug.NO_FENCE, 20),
            Map.entry(PlantedBug.FENCE_AFTER_PULL, 28),
            Map.entry(PlantedBug.OLD_ACKS_COUNT, 14),
            Map.entry(PlantedBug.EPOCH_NOT_FENCED, 149),
            Map.entry(PlantedBug.MOVE_NOT_AWAITED, 51),
            Map.entry(PlantedBug.DRIVERS_UNCHECKED, 411),
            Map.entry(PlantedBug.PURGE_UNCONFIRMED, 23),
            Map.entry(PlantedBug.UNCONFIRMED_GETS, 68),
            Map.entry(PlantedBug.EVENTUAL_WITH_REPAIR, 30),
            Map.entry(PlantedBug.JOIN_BY_OLD_RING, 26),
            Map.entry(PlantedBug.UNASKED_REPLICA_CONFIRMS, 36),
            Map.entry(PlantedBug.ACK_BEFORE_SYNC, 75),
            Map.entry(PlantedBug.READ_BEFORE_SYNC, 17),
            Map.entry(PlantedBug.NEW_MEMBERS_ALONE, 32),
            Map.entry(PlantedBug.MOVE_READS_A_MAJORITY, 105));

    /** Many bugs have the same setup, and equal options give equal runs. */
    private static final Set<SimulationOptions> PASSED = new HashSet<>();

    /** The rules that prove a history wrong, as opposed to replicas that merely have not converged. */
    private static final Set<Rule> OF_HISTORIES = EnumSet.of(
            Rule.NOT_LINEARIZABLE, Rule.VERSION_ORDER, Rule.LOST_WRITE, Rule.PHANTOM_READ, Rule.VERSION_MISMATCH);

    @ParameterizedTest
    @EnumSource(value = PlantedBug.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldFindBug(final PlantedBug bug) throws Exception {
        final Set<Rule> expected =
                switch (bug) {
                    // It loses no write, but it costs intact stores their votes.
                    case FENCE_WITHOUT_SOURCES -> Set.of(Rule.NOT_READABLE);
                    case RETRIES_STARVE -> Set.of(Rule.NOT_RECOVERED);
                    default -> OF_HISTORIES;
                };

        final String found = PinnedSeed.find(bug.name(), FIRST_SEEDS.getOrDefault(bug, 0), SEEDS, seed -> {
            final Set<Rule> rules = rulesBroken(seed, bug);
            return rules.stream().anyMatch(expected::contains) ? rules.toString() : null;
        });

        System.out.println(bug + ": " + found);
    }

    /** The bug causes the failure, not its setup: without the bug, the same faults, clocks and quorums pass. */
    @ParameterizedTest
    @EnumSource(
            value = PlantedBug.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NONE", "REPAIR_OVERWRITES", "QUORUM_WITH_SKEW"})
    void shouldFindNothingWithoutBug(final PlantedBug bug) {
        for (long seed = 0; seed < 5; seed++) {
            final SimulationOptions with =
                    SimulationOptions.builder(seed).plantedBug(bug).build();
            final SimulationOptions.Builder without = SimulationOptions.builder(seed)
                    .quorums(with.replicationFactor(), with.readQuorum(), with.writeQuorum())
                    .load(with.clientCount(), with.lanesPerClient(), with.keyCount(), with.operationsPerLane())
                    .consistency(with.consistency())
                    .maxSkewMs(with.maxSkewMs())
                    .faults(with.faults());
            final SimulationOptions options = (with.endsTombstones() ? without.endsTombstones() : without).build();
            if (!PASSED.contains(options)) {
                final SimulationReport report = Simulation.run(options);

                assertTrue(report.passed(), report::describe);
                PASSED.add(options);
            }
        }
    }

    @Test
    void shouldLoseWritesWhenRepairOverwrites() throws Exception {
        final Set<Rule> rules = new TreeSet<>();
        System.out.println(PinnedSeed.find(PlantedBug.REPAIR_OVERWRITES.name(), LOST_WRITE_SEED, SEEDS, seed -> {
            rules.addAll(rulesBroken(seed, PlantedBug.REPAIR_OVERWRITES));
            return rules.contains(Rule.LOST_WRITE) ? rules.toString() : null;
        }));
        assertTrue(
                rules.containsAll(EnumSet.of(Rule.LOST_WRITE, Rule.NOT_LINEARIZABLE, Rule.VERSION_ORDER)),
                () -> "overwritten values are lost and unseen again, but found were " + rules);
    }

    private static Set<Rule> rulesBroken(final long seed, final PlantedBug bug) {
        final SimulationReport report =
                Simulation.run(SimulationOptions.builder(seed).plantedBug(bug).build());
        final Set<Rule> rules = new TreeSet<>();
        for (final Violation violation : report.violations()) {
            rules.add(violation.rule());
        }
        return rules;
    }
}
