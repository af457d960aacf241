package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.seed;

import java.util.List;

/** Bugs of the comparisons by which replicas catch up, one for each of their rules. */
final class CatchUpBugs {
    private static final String DRAWN_STORES = "shouldGetTheNewestOfEveryKeyWhenAnyStoresDifferInAnyWay";

    static final List<SourceBug> ALL = List.of(
            bug(
                    "PAGE_ENDS_BEFORE_ITS_WRITES",
                    script("shouldKeepATombstoneUntilAPageIsStoredWhenItsWriteStalls"),
                    in("ReplicaComparison", "inFlight.extend();", ""),
                    in("ReplicaComparison", "inFlight.leave(); peers.after", "peers.after")),
            bug(
                    "TREE_MISSES_DROPS",
                    script("shouldKeepATombstoneUntilAPageIsStoredWhenAPeerPurgesIt"),
                    in("MemoryEngine", "updateTree(key, ReplicaReply.ABSENT, request);", "")),
            bug(
                    "DAMAGED_PEER_HIDDEN",
                    script("shouldGetAllOtherKeysAndNameThePeerWhenOneOfItsRecordsIsDamaged"),
                    in("ReplicaComparison", "isPeerDamaged |= page.isDamaged();", "")),
            bug(
                    "AGE_OUTLASTS_THE_RING",
                    script("shouldForgetTheAgeWhenTheRingChanges"),
                    in("ReplicaRepair", "store.repairClock().clear();", "")),
            bug(
                    "PEER_PURGES_BEFORE_A_PAGE",
                    script("shouldKeepATombstoneUntilAPageIsStoredWhenAPeerPurgesIt"),
                    in("LocalStore", "pulls.pages().afterCurrent(dropNow);", "dropNow.run();")),
            bug(
                    "OWN_SWEEP_PURGES_BEFORE_A_PAGE",
                    script("shouldKeepATombstoneUntilAPageIsStoredWhenItsOwnSweepPurgesIt"),
                    in(
                            "KeySweep",
                            "store.dropAll(keys,",
                            "io.quorate.node.internal.store.StoreTally.run(keys, store::drop,")),
            bug(
                    "LISTING_IS_NO_PAGE",
                    script("shouldKeepATombstoneUntilAPageIsStoredWhenAPeerPurgesIt"),
                    in("ReplicaComparison", "store.pulls().pages().enter()", "new InFlight().enter()")),
            bug(
                    "COMPARISON_BLOCKS_CONFIRMING",
                    script("shouldKeepATombstoneUntilAPageIsStoredWhenAPeerPurgesIt"),
                    in("PullCounts", "epoch != servedEpoch", "true")),
            bug(
                    "PAGE_OF_AN_OLDER_RING_IGNORED",
                    script("shouldConfirmNothingWhenAPageOfAnOlderRingIsInFlight"),
                    in("PullCounts", "epoch != servedEpoch", "false")),
            bug(
                    "REPAIR_RESTARTS_THE_SWEEP",
                    script("shouldPaceTheSweepAndEndItWhenComparisonsAndRepairsKeepComing"),
                    in(
                            "ReplicaRepair",
                            "stopComparing(); run(scope, Kind.REPAIR);",
                            "stop(); run(scope, Kind.REPAIR);")),
            bug(
                    "UNKNOWN_PART_IS_EQUAL",
                    script("shouldFindAMissedWriteWhenNoScanCoversItsPart"),
                    in("ReplicaComparison", "part >= knownCount ||", "part < knownCount &&")),
            bug(
                    "REST_OF_A_PAGE_SKIPPED",
                    script("shouldGetEveryKeyWhenItLacksManyPages"),
                    in("ReplicaComparison", "fetchLater(asked.ranges(), page.next(), asked.span().end());", "")),
            bug(
                    "EDGES_NOT_SCANNED",
                    script(DRAWN_STORES),
                    in("PartDigests", "if (unread.isEmpty())", "if (tree != null)")),
            bug(
                    "TREE_MISSES_OVERWRITES",
                    script(DRAWN_STORES),
                    in(
                            "MemoryEngine",
                            "updateTree(key, state, request);",
                            "if (state == ReplicaReply.TOMBSTONE) { updateTree(key, state, request); }")),
            bug(
                    "REFUSED_PAGE_COUNTS",
                    script("shouldBeBehindUntilItTakesWritesWhenItsStoreRefusesThem"),
                    in("ReplicaComparison", "stored.refusedCount() > stored.damagedCount()", "false")),
            bug(
                    "AGE_COUNTS_FROM_THE_END",
                    seed("catchUp", 99),
                    in("ReplicaRepair", "ended.beganNs()", "peers.nowNs()")),
            bug(
                    "SKIPPED_PEER_HIDDEN",
                    seed("catchUp", 93),
                    in("RepairRound", "unfitCount++; skipped.put(member, problem);", "unfitCount++;")));

    private CatchUpBugs() {}

    private static SourceBug.Check script(final String method) {
        return SourceBug.script(CatchUpScriptsTest.class, method);
    }
}
