package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;
import static io.quorate.testkit.simulation.SourceBug.seed;

import java.util.List;

/** A bug for each rule by which a put gets its version. */
final class WriteBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "RESUME_TAKES_A_NEW_VERSION",
                    script(WriteScriptsTest.class, "shouldKeepTheVersionAndReadNothingWhenAWriteIsResumed"),
                    in("OperationStart", "final boolean isNew = intent == Intent.NEW;", "final boolean isNew = true;")),
            bug(
                    "EVENTUAL_READS_FIRST",
                    script(WriteScriptsTest.class, "shouldStoreAtOnceOnlyWhenReadingFirstIsNotWanted"),
                    in("CurrentReplication", "&& now.consistency() == Consistency.QUORUM", "")),
            bug(
                    "MINORITY_READS_FIRST",
                    script(WriteScriptsTest.class, "shouldStoreAtOnceOnlyWhenReadingFirstIsNotWanted"),
                    in("CurrentReplication", "now.writeQuorum() > replicaCount / 2", "true")),
            bug(
                    "FUTURE_VERSION_NOT_NAMED",
                    script(WriteScriptsTest.class, "shouldFailAsNotAppliedAndNameTheVersionWhenThatIsFromTheFuture"),
                    in("Failures", "new Version(seen, state.write().seenWriterId())", "null")),
            bug(
                    "REPLY_DRAGS_THE_CLOCK",
                    script(WriteScriptsTest.class, "shouldKeepItsClockWhenAVersionIsTooFarAheadOnlyOfTheNodes"),
                    in("OperationAccounting", "Math.min(env.wallMs(), nodeWallMs)", "env.wallMs()")),
            bug(
                    "CLOCK_ORDER_BY_DEFAULT",
                    seed("writes", 0),
                    in("CurrentReplication", "return chosenOrder == null", "return false")),
            bug(
                    "READ_VERSION_IGNORED",
                    script(WriteScriptsTest.class, "shouldWriteUnderVersionsOfTheirOwnWhenItsClockIsFarBehind"),
                    in(
                            "PutMachine",
                            "if (out.stamp(op.write.seenTimestamp, op.write.nodeWallMs))",
                            "if (out.stamp(0, 0))")),
            bug(
                    "READS_FROM_R",
                    script(WriteScriptsTest.class, "shouldStoreAboveTheNewestVersionWhenAMajorityHasAnswered"),
                    in(
                            "CurrentReplication",
                            "Math.max(n / 2 + 1, n - replication.writeQuorum() + 1)",
                            "replication.readQuorum()")),
            bug(
                    "READS_FROM_ONE",
                    seed("writes", 0),
                    in("CurrentReplication", "Math.max(n / 2 + 1, n - replication.writeQuorum() + 1)", "1")),
            bug(
                    "VERSION_ASKED_OF_ANY_REPLICA",
                    script(WriteScriptsTest.class, "shouldReadTheValueWhenAReplicaCannotSendOnlyTheVersion"),
                    in("Write", "readKind = ReplicaRequest.READ;", "")),
            bug(
                    "CLOCK_ORDER_NOT_TAKEN",
                    script(WriteScriptsTest.class, "shouldStoreAtOnceOnlyWhenReadingFirstIsNotWanted"),
                    in("CurrentReplication", "chosenOrder == WriteOrder.REAL_TIME) {", "chosenOrder != null) {")),
            bug(
                    "STAMPS_AGAIN_AFTER_KEPT_NEWER",
                    script(WriteScriptsTest.class, "shouldNotStampAgainWhenReplicasKeepANewerVersion"),
                    in(
                            "PutMachine",
                            "op.decide(Decision.OK, out);",
                            "if (op.write.superseded && out.stamp(0, 0)) { op.write.superseded = false; op.store.clear(); startStores(op, out); } else { op.decide(Decision.OK, out); }")),
            bug("CALLS_NOT_ORDERED", seed("writes", 0), in("OperationStart", "slot.enterCallOrder(keyHash);", "")),
            bug(
                    "EARLIER_CALL_NOT_STAMPED",
                    script(WriteScriptsTest.class, "shouldKeepTheOrderOfCallsWhenTheLaterReadEndsFirst"),
                    in("CallOrder", "if (earlier.hasKeyOf(write))", "if (false)")),
            bug(
                    "UNFOLLOWED_VERSION_FORGOTTEN",
                    script(
                            WriteScriptsTest.class,
                            "shouldKeepTheOrderOfCallsWhenOnlyTheEarlierHasReadAVersionThatTheClockDoesNotFollow"),
                    in("CallOrder", "passFloorOn(write);", "")),
            bug(
                    "FIRST_PHASE_IN_DOUBT",
                    script(WriteScriptsTest.class, "shouldBeNotAppliedWhenItEndsInItsFirstPhase"),
                    in("Failures", "isWrite && state.mayHaveApplied()", "isWrite")),
            bug(
                    "NEW_VERSION_FROM_R",
                    script(WriteScriptsTest.class, "shouldReadAsAPutDoesWhenItMakesANewVersion"),
                    in("OperationState", "required = Math.max(required, Math.min(count, n));", "")),
            bug(
                    "LATE_CLOCK_CANNOT_WRITE",
                    script(WriteScriptsTest.class, "shouldWriteUnderVersionsOfTheirOwnWhenItsClockIsFarBehind"),
                    in("Stamps", "Math.max(aboveMs, ownMs) - nodeWallMs", "aboveMs - ownMs")),
            bug(
                    "WRITES_SHARE_A_VERSION",
                    script(WriteScriptsTest.class, "shouldWriteUnderVersionsOfTheirOwnWhenItsClockIsFarBehind"),
                    in("Stamps", "unfollowedCount.incrementAndGet()", "1")),
            bug(
                    "STORES_ABOVE_THE_FUTURE",
                    script(WriteScriptsTest.class, "shouldFailAsNotAppliedAndNameTheVersionWhenThatIsFromTheFuture"),
                    in("Stamps", "Math.max(aboveMs, ownMs)", "ownMs")),
            bug(
                    "FUTURE_DRAGS_THE_CLOCK",
                    script(
                            WriteScriptsTest.class,
                            "shouldKeepItsClockForOtherKeysWhenOneNodeVouchesForAVersionFromTheFuture"),
                    in(
                            "Stamps",
                            "stamping.observe(aboveTimestamp, wallUs / US_PER_MS)",
                            "stamping.observe(aboveTimestamp, HybridLogicalClock.wallMsOf(aboveTimestamp))")),
            bug(
                    "BATCH_IN_CLOCK_ORDER",
                    seed("writes", 1),
                    in("ChunkStart", " && !replication.readsFirst(keys.ring())", "")),
            bug(
                    "BATCH_READS_FROM_ONE",
                    script(WriteScriptsTest.class, "shouldReadAllVersionsAndThenStoreAllWhenItIsABatch"),
                    in("ChunkVersions", "quorum = newQuorum;", "quorum = 1;")),
            bug(
                    "BATCH_STORES_A_LATE_KEY",
                    script(WriteScriptsTest.class, "shouldStoreTheOtherKeysOfABatchSoonWhenOneVersionIsLate"),
                    in("ChunkSlot", "if (answer.isUndecided(key) && !versions.isKnown(key))", "if (false)")));

    private WriteBugs() {}
}
