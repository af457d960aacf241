package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.quorum.Consistency;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Violation.Rule;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real clients and nodes in a simulated world. {@code -Dquorate.seed=N} runs one seed again, with every event in the output; for many more
 * seeds see {@link ManySeedsTest}.
 */
@ExtendWith(QuietLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SimulationTest {

    private static final int SEEDS = 300;

    private static final int TWICE_EVERY = 20;

    @ParameterizedTest
    @EnumSource(
            value = Consistency.class,
            names = {"QUORUM", "LINEARIZABLE"})
    @Tag("slow")
    void shouldKeepPromisesOnEverySeed(final Consistency consistency) throws InterruptedException {
        final Long single = Long.getLong("quorate.seed");
        if (single != null) {
            final SimulationReport report = Simulation.run(SimulationOptions.builder(single)
                    .consistency(consistency)
                    .log(System.out::println)
                    .build());
            System.out.println(report.describe());
            assertTrue(report.passed(), report::describe);
            return;
        }
        final SeedRuns runs = new SeedRuns(
                seed -> SimulationOptions.builder(seed).consistency(consistency).build(), TWICE_EVERY);

        final List<String> failures = runs.run(0, SEEDS);

        System.out.println(runs.describe(consistency.name()));
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
        assertTrue(runs.operations() > 100L * SEEDS, () -> "too little happens: " + runs.describe(""));
        final Set<FaultClass> expected = EnumSet.allOf(FaultClass.class);
        expected.removeIf(fault -> fault.setsClientClocksApart() && consistency == Consistency.QUORUM);
        assertEquals(expected, runs.faults().keySet(), "each class of faults happens in some seed");
    }

    /**
     * In these seeds two members could not reach the peers that had known them from the start. Both began to join, and
     * waited for each other.
     */
    @Test
    void shouldGiveEveryMemberItsVoteWhenANewClusterIsPartitioned() {
        for (final long seed : new long[] {13, 39}) {
            final SimulationReport report = runPinned(SimulationOptions.builder(seed)
                    .consistency(Consistency.LINEARIZABLE)
                    .quorums(3, 2, 2)
                    .spareNodes(2)
                    .faults(EnumSet.of(
                            FaultClass.DROP,
                            FaultClass.DUPLICATE,
                            FaultClass.DISCONNECT,
                            FaultClass.PARTITION,
                            FaultClass.CUT_REQUESTS,
                            FaultClass.CUT_REPLIES))
                    .build());
            assertTrue(report.passed(), report::describe);
        }
    }

    /** A ring refresh does not count as leftover work, and wrong disks and strangers are gone after healing. */
    @Test
    void shouldKeepPromisesOnSeedsThatFailedOnce() {
        final long[] linearizable = {96, 799};
        for (final long seed : linearizable) {
            final SimulationReport report = runPinned(SimulationOptions.builder(seed)
                    .consistency(Consistency.LINEARIZABLE)
                    .build());
            assertTrue(report.passed(), report::describe);
        }
        final SimulationReport quorum = runPinned(SimulationOptions.ofSeed(42));
        assertTrue(quorum.passed(), quorum::describe);
    }

    /** In this seed a client kept a time that nodes refuse, and could not write after its clock had been corrected. */
    @Test
    void shouldWriteAgainWhenAClockHasBeenCorrected() {
        final SimulationReport report = runPinned(SimulationOptions.builder(6533)
                .consistency(Consistency.LINEARIZABLE)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    /** In this seed, a client had missed all rings after one with a single member, which then started without its ring. */
    @Test
    void shouldReadNothingFromAStrayNodeWhenItIsTheOnlyMemberThatAClientKnows() {
        final SimulationReport report = runPinned(SimulationOptions.builder(5171)
                .consistency(Consistency.LINEARIZABLE)
                .build());

        assertEquals(List.of(), report.violations());
    }

    /** In this seed, all members that a client knew had left, and were down. */
    @Test
    void shouldFindTheClusterAgainWhenAllKnownMembersAreGone() {
        final SimulationReport report = runPinned(SimulationOptions.builder(100_273)
                .consistency(Consistency.LINEARIZABLE)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    /** In this seed, a client closed the connection to a server that had left the ring and was about to come back. */
    @Test
    void shouldReachAMemberThatHasLeftAndComesBack() {
        final SimulationReport report = runPinned(SimulationOptions.builder(4505)
                .consistency(Consistency.LINEARIZABLE)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    /** In this seed, the only member that a client knew came back in a ring of strangers. */
    @Test
    @Tag("slow")
    void shouldKnowAMemberByItsStoreWhenAllOthersAreNew() {
        final SimulationReport report = runPinned(SimulationOptions.builder(6750)
                .consistency(Consistency.LINEARIZABLE)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    void shouldCountNoLossWhenAnUnconfirmedGetShowedWhatOnlyALeavingMemberHad() {
        final SimulationReport report = runPinned(SimulationOptions.builder(20_418)
                .consistency(Consistency.EVENTUAL)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    @Tag("slow")
    void shouldEndAChangeWhenARemovedNodeHasKeptRunning() {
        final SimulationReport report = runPinned(
                SimulationOptions.builder(4819).consistency(Consistency.QUORUM).build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    @Tag("slow")
    void shouldNotBringBackAValueWhenALateTombstoneHasComeBeforeIt() {
        final SimulationReport report = runPinned(SimulationOptions.builder(213)
                .consistency(Consistency.LINEARIZABLE)
                .endsTombstones()
                .build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    void shouldLeaveAPutInDoubtWhenItsDuplicateArrivesAfterTheNodeHasItsVote() {
        final SimulationReport report = runPinned(SimulationOptions.builder(5063)
                .consistency(Consistency.QUORUM)
                .endsTombstones()
                .build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    void shouldEndAJoinWhenASourceRestartsRightAfterItsFence() {
        final SimulationReport report = runPinned(SimulationOptions.builder(8097)
                .consistency(Consistency.LINEARIZABLE)
                .load(5, 3, 3, 50)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    void shouldGiveAStrayNodeItsOwnHistoryWhenAProposalOfTheFoundersReachesIt() {
        final SimulationReport report = runPinned(SimulationOptions.builder(8980)
                .consistency(Consistency.LINEARIZABLE)
                .load(2, 1, 4, 50)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    void shouldLoseNoWriteWhenAClientFromBeforeTheFoundingHearsOfAWrongRing() {
        final SimulationReport report = runPinned(SimulationOptions.builder(5432)
                .consistency(Consistency.LINEARIZABLE)
                .load(4, 2, 2, 50)
                .build());
        assertTrue(report.passed(), report::describe);
    }

    /** Members change under all other faults. */
    @ParameterizedTest
    @ValueSource(longs = {24, 30})
    @Tag("slow")
    void shouldKeepPromisesWhenMembersChangeUnderAllFaults(final long seed) {
        final SimulationReport report = run(SimulationOptions.builder(seed)
                .consistency(Consistency.LINEARIZABLE)
                .faults(EnumSet.allOf(FaultClass.class))
                .build());
        assertTrue(report.passed(), report::describe);
    }

    @Test
    @Tag("slow")
    void shouldNotBringBackWhatWasDeletedWhenTombstonesEnd() throws InterruptedException {
        final SeedRuns runs = new SeedRuns(
                seed -> SimulationOptions.builder(seed)
                        .consistency(Consistency.LINEARIZABLE)
                        .endsTombstones()
                        .build(),
                TWICE_EVERY);

        final List<String> failures = runs.run(0, SEEDS);

        System.out.println(runs.describe("tombstones end"));
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
    }

    @Test
    @Tag("slow")
    void shouldGiveSameEventsWhenSeedIsSame() {
        final Set<Long> hashes = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed += 60) {
            final SimulationReport once = run(SimulationOptions.ofSeed(seed));
            final SimulationReport again = run(SimulationOptions.ofSeed(seed));

            assertEquals(once.eventHash(), again.eventHash(), replay(seed));
            assertEquals(once.eventCount(), again.eventCount());
            assertEquals(once.history().operations(), again.history().operations());
            hashes.add(once.eventHash());
        }
        assertEquals(SEEDS / 60, hashes.size(), "other seeds give other events");
    }

    @Test
    void shouldNotChangeEventsWhenLogged() {
        final StringBuilder log = new StringBuilder();

        final SimulationReport logged =
                run(SimulationOptions.builder(1).log(log::append).build());

        assertEquals(run(SimulationOptions.ofSeed(1)).eventHash(), logged.eventHash());
        assertNotEquals(0, log.length());
    }

    /** The first limit of the claim: with faster messages two clients write within one tick of the clock. */
    @Test
    void shouldFindWritesOutOfOrderWhenMessagesAreFasterThanClocksTick() {
        final Set<Rule> rules = rulesBroken(
                "messages of 10 µs", options -> options.minDelayNs(10_000).faults(Set.of()));

        assertTrue(rules.contains(Rule.VERSION_ORDER), rules::toString);
        assertTrue(!rules.contains(Rule.LOST_WRITE), "versions that were acknowledged stay: " + rules);
    }

    /**
     * The second limit of the claim: a client whose clock is behind writes a lower version than the one it should
     * replace.
     */
    @Test
    void shouldFindWritesOutOfOrderWhenClocksDiffer() {
        final Set<Rule> rules =
                rulesBroken("clocks ±50 ms", options -> options.maxSkewMs(50).faults(Set.of()));

        assertTrue(rules.contains(Rule.NOT_LINEARIZABLE), rules::toString);
        assertTrue(!rules.contains(Rule.LOST_WRITE), "versions that were acknowledged stay: " + rules);
    }

    @Test
    void shouldFindStaleReadsWhenQuorumsDoNotMeet() {
        final Set<Rule> rules = rulesBroken("R=W=1 of 3", options -> options.quorums(3, 1, 1));

        assertTrue(rules.contains(Rule.NOT_LINEARIZABLE), rules::toString);
    }

    @Test
    @Tag("slow")
    void shouldLoseNothingWhenConsistencyIsEventual() {
        for (long seed = 0; seed < 20; seed++) {
            final SimulationReport report = run(SimulationOptions.builder(seed)
                    .consistency(Consistency.EVENTUAL)
                    .build());

            assertTrue(report.passed(), report::describe);
        }
    }

    /**
     * The runs cover all outcomes: operations succeed, fail and stay in doubt, and gets find values, tombstones and
     * nothing.
     */
    @Test
    @Tag("slow")
    void shouldReachEveryKindOfOutcome() {
        final Set<String> reached = new TreeSet<>();
        for (long seed = 0; seed < 20; seed++) {
            for (final Operation operation :
                    run(SimulationOptions.ofSeed(seed)).history().operations()) {
                final String found =
                        operation.value() != null ? "value" : operation.version() != null ? "tombstone" : "nothing";
                reached.add(operation.kind() + " " + operation.end() + " " + found);
            }
        }
        assertTrue(
                reached.containsAll(Set.of(
                        "GET OK value",
                        "GET OK tombstone",
                        "GET OK nothing",
                        "GET FAILED nothing",
                        "PUT OK value",
                        "PUT FAILED value",
                        "PUT INDETERMINATE value",
                        "DELETE OK tombstone",
                        "DELETE INDETERMINATE tombstone")),
                reached::toString);
    }

    /** Runs seeds until one breaks a rule; there must be one. */
    private static Set<Rule> rulesBroken(final String what, final UnaryOperator<SimulationOptions.Builder> change) {
        for (long seed = 0; seed < SEEDS; seed++) {
            final SimulationReport report =
                    run(change.apply(SimulationOptions.builder(seed)).build());
            if (!report.passed()) {
                System.out.println(what + ": found by seed " + seed);
                final Set<Rule> rules = new TreeSet<>();
                report.violations().forEach(violation -> rules.add(violation.rule()));
                return rules;
            }
        }
        return fail(what + ": not found within " + SEEDS + " seeds");
    }

    private static SimulationReport run(final SimulationOptions options) {
        try {
            return Simulation.run(options);
        } catch (final RuntimeException e) {
            throw new AssertionError(replay(options.seed()), e);
        }
    }

    private static String replay(final long seed) {
        return "run it again with -Dtest=SimulationTest#shouldKeepPromisesOnEverySeed -Dquorate.seed=" + seed + "\n";
    }

    /** These seeds reach their situations without event loops, which would change the order of events. */
    private static SimulationReport runPinned(final SimulationOptions options) {
        return run(options.withEventLoops(0));
    }
}
