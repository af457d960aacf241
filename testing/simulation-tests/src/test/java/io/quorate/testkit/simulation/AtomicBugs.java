package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;
import static io.quorate.testkit.simulation.SourceBug.seed;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.util.List;

/** Bugs of atomic keys and of their purge. */
final class AtomicBugs {

    static final List<SourceBug> ALL = List.of(
            // The round.
            bug(
                    "ACCEPT_IGNORES_PROMISE",
                    seed("atomic", 0),
                    in("Pairs", "promises.compare(replica, timestamp, writerId) <= 0 &&", "")),
            bug(
                    "TWIN_READ_BEFORE_STORE",
                    script(AtomicScriptsTest.class, "shouldLetOneSeeTheOtherWhenAPrepareComesAmidAnAccept"),
                    in(
                            "AtomicExchange",
                            "store(AtomicNames.stateOf(key));",
                            "later = () -> store(AtomicNames.stateOf(key)); read(ReplicaRequest.READ_VERSION, AtomicNames.promiseOf(key));"),
                    in(
                            "AtomicExchange",
                            "private boolean isSecondStep;",
                            "private boolean isSecondStep; Runnable later;"),
                    in(
                            "AtomicExchange",
                            "wasSecondStep == (kind == ReplicaRequest.PREPARE)",
                            "wasSecondStep == (kind != ReplicaRequest.READ_PAIR)"),
                    in(
                            "AtomicExchange",
                            "readTwin(); } } catch",
                            "if (later == null) { readTwin(); } else { later.run(); } } } catch")),
            bug(
                    "PLAIN_PUT_ON_ATOMIC_KEY",
                    seed("atomic", 0),
                    in("Admission", "operation == OperationType.GET || isPurge ? null", "true ? null"),
                    in("RequestValidator", "&& admitsName(request, reply)", "")),
            bug(
                    "BALLOT_SHOWN_AS_VERSION",
                    seed("atomic", 0),
                    in(
                            "Attempt",
                            "final Verdict[] verdicts = new",
                            "entry = entry == null ? null : new Entry(entry.value(), base.step(), entry.expiresAtMs());"
                                    + " final Verdict[] verdicts = new")),

            // Clocks.
            bug(
                    "TTL_STARTS_BY_THE_SLOWEST_CLOCK",
                    script(WrongMachineTest.class, "shouldNeverGiveALeaseTwoHoldersWhenOneMachineHasAWrongClock"),
                    in("Clocks", "readingsMs[Math.min(count, majority) - 1]", "readingsMs[0]")),
            bug(
                    "TTL_ENDS_BY_THE_FASTEST_CLOCK",
                    script(WrongMachineTest.class, "shouldNeverGiveALeaseTwoHoldersWhenOneMachineHasAWrongClock"),
                    in("Clocks", "readingsMs[Math.max(0, count - majority)]", "readingsMs[count - 1]")),
            bug(
                    "THIRD_CLOCK_NOT_AWAITED",
                    script(WrongMachineTest.class, "shouldEndATtlOnTimeWhenAThirdClockDecidesBetweenTwo"),
                    in("Pairs", "!isShortSet && clocks.disagree(", "false && clocks.disagree(")),

            // Gets.
            bug("GET_UNCONFIRMED", seed("atomic", 3), in("Reader", "if (read.isWon())", "if (true)")),
            bug(
                    "GET_IGNORES_PROMISES",
                    seed("atomic", 0),
                    in("Pairs", "&& promises.compare(replica, foundTimestamp, foundWriterId) <= 0", "")),
            bug(
                    "GET_READS_PROMISE_FIRST",
                    script(AtomicScriptsTest.class, "shouldNotShowAStateAsAcceptedWhenAHigherPromiseCameBeforeIt"),
                    in(
                            "AtomicExchange",
                            "READ_PAIR) { readState();",
                            "READ_PAIR) { read(ReplicaRequest.READ, AtomicNames.promiseOf(key));"),
                    in(
                            "AtomicExchange",
                            "wasSecondStep == (kind == ReplicaRequest.PREPARE)",
                            "wasSecondStep == (kind != ReplicaRequest.ACCEPT)"),
                    in(
                            "AtomicExchange",
                            "fullFence(); if (kind == ReplicaRequest.PREPARE)",
                            "fullFence(); if (kind != ReplicaRequest.ACCEPT)")),

            // Answers.
            bug(
                    "FAILURE_WITHOUT_ACCEPT",
                    seed("atomicWithoutLoopsAndQueues", 156),
                    answersAtOnce("!attempt.isListed() && listed == null && (known.step().writerId() & 0xFFFF) == 0")),
            bug(
                    "SUCCESS_WITHOUT_ACCEPT",
                    seed("atomicWithoutLoopsAndQueues", 605),
                    answersAtOnce("!attempt.isListed() && listed != null")),
            bug(
                    "FAILURE_FROM_CACHE",
                    seed("atomic", 0),
                    answersAtOnce("!attempt.isListed() && (known.step().writerId() & 0xFFFF) != 0")),

            // Reads between rounds.
            bug(
                    "ANSWER_FROM_UNCHOSEN_STATE",
                    seed("atomicWithoutLoopsAndQueues", 63),
                    in("Proposer", "read.isWon() ? Found", "true ? Found")),
            bug(
                    "ANSWER_FROM_EARLIER_READ",
                    seed("atomicWithoutLoopsAndQueues", 1375),
                    in("Proposer", "answerUnchanged(ended.proposals(),", "answerUnchanged(nextRound(),")),

            // The lineage.
            bug(
                    "BLIND_RETRY",
                    seed("atomic", 0),
                    in("Proposer", "if (lineage.lists(open.get(i).version()))", "if (false)")),
            bug(
                    "FLOOR_IGNORED",
                    seed("atomicWithoutLoopsAndQueues", 510),
                    in("Lineage", "return !asked.isEmpty() &&", "return false &&")),
            bug(
                    "ONLY_LAST_ATTEMPT_REMEMBERED",
                    seed("atomicWithoutLoopsAndQueues", 929),
                    in("Proposer", "open.add(attempt); for", "open.clear(); open.add(attempt); for")),
            bug(
                    "GET_ENDS_THE_DOUBT",
                    script(AtomicScriptsTest.class, "shouldEndTheChanceOfAnAttemptWhenItIsSettledAsNotApplied"),
                    in("Changes", "SETTLE = as(Change.Kind.SETTLING,", "SETTLE = as(Change.Kind.GET,")),
            bug(
                    "ABSENT_KEY_WITHOUT_FLOOR",
                    script(AtomicScriptsTest.class, "shouldNotCallAnAttemptDeadWhenItsStateHasExpiredAndIsPurged"),
                    in("Base", "return Ballots.max(found.version(), purged);", "return found.version();")),

            // Steps.
            bug(
                    "STEP_FROM_THE_CLOCK",
                    seed("atomic", 0),
                    in("Proposer", "new Base(chosen.version(),", "new Base(out.newBallot(0),")),
            bug(
                    "STEP_REUSED",
                    seed("atomic", 0),
                    in(
                            "Proposer",
                            "follow(policy.afterLoss(",
                            "base = ended instanceof Stage.Accepting a ? a.from() : base; follow(policy.afterLoss("),
                    in(
                            "Proposer",
                            "lastError = failed.error();",
                            "lastError = failed.error(); base = ended instanceof Stage.Accepting a ? a.from() : null;")),
            bug(
                    "STEP_SHARED_BY_COMBINED_CHANGES",
                    seed("atomic", 0),
                    in("Attempt", "entry, next, latestMs", "entry, Ballots.nextStep(base.step()), latestMs")),

            // Short paths.
            bug(
                    "RELEASE_FROM_THE_CLOCK",
                    seed("atomicWithoutLoopsAndQueues", 208),
                    in("OwnClaim", "afterExpiry(chosen.step())", "afterExpiry(out.newBallot(0))")),
            bug(
                    "RELEASE_AS_TOMBSTONE",
                    script(
                            AtomicScriptsTest.class,
                            "shouldKeepTheLineageAndSpareTheTombstonesStepWhenAClaimIsReleased"),
                    in(
                            "Proposer",
                            "attempt.accept(), new Stage.Releasing",
                            "Phase.accept(attempt.version(), null), new Stage.Releasing")),
            bug(
                    "RELEASE_AT_THE_TOMBSTONES_STEP",
                    script(
                            AtomicScriptsTest.class,
                            "shouldKeepTheLineageAndSpareTheTombstonesStepWhenAClaimIsReleased"),
                    in("OwnClaim", "AtomicStates.afterExpiry(chosen.step())", "chosen.step()")),
            bug(
                    "LOST_RELEASE_COUNTS",
                    seed("atomicWithoutLoopsAndQueues", 803),
                    in(
                            "Proposer",
                            "if (!answered.isWon())",
                            "if (!answered.isWon() && !(ended instanceof Stage.Releasing))")),
            bug(
                    "RELEASE_NEVER_IN_DOUBT",
                    seed("atomicWithoutLoopsAndQueues", 592),
                    in("Proposer", "release.addAttempt(attempt.version());", "")),
            bug(
                    "RELEASE_OF_ANY_VALUE",
                    script(AtomicScriptsTest.class, "shouldNotSkipTheTombstonesStepWhenAReleaseLeavesTheValue"),
                    in("OwnClaim", "&& change.editOf(state().entry()) != null", "")),
            bug(
                    "RELEASE_NOT_LOOKED_FOR",
                    script(AtomicScriptsTest.class, "shouldFindAReleaseInTheLineageWhenItHasLostButWasStored"),
                    in("Proposer", "open.add(attempt); release", "release")),
            bug(
                    "DELETE_AS_RELEASE",
                    script(AtomicScriptsTest.class, "shouldDeleteNothingWhenASweepHasEndedTheClaim"),
                    in(
                            "OwnClaim",
                            "change.kind() == Change.Kind.RELEASING",
                            "change.editOf(state().entry()) == Change.Edit.DELETE")),
            bug(
                    "READ_COUNTS_AS_PROMISE",
                    seed("atomic", 12),
                    in("Pairs", "mayWrite() && grants(replica)", "isConditional || mayWrite() && grants(replica)")),
            bug(
                    "MIXED_ANSWERS_WIN",
                    seed("atomicWithoutLoopsAndQueues", 1_155),
                    in(
                            "Pairs",
                            "isConditional && !isHighestGranted ? 0",
                            "isConditional && grantedMask != 0 ? answeredMask")),
            bug(
                    "STATE_FROM_BEFORE_THE_PROMISE",
                    script(AtomicScriptsTest.class, "shouldReportAStateWhenItArrivesBetweenAConditionAndItsPromise"),
                    in(
                            "AtomicExchange",
                            "kind = ReplicaRequest.PREPARE;",
                            "kind = ReplicaRequest.PREPARE; takeState(reply);"),
                    in(
                            "AtomicExchange",
                            "if (wasSecondStep) {",
                            "if (wasSecondStep || condition != null && kind == ReplicaRequest.PREPARE) {")),
            bug(
                    "PROMISE_OF_A_DUPLICATE_CLAIMED",
                    script(AtomicScriptsTest.class, "shouldNotClaimAPromiseWhenADuplicateHasMadeItAfterTheRead"),
                    in(
                            "AtomicExchange",
                            "condition != null && kind == ReplicaRequest.PREPARE",
                            "condition != null && reply.timestamp() == timestamp")),
            bug(
                    "LOST_PREPARE_PASSES_FOR_READ",
                    script(AtomicScriptsTest.class, "shouldAnswerAsAReadWhenAConditionalPrepareMeetsAHigherPromise"),
                    in("AtomicExchange", "else if (kind == ReplicaRequest.PREPARE && (", "else if (false && (")),
            bug(
                    "TURN_FORGETS_ITS_ATTEMPT",
                    seed("atomicWithoutLoopsAndQueues", 105),
                    in(
                            "Proposer",
                            "lostStep = LostStep.of(",
                            "if (!answered.showsOpenRound()) { open.clear(); } lostStep = LostStep.of(")),

            // Stores.
            bug(
                    "PROMISE_NOT_SYNCED",
                    script(AtomicScriptsTest.class, "shouldKeepAPromiseWhenTheMachineLosesPower"),
                    in(
                            "SimulatedStore",
                            "answer(stored, reply);",
                            "if (io.quorate.ring.internal.AtomicNames.isPromise(key)) { reply.complete(); } else { answer(stored, reply); }")),
            bug(
                    "REBUILD_SKIPS_PROMISES",
                    script(AtomicScriptsTest.class, "shouldKeepAPromiseWhenAStoreIsRebuilt"),
                    skipsPromises("sync")),
            bug(
                    "NO_FENCE",
                    script(AtomicScriptsTest.class, "shouldNotCompleteAMajorityWhenItsOtherVoteIsFromALostStore"),
                    in("ServedRing", "request.roster() != rosterNumber &&", "false &&"),
                    in("NodeRing", "rosterNumber == current.rosterNumber", "true")),
            bug(
                    "JOINING_STORE_ACKNOWLEDGES",
                    script(AtomicScriptsTest.class, "shouldNotAnswerWhenAStoreHasNotPulledItsPromisesYet"),
                    in(
                            "StorageNode",
                            "|| !current.admits(request, reply, false)",
                            "|| !current.admits(request, reply, true)")),
            bug(
                    "NO_SECOND_CHECK",
                    script(AtomicScriptsTest.class, "shouldNotAcknowledgeWhenTheEpochRisesAmidAnAccept"),
                    in("NodeReply", "staleCode != ReplicaListener.CODE_UNKNOWN", "false")),

            // Members.
            bug(
                    "MOVE_SKIPS_PROMISES",
                    script(AtomicScriptsTest.class, "shouldKeepAPromiseWhenItsKeyMoves"),
                    skipsPromises("upkeep")),
            bug(
                    "ONLY_NEW_PLACEMENT_COUNTS",
                    script(AtomicScriptsTest.class, "shouldNeedAMajorityOfBothPlacementsWhenMembersChange"),
                    in("Quorums", "missingOf(formerMask, replicas, size)", "0")),

            // Purge.
            bug(
                    "NO_AGE_LIMIT",
                    script(AtomicScriptsTest.class, "shouldRefuseABallotWhenThePromiseAboveItIsPurged"),
                    in(
                            "BallotFloor",
                            "isTooOld(final long timestamp) {",
                            "isTooOld(final long timestamp) { if (true) { return false; }")),
            bug(
                    "PROMISE_PURGED_LIKE_A_TOMBSTONE",
                    script(PurgeScriptsTest.class, "shouldKeepAPromiseWhenTheStatesBelowItDiffer"),
                    in("AtomicPurge", "&& held.isSameEverywhere()", "")),
            bug(
                    "FLOOR_CHECKED_ONLY_AFTER_THE_WRITE",
                    script(PurgeScriptsTest.class, "shouldRefuseAValueWhenItsClientWasPausedBeyondTheHorizon"),
                    in("AtomicExchange", "|| written.length > 0", "")),
            bug(
                    "OLD_TOMBSTONE_HIDES_THE_FLOOR",
                    script(
                            AtomicScriptsTest.class,
                            "shouldNotCallAnAttemptDeadWhenAnOlderTombstoneArrivesAfterItsPurge"),
                    in("AtomicExchange", "&& reply.result() == ReplicaReply.TOMBSTONE", "&& false")),
            bug(
                    "READ_STRADDLES_A_PURGE",
                    script(
                            PurgeScriptsTest.class,
                            "shouldNotConfirmALostStateWhenItsReadStallsUntilThePromiseIsPurged"),
                    in("LocalStore", "ballots.countPurge(AtomicNames.keyOf(entry.key()));", "")),
            bug(
                    "ABSENT_READ_STRADDLES_A_PURGE",
                    script(PurgeScriptsTest.class, "shouldNotConfirmAnAbsenceWhenItsReadStallsUntilThePromiseIsPurged"),
                    in(
                            "AtomicExchange",
                            "return purgeCount !=",
                            "return answer.previous() != ReplicaReply.ABSENT && purgeCount !=")),
            bug(
                    "OLD_TOMBSTONE_REPLACES_A_VALUE",
                    script(PurgeScriptsTest.class, "shouldKeepAValueWhenATombstoneArrivesAfterItsPromiseIsPurged"),
                    in("AtomicExchange", "held == null ||", "true ||")),
            bug(
                    "STALLED_OLD_TOMBSTONE_IGNORED",
                    script(PurgeScriptsTest.class, "shouldKeepAPromiseWhenItsOldTombstoneHasStalled"),
                    in("PurgeSteps", "== mark ?", ">= mark ?")),
            bug(
                    "OPEN_ROUND_IGNORED",
                    script(PurgeScriptsTest.class, "shouldKeepTheTombstoneWhenANewRoundHasReadTheOldValue"),
                    in("AtomicPurge", "&& !mayHaveRound", "")),
            bug(
                    "OLD_VOTER_GOES_ON",
                    script(PurgeScriptsTest.class, "shouldDiscardTheValueWhenAVoterHearsThatItHasMissedAPurge"),
                    in("StoreHistory", "onNews.run();", "")),
            bug(
                    "FLOOR_NOT_STORED",
                    script(PurgeScriptsTest.class, "shouldRefuseAValueWhenItsClientWasPausedBeyondTheHorizon"),
                    in("StoreHistory", "Long.toString(next.purgedUpTo())", "\"0\"")),
            bug(
                    "STALLED_WRITE_IGNORED",
                    script(PurgeScriptsTest.class, "shouldKeepTheTombstoneWhenAnOlderWriteHasStalled"),
                    in("PurgeSteps", "!store.ballots().hasSettledAt(floor)", "false")),
            bug(
                    "PAGE_IN_FLIGHT_IGNORED",
                    script(PurgeScriptsTest.class, "shouldBringNothingBackWhenAPageWithTheOldValueHasStalled"),
                    in("LocalStore", "pulls.pages().afterCurrent(dropNow);", "dropNow.run();")),
            bug(
                    "ABSENT_STATE_CONFIRMS",
                    script(PurgeScriptsTest.class, "shouldBringNothingBackWhenAPageWithTheOldValueHasStalled"),
                    in("HeldStates", "? isReplica(member)", "? false")),
            bug(
                    "OLDER_STATE_CONFIRMS",
                    script(PurgeScriptsTest.class, "shouldPurgeWithoutARepairWhenOneReplicaHasMissedTheDeath"),
                    in("HeldStates", ": Versions.compare", ": false && Versions.compare")),
            bug(
                    "MISSED_TOMBSTONE_NOT_SENT",
                    script(PurgeScriptsTest.class, "shouldPurgeWithoutARepairWhenOneReplicaHasMissedTheDeath"),
                    in("AtomicPurge", "orders.get(member).toStore().add(record);", "")),
            bug(
                    "PURGED_TOMBSTONE_COMES_BACK",
                    script(PurgeScriptsTest.class, "shouldBringNoTombstoneBackWhenTwoMembersPurgeAtOnce"),
                    in("AtomicPurge", ".filter(steps::hasRecordOf)", "")),
            bug(
                    "STRAY_OVERLOOKED",
                    script(PurgeScriptsTest.class, "shouldFindAStrayValueWhenManyKeysDie"),
                    in("StrayRecords", "&& isEmpty(range)", "")),
            bug(
                    "STRAYS_OF_AN_OLDER_PASS",
                    script(PurgeScriptsTest.class, "shouldFindAStrayValueWhenManyKeysDie"),
                    in("AtomicPurge", "forgetStrays();", "")),
            bug(
                    "SILENT_MEMBER_IGNORED",
                    script(PurgeScriptsTest.class, "shouldFreeOnlyTheValueWhenAFormerReplicaIsDown"),
                    in("FloorAgreement", "\"does not answer\"", "null")),
            bug(
                    "PURGE_AMID_A_CHANGE",
                    script(PurgeScriptsTest.class, "shouldPurgeNothingWhenMembersAreChanging"),
                    in("FloorAgreement", "ring.isChanging() ||", "")),
            bug(
                    "MISSED_PURGE_UNNOTICED",
                    script(PurgeScriptsTest.class, "shouldDiscardTheValueWhenAFolderOfTheSameRunComesBack"),
                    in("StoreHistory", "return isAheadOfVote(history);", "return false;")),
            bug(
                    "FLOOR_BY_THE_FASTEST_CLOCK",
                    script(PurgeScriptsTest.class, "shouldTakeAYoungBallotWhenMostClocksWereAhead"),
                    in("FloorAgreement", "wantedMs = Math.min(", "wantedMs = Math.max(")),
            bug(
                    "FLOOR_BEYOND_THE_RECORDS",
                    script(PurgeScriptsTest.class, "shouldTakeNewBallotsWhenAllClocksWereAheadDuringAPurge"),
                    in("FloorAgreement", "store.due().newestTombstoneMs() + 1", "Long.MAX_VALUE")),
            bug(
                    "FLOOR_CONFIRMED_AT_ONCE",
                    script(PurgeScriptsTest.class, "shouldConfirmAFloorWhenEveryMemberHasReportedItTwice"),
                    in("FloorAgreement", "PurgeLimits.min(reportedFloor, lowestFloor)", "lowestFloor")),
            bug(
                    "FLOOR_HOLDS_FOR_PLAIN_KEYS",
                    script(PurgeScriptsTest.class, "shouldKeepTheGraceOfPlainKeysWhenAtomicKeysArePurged"),
                    in("StoreSync", "history.plainPurgedUpTo()", "history.purgedUpTo()")),

            // Expiry.
            bug(
                    "EXPIRED_RECORD_DROPPED",
                    script(
                            AtomicScriptsTest.class,
                            "shouldNotUncoverAnOlderValueWhenANewerOneExpiresWithoutOneReplica"),
                    in("Expiry", "after.timestamp(), after.writerId()", "timestamp, writerId"),
                    in("ExpirySweep", "store.put(", "store.drop(")),
            bug(
                    "STEP_AFTER_EXPIRY",
                    script(AtomicScriptsTest.class, "shouldLeaveTheNextStepToTheTombstoneWhenAStateExpires"),
                    in("Proposer", "!expires &&", "")),
            bug(
                    "EXPIRY_NOT_WRITTEN",
                    script(AtomicScriptsTest.class, "shouldNeverShowAValueAgainWhenAGetHasFoundItExpired"),
                    in(
                            "Reader",
                            "help(open, chosen, out);",
                            "out.succeed(open, new Verdict(false, null, null, state, null));")));

    private AtomicBugs() {}

    private static Edit answersAtOnce(final String condition) {
        return in(
                "Proposer",
                "if (attempt.isListed()) {",
                "if (" + condition + ") { open.clear();"
                        + " answer(attempt, out);"
                        + " out.wakeAt(out.nowNs()); return; } if (attempt.isListed()) {");
    }

    private static Edit skipsPromises(final String pullerPackage) {
        return in(
                "StorePull",
                "StoreTally.run(page.entries(),",
                "StoreTally.run(page.entries().stream().filter(entry -> !io.quorate.ring.internal.AtomicNames.isPromise(entry.key())"
                        + " || !puller.getClass().getPackageName().endsWith(\"" + pullerPackage + "\")).toList(),");
    }
}
