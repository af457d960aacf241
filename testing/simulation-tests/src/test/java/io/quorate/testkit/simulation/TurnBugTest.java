package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the checks of queues and rate limiters: each rule is broken in a copy of the real classes, and a test must fail. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class TurnBugTest {

    @SuppressWarnings("ImmutableEnumChecker") // an edit never changes
    enum Bug {
        LOST_ACCEPT_IS_A_VOTE(
                "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder",
                in("TurnRequest", "&& promise.compareTo(version) <= 0", "")),
        ANY_STATE_IS_A_VOTE(
                "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder",
                in("TurnRequest", "queue.votes().contains(voteFor(state))", "true")),
        VOTE_OF_ANOTHER_KEY(
                "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder",
                in("TurnRequest", "queue.number(),", "0,")),
        VOTE_PASSES_A_FENCE(
                "shouldRepeatAVoteOnlyWhenTheRingIsTheSame",
                in("TurnRequest", "state, ringEpoch, roster", "state, 0, 0")),
        SHARED_SYNC_HIDES_A_PROMISE(
                "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder",
                in(
                        "TurnRequest",
                        "new Version(stored.previousTimestamp(), stored.previousWriterId())",
                        "Version.NONE")),
        REPEATED_STORE_SHARES_A_SYNC(
                "shouldNotVoteWhenAFullDiskPutsTheAcceptBehindTheNextPromise",
                in("AtomicExchange", "|| !hasKeptItsPlace", "")),
        SYNC_NOT_SHARED(
                "shouldNeedOneSyncWhenATurnFollowsAnother", in("KeyQueue", "sharesSyncs && ending", "false && ending")),
        VOTE_NOT_REPEATED(
                "shouldKeepTheBoundsWhenAReplicaIsDead", in("TurnRequest", "queue.votes().add(voteFor(version));", "")),
        SERVED_BY_ARRIVAL(
                "shouldServeTheLowestBallotWhenATurnEnds",
                in("KeyQueue", "while (place > 0 &&", "while (place < 0 &&")),
        OUTBID_WAITER_IS_HELD(
                "shouldAnswerAtOnceWhenAWaiterIsOutbid", in("KeyQueue", "return waiting.remove(0)::start;", "")),
        HIGHER_ACCEPT_IGNORED(
                "shouldEndATurnWhenAHigherAcceptComes",
                in("KeyQueue", "turn.ballot().compareTo(ballot) <= 0", "turn.ballot().equals(ballot)")),
        EARLIER_PLACE_KEPT(
                "shouldEndATurnWhenItsClientPreparesAnew", in("KeyQueue", "dropEarlier(request.ballot());", "")),
        NEWCOMER_OUTBIDS_ALL(
                "shouldKeepItsOrderWhenANewcomerPrepares", in("KeyQueue", "request.turnAway();", "request.start();")),
        NEVER_CLOSED(
                "shouldCloseForASecondWhenAWriterDoesNotQueue",
                in("KeyQueue", "close(); request.start();", "request.start();")),
        NO_TIME_LIMIT(
                "shouldGoOnSoonWhenWaitingClientsDie", in("KeyQueue", "prepare.turnLimitNs()", "LONGEST_HOLD_NS")),
        HELD_WHEN_THE_NODE_STOPS(
                "shouldAnswerAllWhenTheQueueIsFullOrTheNodeStops", in("StorageNode", "queues.release();", "")),
        END_OF_QUEUE_UNTOLD(
                "shouldKeepTheBoundsWhenClocksDiffer",
                in(
                        "TurnRequest",
                        "PurgeLimits.max(queue.lastTimestamp(), promise.timestamp())",
                        "promise.timestamp()")),
        NO_WITHDRAWAL(
                "shouldFailAsNotAppliedAndDelayNobodyWhenTheTurnComesTooLate",
                in("KeyQueue", "request.ballot().equals(ballot) &&", "false &&")),
        HOLD_GROWS_THE_TTL(
                "shouldNotAddTheWaitToATtlWhenAWriteHasQueued",
                in("QueueAnswers", "nowNs - askedNs);", "nowNs - askedNs) * 0 + nowNs - askedNs;")),
        HOLD_IS_SILENCE(
                "shouldNotBlameTheNodesWhenTheyHoldRequestsForLong",
                in("OperationSlot", "ReplicaRequest.mayBeHeld(request.kind())", "false")),
        HOLD_IS_LATENCY(
                "shouldNotBlameTheNodesWhenTheyHoldRequestsForLong",
                in("OperationSlot", "TurnFields.withoutHold(reply, tookNs)", "tookNs")),
        SET_WAITS_FOR_ITS_CLIENT(
                "shouldNotWaitWhenASetOrAReleaseMeetsTheQueue",
                in("Proposer", "instanceof Stage.Queued && proposal.queueing() == Queueing.NEVER", "== null")),
        EACH_DEAD_WAITER_GETS_A_TURN(
                "shouldGoOnSoonWhenWaitingClientsDie",
                in("KeyQueue", "expiredCount >= EXPIRED_BEFORE_REJOIN", "false")),
        LEAVING_ENDS_A_TURN(
                "shouldUseMostTurnsWhenTheQueueIsTooLongForItsCalls",
                in("KeyQueue", "onlyIfWaiting && request == turn", "false")),
        TURN_NEVER_GROWS("shouldGetLongerTurnsWhenItsAcceptsAreSlow", in("Turns", "if (isAcceptOfTurn)", "if (false)")),
        NEVER_ALONE(
                "shouldNeedOnePhasePerChangeWhenTheRivalsHaveLeft",
                in("Turns", "turnsUntilAlone - 1", "turnsUntilAlone")),
        TAKES_MORE_THAN_IS_LEFT(
                "shouldNeverAllowMoreThanTheLimitWhenAnyFaultsStrike",
                in("PermitRequest", "needed <= limit.permits() - before", "before < limit.permits()")),
        BLOCK_KEPT_FOR_THE_NEXT_WINDOW(
                "shouldDropItsBlockWhenAQuietWindowIsFollowedByAFlood",
                in("Allowance", "block = 0; used = 0;", "used = 0;")),
        CREDIT_USED_TWICE(
                "shouldNeverAllowMoreThanTheLimitWhenAnyFaultsStrike", in("Allowance", "block -= credit;", "")),
        BLOCK_ENDS_LATE(
                "shouldUseNoBlockWhenItsWindowHasEnded", in("Allowance", "clocks.latestMs(", "clocks.earliestMs(")),
        SUSPENSION_IGNORED(
                "shouldAskAnewWhenTheMachineWasSuspended",
                in("Allowance", "|| !Clocks.haveKeptPace(", "|| false && Clocks.haveKeptPace(")),
        REMAINDER_FORGOTTEN(
                "shouldAskAFewTimesPerWindowWhenAKeyIsFlooded", in("Allowance", "permits > left + usable", "false")),
        BLOCKS_IGNORE_DEMAND(
                "shouldRefuseNothingWhenDemandIsFourFifthsOfTheLimit",
                in("WindowLimit", "used / SHARE_OF_USE", "permits"));

        final Edit edit;
        private final String check;

        Bug(final String check, final Edit edit) {
            this.check = check;
            this.edit = edit;
        }
    }

    @ParameterizedTest
    @EnumSource(Bug.class)
    void shouldCatchItWhenABugIsPlanted(final Bug bug, @TempDir final Path classes) throws Exception {
        PlantedSource.assertCaught(
                bug.name(),
                List.of(bug.edit),
                classes,
                bug.check,
                TurnScriptsTest.class,
                TurnsTest.class,
                LimiterSimulationTest.class);
    }
}
