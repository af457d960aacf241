package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;

import java.util.List;

/** A bug for each rule of a key's queue. */
final class TurnBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "LOST_ACCEPT_IS_A_VOTE",
                    script(TurnScriptsTest.class, "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder"),
                    in("TurnRequest", "&& promise.compareTo(version) <= 0", "")),
            bug(
                    "ANY_STATE_IS_A_VOTE",
                    script(TurnScriptsTest.class, "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder"),
                    in("TurnRequest", "queue.votes().contains(voteFor(state))", "true")),
            bug(
                    "VOTE_OF_ANOTHER_KEY",
                    script(TurnScriptsTest.class, "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder"),
                    in("TurnRequest", "queue.number(),", "0,")),
            bug(
                    "VOTE_PASSES_A_FENCE",
                    script(TurnScriptsTest.class, "shouldRepeatAVoteOnlyWhenTheRingIsTheSame"),
                    in("TurnRequest", "state, ringEpoch, roster", "state, 0, 0")),
            bug(
                    "SHARED_SYNC_HIDES_A_PROMISE",
                    script(TurnScriptsTest.class, "shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder"),
                    in(
                            "TurnRequest",
                            "new Version(stored.previousTimestamp(), stored.previousWriterId())",
                            "Version.NONE")),
            bug(
                    "REPEATED_STORE_SHARES_A_SYNC",
                    script(TurnScriptsTest.class, "shouldNotVoteWhenAFullDiskPutsTheAcceptBehindTheNextPromise"),
                    in("AtomicExchange", "|| !hasKeptItsPlace", "")),
            bug(
                    "SYNC_NOT_SHARED",
                    script(TurnScriptsTest.class, "shouldNeedOneSyncWhenATurnFollowsAnother"),
                    in("KeyQueue", "sharesSyncs && ending", "false && ending")),
            bug(
                    "VOTE_NOT_REPEATED",
                    script(TurnsTest.class, "shouldKeepTheBoundsWhenAReplicaIsDead"),
                    in("TurnRequest", "queue.votes().add(voteFor(version));", "")),
            bug(
                    "SERVED_BY_ARRIVAL",
                    script(TurnScriptsTest.class, "shouldServeTheLowestBallotWhenATurnEnds"),
                    in("KeyQueue", "while (place > 0 &&", "while (place < 0 &&")),
            bug(
                    "OUTBID_WAITER_IS_HELD",
                    script(TurnScriptsTest.class, "shouldAnswerAtOnceWhenAWaiterIsOutbid"),
                    in("KeyQueue", "return waiting.remove(0)::start;", "")),
            bug(
                    "HIGHER_ACCEPT_IGNORED",
                    script(TurnScriptsTest.class, "shouldEndATurnWhenAHigherAcceptComes"),
                    in("KeyQueue", "turn.ballot().compareTo(ballot) <= 0", "turn.ballot().equals(ballot)")),
            bug(
                    "EARLIER_PLACE_KEPT",
                    script(TurnScriptsTest.class, "shouldEndATurnWhenItsClientPreparesAnew"),
                    in("KeyQueue", "dropEarlier(request.ballot());", "")),
            bug(
                    "NEWCOMER_OUTBIDS_ALL",
                    script(TurnScriptsTest.class, "shouldKeepItsOrderWhenANewcomerPrepares"),
                    in("KeyQueue", "request.turnAway();", "request.start();")),
            bug(
                    "NEVER_CLOSED",
                    script(TurnScriptsTest.class, "shouldCloseForASecondWhenAWriterDoesNotQueue"),
                    in("KeyQueue", "close(); request.start();", "request.start();")),
            bug(
                    "NO_TIME_LIMIT",
                    script(TurnsTest.class, "shouldGoOnSoonWhenWaitingClientsDie"),
                    in("KeyQueue", "prepare.turnLimitNs()", "LONGEST_HOLD_NS")),
            bug(
                    "HELD_WHEN_THE_NODE_STOPS",
                    script(TurnScriptsTest.class, "shouldAnswerAllWhenTheQueueIsFullOrTheNodeStops"),
                    in("StorageNode", "queues.release();", "")),
            bug(
                    "END_OF_QUEUE_UNTOLD",
                    script(TurnsTest.class, "shouldKeepTheBoundsWhenClocksDiffer"),
                    in(
                            "TurnRequest",
                            "PurgeLimits.max(queue.lastTimestamp(), promise.timestamp())",
                            "promise.timestamp()")),
            bug(
                    "NO_WITHDRAWAL",
                    script(TurnsTest.class, "shouldFailAsNotAppliedAndDelayNobodyWhenTheTurnComesTooLate"),
                    in("KeyQueue", "request.ballot().equals(ballot) &&", "false &&")),
            bug(
                    "HOLD_GROWS_THE_TTL",
                    script(TurnsTest.class, "shouldNotAddTheWaitToATtlWhenAWriteHasQueued"),
                    in("QueueAnswers", "nowNs - askedNs);", "nowNs - askedNs) * 0 + nowNs - askedNs;")),
            bug(
                    "HOLD_IS_SILENCE",
                    script(TurnsTest.class, "shouldNotBlameTheNodesWhenTheyHoldRequestsForLong"),
                    in("OperationSlot", "ReplicaRequest.mayBeHeld(request.kind())", "false")),
            bug(
                    "HOLD_IS_LATENCY",
                    script(TurnsTest.class, "shouldNotBlameTheNodesWhenTheyHoldRequestsForLong"),
                    in("OperationSlot", "TurnFields.withoutHold(reply, tookNs)", "tookNs")),
            bug(
                    "SET_WAITS_FOR_ITS_CLIENT",
                    script(TurnsTest.class, "shouldNotWaitWhenASetOrAReleaseMeetsTheQueue"),
                    in("Proposer", "instanceof Stage.Queued && proposal.queueing() == Queueing.NEVER", "== null")),
            bug(
                    "EACH_DEAD_WAITER_GETS_A_TURN",
                    script(TurnsTest.class, "shouldGoOnSoonWhenWaitingClientsDie"),
                    in("KeyQueue", "expiredCount >= EXPIRED_BEFORE_REJOIN", "false")),
            bug(
                    "LEAVING_ENDS_A_TURN",
                    script(TurnsTest.class, "shouldUseMostTurnsWhenTheQueueIsTooLongForItsCalls"),
                    in("KeyQueue", "onlyIfWaiting && request == turn", "false")),
            bug(
                    "TURN_NEVER_GROWS",
                    script(TurnsTest.class, "shouldGetLongerTurnsWhenItsAcceptsAreSlow"),
                    in("Turns", "if (isAcceptOfTurn)", "if (false)")),
            bug(
                    "NO_EARLIER_BALLOT",
                    script(UnequalRivalsTest.class, "shouldServeBothWhenDistantClientsFillTheQueue"),
                    in("ContentionPolicy", "skipNs == 0", "true")),
            bug(
                    "DELAY_NOT_READ",
                    script(UnequalRivalsTest.class, "shouldServeACallWhenItsClientHasNotMetTheQueueBefore"),
                    in("Turns", "needsRead = timeoutNs < AMPLE_TIMEOUT_NS;", "")),
            bug(
                    "EXPIRED_TURN_IS_HIDDEN",
                    script(TurnScriptsTest.class, "shouldShowARoundToGetsWhenItsTurnHasEndedWithoutAnAccept"),
                    in("KeyQueue", "&& !isFree()", "")),
            bug(
                    "NEXT_TURN_HIDES_AN_ABANDONED_ONE",
                    script(TurnScriptsTest.class, "shouldShowARoundToGetsWhenItsTurnHasEndedWithoutAnAccept"),
                    in("KeyQueue", "noteAbandoned(served);", "")),
            bug(
                    "OUTSIDER_IS_HIDDEN",
                    script(TurnScriptsTest.class, "shouldShowARoundToGetsWhenItsClientHasNotQueued"),
                    in("KeyQueue", "noteAbandoned(request.ballot());", "")),
            bug(
                    "NEVER_ALONE",
                    script(TurnsTest.class, "shouldNeedOnePhasePerChangeWhenTheRivalsHaveLeft"),
                    in("Turns", "turnsUntilAlone - 1", "turnsUntilAlone")));

    private TurnBugs() {}
}
