package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.util.List;

/**
 * Bugs to plant in the source of atomic keys. Each replaces a piece of the real code, so production code has no switch
 * for any of them. White space in a piece is ignored.
 *
 * <p>A bug that random schedules find names the seed to begin with. A rare one names a test of {@link AtomicScriptsTest}
 * or {@link PurgeScriptsTest}.
 */
@SuppressWarnings("ImmutableEnumChecker") // the list never changes
enum AtomicBug {
    // The round.
    ACCEPT_IGNORES_PROMISE(0, in("Pairs", "promises.compare(replica, timestamp, writerId) <= 0 &&", "")),
    TWIN_READ_BEFORE_STORE(
            "shouldLetOneSeeTheOtherWhenAPrepareComesAmidAnAccept",
            in(
                    "AtomicExchange",
                    "store(AtomicNames.stateOf(key));",
                    "later = () -> store(AtomicNames.stateOf(key)); read(ReplicaRequest.READ_VERSION, AtomicNames.promiseOf(key));"),
            in("AtomicExchange", "private boolean isSecondStep;", "private boolean isSecondStep; Runnable later;"),
            in(
                    "AtomicExchange",
                    "wasSecondStep == (kind == ReplicaRequest.PREPARE)",
                    "wasSecondStep == (kind != ReplicaRequest.READ_PAIR)"),
            in(
                    "AtomicExchange",
                    "readTwin(); } } catch",
                    "if (later == null) { readTwin(); } else { later.run(); } } } catch")),
    PLAIN_PUT_ON_ATOMIC_KEY(
            0,
            in("Admission", "operation == OperationCodes.GET || isPurge ? null", "true ? null"),
            in("RequestValidator", "&& admitsName(request, reply)", "")),
    BALLOT_SHOWN_AS_VERSION(
            0,
            in(
                    "Attempt",
                    "final Verdict[] verdicts = new",
                    "entry = entry == null ? null : new Entry(entry.value(), base.step(), entry.expiresAtMs());"
                            + " final Verdict[] verdicts = new")),

    // Gets.
    GET_UNCONFIRMED(3, in("Reader", "if (read.isWon())", "if (true)")),
    GET_IGNORES_PROMISES(0, in("Pairs", "&& promises.compare(replica, foundTimestamp, foundWriterId) <= 0", "")),
    GET_READS_PROMISE_FIRST(
            "shouldNotShowAStateAsAcceptedWhenAHigherPromiseCameBeforeIt",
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
    FAILURE_WITHOUT_ACCEPT(
            76, answersAtOnce("!attempt.isListed() && listed == null && (known.step().writerId() & 0xFFFF) == 0")),
    SUCCESS_WITHOUT_ACCEPT(314, answersAtOnce("!attempt.isListed() && listed != null")),
    FAILURE_FROM_CACHE(0, answersAtOnce("!attempt.isListed() && (known.step().writerId() & 0xFFFF) != 0")),

    // Reads between rounds.
    ANSWER_FROM_UNCHOSEN_STATE(36, in("Proposer", "read.isWon() ? Found", "true ? Found")),
    ANSWER_FROM_EARLIER_READ(
            1375, in("Proposer", "answerUnchanged(ended.proposals(),", "answerUnchanged(nextRound(),")),

    // The lineage.
    BLIND_RETRY(0, in("Proposer", "if (lineage.lists(open.get(i).version()))", "if (false)")),
    FLOOR_IGNORED(465, in("Lineage", "return !asked.isEmpty() &&", "return false &&")),
    ONLY_LAST_ATTEMPT_REMEMBERED(929, in("Proposer", "open.add(attempt); for", "open.clear(); open.add(attempt); for")),
    GET_ENDS_THE_DOUBT(
            "shouldEndTheChanceOfAnAttemptWhenItIsSettledAsNotApplied",
            in("Changes", "SETTLE = as(Change.Kind.SETTLING,", "SETTLE = as(Change.Kind.GET,")),
    ABSENT_KEY_WITHOUT_FLOOR(
            "shouldNotCallAnAttemptDeadWhenItsStateHasExpiredAndIsPurged",
            in("Base", "return Ballots.max(found.version(), purged);", "return found.version();")),

    // Steps.
    STEP_FROM_THE_CLOCK(0, in("Proposer", "new Base(chosen.version(),", "new Base(out.newBallot(0),")),
    STEP_REUSED(
            0,
            in(
                    "Proposer",
                    "onAcceptLost(accept, answered, out);",
                    "base = accept.from(); onAcceptLost(accept, answered, out);"),
            in(
                    "Proposer",
                    "lastError = failed.error();",
                    "lastError = failed.error(); base = ended instanceof Stage.Accepting a ? a.from() : null;")),
    STEP_SHARED_BY_COMBINED_CHANGES(
            0, in("Attempt", "entry, next, latestMs", "entry, Ballots.nextStep(base.step()), latestMs")),

    // Short paths.
    RELEASE_FROM_THE_CLOCK(208, in("OwnClaim", "afterExpiry(chosen.step())", "afterExpiry(out.newBallot(0))")),
    RELEASE_AS_TOMBSTONE(
            "shouldKeepTheLineageAndSpareTheTombstonesStepWhenAClaimIsReleased",
            in(
                    "Proposer",
                    "attempt.accept(), new Stage.Releasing",
                    "Phase.accept(attempt.version(), null), new Stage.Releasing")),
    RELEASE_AT_THE_TOMBSTONES_STEP(
            "shouldKeepTheLineageAndSpareTheTombstonesStepWhenAClaimIsReleased",
            in("OwnClaim", "AtomicStates.afterExpiry(chosen.step())", "chosen.step()")),
    LOST_RELEASE_COUNTS(
            597,
            in("Proposer", "if (!answered.isWon())", "if (!answered.isWon() && !(ended instanceof Stage.Releasing))")),
    RELEASE_NEVER_IN_DOUBT(516, in("Proposer", "release.addAttempt(attempt.version());", "")),
    RELEASE_OF_ANY_VALUE(
            "shouldNotSkipTheTombstonesStepWhenAReleaseLeavesTheValue",
            in("OwnClaim", "&& change.editOf(state().entry()) != null", "")),
    RELEASE_NOT_LOOKED_FOR(
            "shouldFindAReleaseInTheLineageWhenItHasLostButWasStored",
            in("Proposer", "open.add(attempt); release", "release")),
    DELETE_AS_RELEASE(
            "shouldDeleteNothingWhenASweepHasEndedTheClaim",
            in(
                    "OwnClaim",
                    "change.kind() == Change.Kind.RELEASING",
                    "change.editOf(state().entry()) == Change.Edit.DELETE")),
    READ_COUNTS_AS_PROMISE(
            12, in("Pairs", "mayWrite() && grants(replica)", "isConditional || mayWrite() && grants(replica)")),
    MIXED_ANSWERS_WIN(
            1_054,
            in("Pairs", "isConditional && !isHighestGranted ? 0", "isConditional && grantedMask != 0 ? answeredMask")),
    STATE_FROM_BEFORE_THE_PROMISE(
            "shouldReportAStateWhenItArrivesBetweenAConditionAndItsPromise",
            in("AtomicExchange", "kind = ReplicaRequest.PREPARE;", "kind = ReplicaRequest.PREPARE; takeState(reply);"),
            in(
                    "AtomicExchange",
                    "if (wasSecondStep) {",
                    "if (wasSecondStep || condition != null && kind == ReplicaRequest.PREPARE) {")),
    PROMISE_OF_A_DUPLICATE_CLAIMED(
            "shouldNotClaimAPromiseWhenADuplicateHasMadeItAfterTheRead",
            in(
                    "AtomicExchange",
                    "condition != null && kind == ReplicaRequest.PREPARE",
                    "condition != null && reply.timestamp() == timestamp")),
    LOST_PREPARE_PASSES_FOR_READ(
            "shouldAnswerAsAReadWhenAConditionalPrepareMeetsAHigherPromise",
            in("AtomicExchange", "else if (kind == ReplicaRequest.PREPARE && (", "else if (false && (")),
    TURN_FORGETS_ITS_ATTEMPT(
            105,
            in(
                    "Proposer",
                    "contention.onOthersTurn();",
                    "if (wasFurtherStep && !answered.showsOpenRound()) { open.clear(); }")),

    // Stores.
    PROMISE_NOT_SYNCED(
            "shouldKeepAPromiseWhenTheMachineLosesPower",
            in(
                    "SimulatedStore",
                    "answer(stored, reply);",
                    "if (io.quorate.ring.AtomicNames.isPromise(key)) { reply.complete(); } else { answer(stored, reply); }")),
    REBUILD_SKIPS_PROMISES("shouldKeepAPromiseWhenAStoreIsRebuilt", skipsPromises("sync")),
    NO_FENCE(
            "shouldNotCompleteAMajorityWhenItsOtherVoteIsFromALostStore",
            in("ServedRing", "request.roster() != rosterNumber &&", "false &&"),
            in("NodeRing", "rosterNumber == current.rosterNumber", "true")),
    JOINING_STORE_ACKNOWLEDGES(
            "shouldNotAnswerWhenAStoreHasNotPulledItsPromisesYet",
            in("StorageNode", "|| !current.admits(request, reply, false)", "|| !current.admits(request, reply, true)")),
    NO_SECOND_CHECK(
            "shouldNotAcknowledgeWhenTheEpochRisesAmidAnAccept",
            in("NodeReply", "staleCode != ReplicaListener.CODE_UNKNOWN", "false")),

    // Members.
    MOVE_SKIPS_PROMISES("shouldKeepAPromiseWhenItsKeyMoves", skipsPromises("upkeep")),
    ONLY_NEW_PLACEMENT_COUNTS(
            "shouldNeedAMajorityOfBothPlacementsWhenMembersChange",
            in("Quorums", "missingOf(formerMask, replicas, size)", "0")),

    // Purge.
    NO_AGE_LIMIT(
            "shouldRefuseABallotWhenThePromiseAboveItIsPurged",
            in(
                    "BallotFloor",
                    "isTooOld(final long timestamp) {",
                    "isTooOld(final long timestamp) { if (true) { return false; }")),
    PROMISE_PURGED_LIKE_A_TOMBSTONE(
            "shouldKeepAPromiseWhenTheStatesBelowItDiffer", in("AtomicPurge", "&& held.isSameEverywhere(record)", "")),
    FLOOR_CHECKED_ONLY_AFTER_THE_WRITE(
            "shouldRefuseAValueWhenItsClientWasPausedBeyondTheHorizon",
            in("AtomicExchange", "|| written.length > 0", "")),
    OLD_TOMBSTONE_HIDES_THE_FLOOR(
            "shouldNotCallAnAttemptDeadWhenAnOlderTombstoneArrivesAfterItsPurge",
            in("AtomicExchange", "&& reply.result() == ReplicaReply.TOMBSTONE", "&& false")),
    READ_STRADDLES_A_PURGE(
            "shouldNotConfirmALostStateWhenItsReadStallsUntilThePromiseIsPurged",
            in("LocalStore", "ballots.countPurge(AtomicNames.keyOf(entry.key()));", "")),
    ABSENT_READ_STRADDLES_A_PURGE(
            "shouldNotConfirmAnAbsenceWhenItsReadStallsUntilThePromiseIsPurged",
            in(
                    "AtomicExchange",
                    "return purgeCount !=",
                    "return answer.previous() != ReplicaReply.ABSENT && purgeCount !=")),
    OLD_TOMBSTONE_REPLACES_A_VALUE(
            "shouldKeepAValueWhenATombstoneArrivesAfterItsPromiseIsPurged",
            in("AtomicExchange", "held == null ||", "true ||")),
    STALLED_OLD_TOMBSTONE_IGNORED(
            "shouldKeepAPromiseWhenItsOldTombstoneHasStalled", in("PurgeSteps", "== mark ?", ">= mark ?")),
    OPEN_ROUND_IGNORED(
            "shouldKeepTheTombstoneWhenANewRoundHasReadTheOldValue", in("AtomicPurge", "&& !mayHaveRound", "")),
    OLD_VOTER_GOES_ON(
            "shouldDiscardTheValueWhenAVoterHearsThatItHasMissedAPurge", in("StoreHistory", "onNews.run();", "")),
    FLOOR_NOT_STORED(
            "shouldRefuseAValueWhenItsClientWasPausedBeyondTheHorizon",
            in("StoreHistory", "Long.toString(next.purgedUpTo())", "\"0\"")),
    STALLED_WRITE_IGNORED(
            "shouldKeepTheTombstoneWhenAnOlderWriteHasStalled",
            in("PurgeSteps", "!store.ballots().hasSettledAt(floor)", "false")),
    PAGE_IN_FLIGHT_IGNORED(
            "shouldBringNothingBackWhenAPageWithTheOldValueHasStalled",
            in("PurgeSteps", "store.pulls().pages()", "new InFlight()")),
    ABSENT_STATE_CONFIRMS(
            "shouldBringNothingBackWhenAPageWithTheOldValueHasStalled",
            in("HeldStates", "? members.isReplica(member, record.key())", "? false")),
    OLDER_STATE_CONFIRMS(
            "shouldPurgeWithoutARepairWhenOneReplicaHasMissedTheDeath",
            in("HeldStates", ": Versions.compare", ": false && Versions.compare")),
    MISSED_TOMBSTONE_NOT_SENT(
            "shouldPurgeWithoutARepairWhenOneReplicaHasMissedTheDeath", in("AtomicPurge", "missed.add(record);", "")),
    SILENT_MEMBER_IGNORED(
            "shouldFreeOnlyTheValueWhenAFormerReplicaIsDown", in("FloorAgreement", "\"does not answer\"", "null")),
    OLDER_RELEASE_IGNORED(
            "shouldPurgeNothingWhenAMemberRunsAnOlderRelease",
            in("FloorAgreement", "answer.atomicHorizonMs() == 0 ||", "")),
    PURGE_AMID_A_CHANGE("shouldPurgeNothingWhenMembersAreChanging", in("FloorAgreement", "ring.isChanging() ||", "")),
    MISSED_PURGE_UNNOTICED(
            "shouldDiscardTheValueWhenAFolderOfTheSameRunComesBack",
            in("StoreHistory", "return isAheadOfVote(history);", "return false;")),
    FLOOR_BY_THE_FASTEST_CLOCK(
            "shouldTakeAYoungBallotWhenMostClocksWereAhead",
            in("FloorAgreement", "wantedMs = Math.min(", "wantedMs = Math.max(")),
    FLOOR_BEYOND_THE_RECORDS(
            "shouldTakeNewBallotsWhenAllClocksWereAheadDuringAPurge",
            in("FloorAgreement", "store.due().newestTombstoneMs() + 1", "Long.MAX_VALUE")),
    FLOOR_CONFIRMED_AT_ONCE(
            "shouldConfirmAFloorWhenEveryMemberHasReportedItTwice",
            in("FloorAgreement", "PurgeLimits.min(reportedFloor, lowestFloor)", "lowestFloor")),
    FLOOR_HOLDS_FOR_PLAIN_KEYS(
            "shouldKeepTheGraceOfPlainKeysWhenAtomicKeysArePurged",
            in("StoreSync", "history.plainPurgedUpTo()", "history.purgedUpTo()")),

    // Expiry.
    EXPIRED_RECORD_DROPPED(
            "shouldNotUncoverAnOlderValueWhenANewerOneExpiresWithoutOneReplica",
            in("ExpirySweep", "after.timestamp(), after.writerId()", "state.timestamp(), state.writerId()"),
            in("ExpirySweep", "store.put(", "store.drop(")),
    STEP_AFTER_EXPIRY("shouldLeaveTheNextStepToTheTombstoneWhenAStateExpires", in("Proposer", "!expires &&", "")),
    EXPIRY_NOT_WRITTEN(
            "shouldNeverShowAValueAgainWhenAGetHasFoundItExpired",
            in(
                    "Reader",
                    "help(open, chosen, out);",
                    "out.succeed(open, new Verdict(false, null, null, state, null));"));

    final List<Edit> edits;
    final long firstSeed;

    /** Empty if the simulation has to find the bug. */
    final String script;

    AtomicBug(final long firstSeed, final Edit... edits) {
        this(firstSeed, "", edits);
    }

    AtomicBug(final String script, final Edit... edits) {
        this(0, script, edits);
    }

    AtomicBug(final long firstSeed, final String script, final Edit... edits) {
        this.firstSeed = firstSeed;
        this.script = script;
        this.edits = List.of(edits);
    }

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
                "StoreTally.run(entries,",
                "StoreTally.run(entries.stream().filter(entry -> !io.quorate.ring.AtomicNames.isPromise(entry.key())"
                        + " || !puller.getClass().getPackageName().endsWith(\"" + pullerPackage + "\")).toList(),");
    }
}
