package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the checks of sets: each rule is broken in a copy of the real classes, and must be missed. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class SetBugTest {

    private static final int MAX_SEEDS = 300;

    @SuppressWarnings("ImmutableEnumChecker") // its list cannot be changed
    enum Bug {
        STATE_IMPLIES_NO_PROMISE(
                2, in("AtomicExchange", "answer.setHeld(ReplicaReply.STORED, stateTimestamp, stateBallot);", "")),
        IMMEDIATE_SET_PASSES_A_HIGHER_STATE(
                "shouldWinWhenAFinishedWriteCameFromAClockThatIsAhead",
                in("AtomicExchange", "!isOrderedSet(written)", "!isShortSet")),
        SET_PASSES_A_PROMISE(
                18,
                in(
                        "AtomicExchange",
                        "if (kind != ReplicaRequest.READ_PAIR && !isOrderedSet(written))",
                        "if (isOrderedSet(written)) { answer.setHeld(ReplicaReply.STORED, 0, 0); } else if (kind != ReplicaRequest.READ_PAIR)")),
        LINEAGE_CLAIMS_TO_KNOW_THE_PAST(2, in("Envelope", "FLOOR_AT, entry.version().timestamp()", "FLOOR_AT, 0L")),
        OLDER_MEMBER_IGNORED(
                "shouldPrepareWhenOneMemberIsOlder",
                in("PhaseStart", "|| !current.allHave(NodeFeature.SHORT_SETS)", "")),
        REFUSAL_FAILS_THE_SET(
                "shouldPrepareWhenNodesRefuseWhatTheyHadOffered",
                in("Proposer", "out.nowNs() - set.deadlineNs() < 0", "false")),
        REFUSED_SET_AWAITS_A_SILENT_REPLICA(
                "shouldPrepareSoonWhenOneReplicaRefusesAndOneIsSilent",
                in("PhaseMachine", "pairs.hasFallback &&", "false &&")),
        INITIAL_TTL_IS_BLIND(
                "shouldKeepTheExpiryWhenTheTtlIsInitial",
                in("Changes", "as(Change.Kind.REPEATABLE,", "as(Change.Kind.BLIND,")),
        ONE_CLOCK_IS_ENOUGH(
                "shouldPlantNoStateWhenItSharesAWrongClockWithANode",
                in("PhaseStart", "near > ring.replicaCount() / 2", "true"),
                in("PeerClocks", "versionMs <= admittedMs ||", "true ||")),
        TTL_BY_THE_OWN_CLOCK(
                "shouldStartTheTtlByTheNodesWhenItsClockIsBehind",
                in("ShortSet", "step, latestMs,", "step, out.wallMs(),")),
        SUSPENSION_NOT_NOTICED(
                "shouldGiveTheWholeTtlWhenItsMachineWasSuspended",
                in("NodeClock", "&& Clocks.haveKeptPace(nowMs - ownMs, nowNs - heardNs)", "")),
        TOKEN_BELOW_A_SET(
                "shouldGiveAHigherTokenWhenASetCameFromAClockThatIsAhead",
                in("Pairs", "&& Long.compareUnsigned(states.timestamps[replica], timestamp) < 0", ""),
                in("AtomicExchange", "answer.setHeld(ReplicaReply.STORED, stateTimestamp, stateBallot);", "")),
        UNSEEN_SET_CALLED_DEAD(
                "shouldNotCallASetDeadWhenALowerRoundHasMissedIt",
                in("Proposal", "hasSkippedPrepare && !attempts.isEmpty()", "false")),
        BASE_OUTLIVES_A_SET(
                "shouldEndTheDoubtWhenTheSameClientWritesTheKeyAfterwards",
                in("Proposer", "base = null; claim = null; remember(set);", "remember(set);")),
        HIDDEN_SET_NOT_REPEATED(
                "shouldWinWhenAFinishedWriteCameFromAClockThatIsAhead", in("Proposal", "|| change.kind().isSet()", "")),
        STORED_STEP_WITHDRAWN(
                "shouldStayInDoubtWhenOneReplicaHasStoredTheStep",
                in("Pairs", "timestamp, writerId) > 0;", "timestamp, writerId) >= 0;")),
        MAJORITY_PROVES_A_STEP_UNSTORED(
                "shouldStayInDoubtWhenOneReplicaDoesNotTell",
                in("Pairs", "(mayBeStored || unprovenMask == 0)", "true")),
        SET_LEAVES_A_REPLICA_BEHIND(
                "shouldWaitForASilentReplicaOnlyWhenASetReplacesARound",
                in("PhaseMachine", "&& pairs.showsKeptBase()", "&& false")),
        SETS_STARVE_ROUNDS(
                "shouldGiveOthersTheirTurnWhenAClientThatIsAheadSetsAllTheTime",
                in("AtomicExchange", "contested.addForRound(keyHash, floor.wallMs());", "")),
        READ_COUNTS_FOR_LATER_SETS(
                "shouldLeaveASetOutOfAnOrderedOneWhenItWasCalledAfterTheRead",
                in("Proposer", "cleared.sets()", "nextRound()")),
        ORDERED_SET_BELOW_ITS_READ(
                "shouldPrepareWhenItsBallotCannotPassWhatItHasRead",
                in("ShortSet", "&& ballot.compareTo(read.version()) > 0", "")),
        SET_BELOW_ITS_FIRST_ATTEMPT(
                "shouldNotSucceedBelowItsFirstAttemptWhenTheClockWasSetBack",
                in("ShortSet", "sets.get(i).hasAttemptAbove(ballot)", "false")),
        ROUND_BELOW_ITS_FIRST_ATTEMPT(
                "shouldNotSucceedBelowItsFirstAttemptWhenTheClockWasSetBack",
                in("Proposer", "proposal.hasAttemptAbove(version)", "false"));

        private final String check;
        private final OptionalLong firstSeed;
        final List<Edit> edits;

        /** The simulation begins at a seed that finds the bug. */
        Bug(final long firstSeed, final Edit... edits) {
            this("simulate", OptionalLong.of(firstSeed), edits);
        }

        Bug(final String script, final Edit... edits) {
            this(script, OptionalLong.empty(), edits);
        }

        Bug(final String check, final OptionalLong firstSeed, final Edit... edits) {
            this.firstSeed = firstSeed;
            this.check = check;
            this.edits = List.of(edits);
        }
    }

    @ParameterizedTest
    @EnumSource(Bug.class)
    void shouldCatchItWhenABugIsPlanted(final Bug bug, @TempDir final Path classes) throws Exception {
        final Class<?> test = Stream.of(SetScriptsTest.class, SetStepsTest.class, SetBugTest.class)
                .filter(type -> Stream.of(type.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(bug.check)))
                .findFirst()
                .orElseThrow();
        try (URLClassLoader planted = PlantedSource.load(bug.edits, classes)) {
            final String found = bug.firstSeed.isEmpty()
                    ? PlantedSource.failureOf(planted, test, bug.check)
                    : PinnedSeed.find(
                            bug,
                            bug.firstSeed.getAsLong(),
                            MAX_SEEDS,
                            seed -> PlantedSource.failureOf(planted, test, bug.check, seed));

            assertNotNull(found, "nothing has caught " + bug);
            System.out.println(bug + ": " + found.lines().findFirst().orElseThrow());
        }
    }

    /** Runs on the planted classes. */
    void simulate(final Long seed) {
        assertEquals(List.of(), AtomicSimulation.runWithSets(seed).violations());
    }
}
