package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;
import static io.quorate.testkit.simulation.SourceBug.seed;

import io.quorate.testkit.simulation.SourceBug.Check;
import java.util.List;

/** Bugs of scans, one for each of their rules. */
final class ScanBugs {
    private static final String CONFIRM = "if (!quorums.confirm(slot, holders, highest.isAtomic())) {";
    private static final Check PAGES = of("shouldShowEachKeyOnceWhenThePagesOfTheReplicasEndApart");

    static final List<SourceBug> ALL = List.of(
            bug(
                    "VALUE_OF_ONE_REPLICA_COUNTS",
                    of("shouldWriteAValueBackWhenOnlyOneReplicaHasIt"),
                    in("PageMerge", CONFIRM, "if (holders == 0) {")),
            bug(
                    "DELETE_OF_ONE_REPLICA_COUNTS",
                    of("shouldWriteADeleteBackWhenOnlyOneReplicaHasIt"),
                    in("PageMerge", CONFIRM, "if (!highest.isLive()) { return true; } " + CONFIRM)),
            bug(
                    "ONE_PAGE_IS_A_QUORUM",
                    of("shouldFailWhenOnlyOneReplicaAnswers"),
                    in("ScanQuorums", "areMet(slot, replicas, readers)", "areMet(slot, replicas, 1)")),
            bug(
                    "FORMER_OWNERS_COUNT",
                    of("shouldLeaveRecordsOutWhenTheirNodesAreNoReplicas"),
                    in(
                            "PageMerge",
                            "recordOf(ring.replica(slot, rank)); if (record != null && (highest",
                            "recordOf(rank); if (record != null && (highest"),
                    in("PageMerge", "recordOf(ring.replica(slot, rank));", "recordOf(rank);")),
            bug("MERGE_BEYOND_THE_SHORTEST_PAGE", PAGES, in("PageRound", "reach = page.reach();", "")),
            bug(
                    "PAGE_CLAIMS_THE_TOKEN_THAT_IT_LACKS",
                    PAGES,
                    in("PageWriter", "reach = nextToken - 1;", "reach = nextToken;")),
            bug("CURSOR_REPEATS_ITS_LAST_KEY", PAGES, in("RingWalk", "portion.lastToken() + 1", "portion.lastToken()")),
            bug("PARTS_OVERLAP", PAGES, in("TokenSpan", "startOf(index + 1L, count) - 1", "-1")),
            bug(
                    "STATE_BELOW_A_PROMISE_COUNTS",
                    of("shouldLetAGetDecideWhenAPromiseComesWhileTheStatesAreRead"),
                    in("PageMerge", "(!record.isAtomic() || record.isSettled())", "true")),
            bug(
                    "PURGED_PROMISE_IS_MISSED",
                    of("shouldLetAGetDecideWhenAPromiseMayHaveBeenPurgedBetweenThePasses"),
                    in("ScanPages", "purgeCount() == purgesBefore", "purgeCount() >= purgesBefore")),
            bug(
                    "EXPIRED_VALUE_COUNTS",
                    of("shouldLeaveAKeyOutWhenItHasExpiredButIsStillStored"),
                    in("PageMerge", "highest.expiresAtMs() > nowMs", "true")),
            bug(
                    "LARGE_VALUE_IS_NOT_FETCHED",
                    of("shouldFetchAValueWhenItIsTooLargeForAPage"),
                    in("PageMerge", "(highest.hasValue() || !wantsValues)", "true")),
            bug(
                    "SUFFIX_COUNTS_FOR_THE_PREFIX",
                    of("shouldShowNoOtherKeyWhenAPrefixReachesIntoTheSuffixOfARecord"),
                    in("PageTerms", "keyLength >= prefix.length", "name.length >= prefix.length")),
            bug(
                    "CURSOR_SHOWS_A_FOREIGN_HASH",
                    of("shouldEndAPageAtTheSameCoarsePlaceWhenItsStartMovesPastForeignKeys"),
                    in(
                            "ScanPages",
                            "if (!visits.admit(token, record.valueLength())) {",
                            "if (!visits.admit(token, record.valueLength())) { page.endBefore(token); visits.count = 0;")),
            bug(
                    "QUORUM_OF_THE_FIRST_SLOT_ONLY",
                    of("shouldFailWhenOnlySomeKeysLackTheirQuorum"),
                    in("ScanQuorums", "token = end + 1;", "if (end != 0) { return OptionalLong.of(last); }")),
            bug(
                    "QUEUE_IS_LISTED",
                    of("shouldListNeitherALeaseNorItsQueueWhenTheClientTakesOnlyText"),
                    in("PageMerge", "LeaseQueue.mayBeQueue(highest.key())", "false")),
            bug(
                    "LEASE_LISTED",
                    of("shouldListNeitherALeaseNorItsQueueWhenTheClientTakesOnlyText"),
                    in("PageMerge", "highest.mayBeLease()", "false")),
            bug(
                    "PAGE_ENDS_AMID_A_TOKEN",
                    seed("scans", 6),
                    in(
                            "PageWriter",
                            "reach = nextToken - 1;",
                            "reach = nextToken == token && out.position() > tokenAt ? token : nextToken - 1;")),
            bug(
                    "FIRST_CELL_COUNTS",
                    of("shouldEndAPageAtTheSameCoarsePlaceWhenItsStartMovesPastForeignKeys"),
                    in("ScanPages", "count += cell == firstCell ? 0 :", "count += cell == firstCell ? 16 :")),
            bug(
                    "PAGE_WITHOUT_A_VOTE",
                    seed("scans", 5),
                    in(
                            "StorageNode",
                            "if (current.admits(request, reply, false)) { pages.serve",
                            "if (true) { pages.serve"),
                    in("ScanPages", "ring.served().admits(request, reply, false)", "true")),
            bug(
                    "PAGE_OF_ANOTHER_STORE_COUNTS",
                    script(ScanTrustTest.class, "shouldFailWhenOtherStoresAnswerThePages"),
                    in(
                            "PageRequests",
                            "!request.node.isItsStore(reply.incarnationHigh(), reply.incarnationLow())",
                            "false")),
            bug(
                    "PAGE_WITHOUT_AN_EPOCH",
                    script(ScanTrustTest.class, "shouldNameTheEpochOfItsRingWhenItAsksForAPage"),
                    in("PageRequests", "ring.ring().epoch(),", "0,")),
            bug(
                    "GET_THAT_MISSES_A_SEEN_VALUE_COUNTS",
                    of("shouldShowALargeValueWhenTheQuorumsOfAGetDoNotOverlap"),
                    in("PageMerge", "quorums.mayGetsMiss()", "false")),
            bug(
                    "FORMER_PLACEMENT_NEEDS_NO_QUORUM",
                    seed("scans", 218),
                    in("ScanQuorums", "ring.formerReplicas(slot)", "(1 << ring.replicaCount()) - 1")));

    private ScanBugs() {}

    private static Check of(final String method) {
        return script(ScanScriptsTest.class, method);
    }
}
