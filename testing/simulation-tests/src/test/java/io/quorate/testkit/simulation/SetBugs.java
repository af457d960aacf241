package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;
import static io.quorate.testkit.simulation.SourceBug.seed;

import java.util.List;

/** A bug for each rule of sets. */
final class SetBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "STATE_IMPLIES_NO_PROMISE",
                    seed("sets", 2),
                    in("AtomicExchange", "answer.setHeld(ReplicaReply.STORED, stateTimestamp, stateBallot);", "")),
            bug(
                    "IMMEDIATE_SET_PASSES_A_HIGHER_STATE",
                    script(SetScriptsTest.class, "shouldWinWhenAFinishedWriteCameFromAClockThatIsAhead"),
                    in("AtomicExchange", "!isOrderedSet(written)", "!isShortSet")),
            bug(
                    "SET_PASSES_A_PROMISE",
                    seed("sets", 18),
                    in(
                            "AtomicExchange",
                            "if (kind != ReplicaRequest.READ_PAIR && !isOrderedSet(written))",
                            "if (isOrderedSet(written)) { answer.setHeld(ReplicaReply.STORED, 0, 0); } else if (kind != ReplicaRequest.READ_PAIR)")),
            bug(
                    "LINEAGE_CLAIMS_TO_KNOW_THE_PAST",
                    seed("sets", 2),
                    in("Envelope", "FLOOR_AT, entry.version().timestamp()", "FLOOR_AT, 0L")),
            bug(
                    "OLDER_MEMBER_IGNORED",
                    script(SetScriptsTest.class, "shouldPrepareWhenOneMemberIsOlder"),
                    in("PhaseStart", "|| !current.allHave(NodeFeature.SHORT_SETS)", "")),
            bug(
                    "REFUSAL_FAILS_THE_SET",
                    script(SetScriptsTest.class, "shouldPrepareWhenNodesRefuseWhatTheyHadOffered"),
                    in("Proposer", "out.nowNs() - set.deadlineNs() < 0", "false")),
            bug(
                    "REFUSED_SET_AWAITS_A_SILENT_REPLICA",
                    script(SetScriptsTest.class, "shouldPrepareSoonWhenOneReplicaRefusesAndOneIsSilent"),
                    in("PhaseMachine", "pairs.hasFallback &&", "false &&")),
            bug(
                    "INITIAL_TTL_IS_BLIND",
                    script(SetScriptsTest.class, "shouldKeepTheExpiryWhenTheTtlIsInitial"),
                    in("Changes", "as(Change.Kind.REPEATABLE,", "as(Change.Kind.BLIND,")),
            bug(
                    "ONE_CLOCK_IS_ENOUGH",
                    script(SetScriptsTest.class, "shouldPlantNoStateWhenItSharesAWrongClockWithANode"),
                    in("PhaseStart", "near >= majority", "true"),
                    in("PeerClocks", "versionMs <= admittedMs ||", "true ||")),
            bug(
                    "TTL_BY_THE_OWN_CLOCK",
                    script(SetScriptsTest.class, "shouldStartTheTtlByTheNodesWhenItsClockIsBehind"),
                    in("ShortSet", "step, latestMs,", "step, out.wallMs(),")),
            bug(
                    "SUSPENSION_NOT_NOTICED",
                    script(SetScriptsTest.class, "shouldGiveTheWholeTtlWhenItsMachineWasSuspended"),
                    in("NodeClock", "&& Clocks.haveKeptPace(nowMs - ownMs, nowNs - heardNs)", "")),
            bug(
                    "TOKEN_BELOW_A_SET",
                    script(SetScriptsTest.class, "shouldGiveAHigherTokenWhenASetCameFromAClockThatIsAhead"),
                    in("Pairs", "&& Long.compareUnsigned(states.timestamps[replica], timestamp) < 0", ""),
                    in("AtomicExchange", "answer.setHeld(ReplicaReply.STORED, stateTimestamp, stateBallot);", "")),
            bug(
                    "UNSEEN_SET_CALLED_DEAD",
                    script(SetScriptsTest.class, "shouldNotCallASetDeadWhenALowerRoundHasMissedIt"),
                    in("Proposal", "hasSkippedPrepare && !attempts.isEmpty()", "false")),
            bug(
                    "BASE_OUTLIVES_A_SET",
                    script(SetScriptsTest.class, "shouldEndTheDoubtWhenTheSameClientWritesTheKeyAfterwards"),
                    in("Proposer", "base = null; claim = null; remember(set);", "remember(set);")),
            bug(
                    "HIDDEN_SET_NOT_REPEATED",
                    script(SetScriptsTest.class, "shouldWinWhenAFinishedWriteCameFromAClockThatIsAhead"),
                    in("Proposal", "|| change.kind().isSet()", "")),
            bug(
                    "STORED_STEP_WITHDRAWN",
                    script(SetScriptsTest.class, "shouldStayInDoubtWhenOneReplicaHasStoredTheStep"),
                    in("Pairs", "timestamp, writerId) > 0;", "timestamp, writerId) >= 0;")),
            bug(
                    "MAJORITY_PROVES_A_STEP_UNSTORED",
                    script(SetScriptsTest.class, "shouldStayInDoubtWhenOneReplicaDoesNotTell"),
                    in("Pairs", "(mayBeStored || unprovenMask == 0)", "true")),
            bug(
                    "SET_LEAVES_A_REPLICA_BEHIND",
                    script(SetScriptsTest.class, "shouldWaitForASilentReplicaOnlyWhenASetReplacesARound"),
                    in("PhaseMachine", "&& pairs.showsKeptBase()", "&& false")),
            bug(
                    "SETS_STARVE_ROUNDS",
                    script(SetScriptsTest.class, "shouldGiveOthersTheirTurnWhenAClientThatIsAheadSetsAllTheTime"),
                    in("AtomicExchange", "contested.addForRound(keyHash, floor.wallMs());", "")),
            bug(
                    "READ_COUNTS_FOR_LATER_SETS",
                    script(SetStepsTest.class, "shouldLeaveASetOutOfAnOrderedOneWhenItWasCalledAfterTheRead"),
                    in("Proposer", "cleared.sets()", "nextRound()")),
            bug(
                    "ORDERED_SET_BELOW_ITS_READ",
                    script(SetStepsTest.class, "shouldPrepareWhenItsBallotCannotPassWhatItHasRead"),
                    in("ShortSet", "&& ballot.compareTo(read.version()) > 0", "")),
            bug(
                    "SET_BELOW_ITS_FIRST_ATTEMPT",
                    script(SetStepsTest.class, "shouldNotSucceedBelowItsFirstAttemptWhenTheClockWasSetBack"),
                    in("ShortSet", "sets.get(i).hasAttemptAbove(ballot)", "false")),
            bug(
                    "ROUND_BELOW_ITS_FIRST_ATTEMPT",
                    script(SetStepsTest.class, "shouldNotSucceedBelowItsFirstAttemptWhenTheClockWasSetBack"),
                    in("Proposer", "proposal.hasAttemptAbove(version)", "false")));

    private SetBugs() {}
}
