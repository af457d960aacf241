package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;
import static io.quorate.testkit.simulation.SourceBug.seed;

import java.util.List;

/** A bug for each rule of local copies and the change feed. */
final class NearBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "ONE_WITNESS_IS_ENOUGH",
                    script(NearScriptsTest.class, "shouldEndACopyWhenOneOfTwoWitnessesIsSilent"),
                    in("Witnesses", "this.needed = needed;", "this.needed = 1;")),
            bug(
                    "ANY_REPLICA_IS_A_WITNESS",
                    script(NearScriptsTest.class, "shouldNotCountAReplicaWhenItHasNotAnsweredTheGet"),
                    in("Witnesses", "held != null &&", "held == null ||")),
            bug(
                    "GAP_IGNORED",
                    script(NearScriptsTest.class, "shouldEndACopyWhenItsWitnessesHaveHadAGap"),
                    in("Span", "&& !FeedFields.isGap(answer)", "")),
            bug(
                    "AGE_FROM_THE_ANSWER",
                    script(NearScriptsTest.class, "shouldGoByTheQuestionWhenItsAnswerIsLate"),
                    in("Feed", "span.askedAt = question.askedAt();", "span.askedAt = Moment.now(env);")),
            bug(
                    "RUNNING_GET_KEPT",
                    script(NearScriptsTest.class, "shouldDropARunningGetWhenANoticeOvertakesIt"),
                    in("Copy", "&& versionId != foundId", "&& false")),
            bug(
                    "EVERY_NOTICE_OUTLASTED",
                    script(NearScriptsTest.class, "shouldDropACopyAtOnceWhenAnotherClientWrites"),
                    in("Copy", "|| noticedId != versionId", "")),
            bug(
                    "OWN_PUT_IGNORED",
                    script(NearScriptsTest.class, "shouldDropACopyBeforeItsCallerResumesWhenItsOwnClientWrites"),
                    in("OperationSlot", "request.dropCopies(operation, accounting);", "")),
            bug(
                    "OWN_CHANGE_IGNORED",
                    script(NearScriptsTest.class, "shouldDropACopyBeforeItsCallerResumesWhenItsOwnClientWrites"),
                    in("OperationAccounting", "|| operation == OperationType.ATOMIC_WRITE", "")),
            bug(
                    "WALL_CLOCK_IGNORED",
                    script(NearScriptsTest.class, "shouldEndACopyWhenEitherClockSaysSo"),
                    in("Copy", "&& nowMs < untilMs", "")),
            bug(
                    "MONOTONIC_CLOCK_IGNORED",
                    script(NearScriptsTest.class, "shouldEndACopyWhenEitherClockSaysSo"),
                    in("Copy", "nowNs - untilNs < 0 &&", "")),
            bug(
                    "TTL_ENDS_LATE",
                    script(NearScriptsTest.class, "shouldEndACopyWhenItsTtlMayHaveEnded"),
                    in("Reading", ".latestMs(", ".earliestMs(")),
            bug(
                    "NO_WITNESSES",
                    script(NearScriptsTest.class, "shouldSendNoGetForMinutesWhenOnlyOtherKeysChange"),
                    in("Witnesses", "mask |= 1 << replica;", "")),
            bug(
                    "LATE_ANSWER_IGNORED",
                    script(NearOutageTest.class, "shouldKeepAllCopiesWhenAnyOneNodeIsSilent"),
                    in("Witnesses", "count(replica, held);", "")),
            bug(
                    "NEWER_ANSWER_COUNTS",
                    script(NearScriptsTest.class, "shouldNotCountAReplicaWhenItsLateAnswerIsNewer"),
                    in("Witnesses", "&& held.compareTo(returned) <= 0", "")),
            bug(
                    "ANY_STORE_COUNTS",
                    script(NearScriptsTest.class, "shouldNotCountAnAnswerWhenItIsFromAnotherStoreThanTheSpan"),
                    in("Span", "&& reply.incarnationHigh() == storeHigh && reply.incarnationLow() == storeLow", "")),
            bug(
                    "SPAN_OUTLASTS_ITS_ROSTER",
                    script(NearScriptsTest.class, "shouldEndAllSpansWhenTheRosterChanges"),
                    in("Span", "&& roster == question.roster()", "")),
            bug(
                    "LOST_WITNESS_NOT_REPLACED",
                    script(NearOutageTest.class, "shouldMissNothingWhenDurableNodesRestartInTurn"),
                    in("Feed", "? Refresh.ROUTINE", "? Refresh.NOT_NEEDED")),
            bug(
                    "KNOWN_GAP_WAITS",
                    script(NearOutageTest.class, "shouldFindAChangeSoonWhenItKnowsOfAGap"),
                    in("Feed", "!copy.hasWitnessesAmong(replicas)", "false")),
            bug(
                    "REFRESH_ADDS_TO_OVERLOAD",
                    script(NearOutageTest.class, "shouldReadNothingInTheBackgroundWhenCallsWaitForTheWindow"),
                    in("Refresher", "|| calls.engine().parts().pressure().holdsCallsBack()", "")),
            bug(
                    "REFRESH_NOT_PACED",
                    script(NearOutageTest.class, "shouldNeverWaitAndReadRarelyWhenABusyKeyIsRefreshedAhead"),
                    in("Copy", "nowNs - refreshNs < 0", "false")),
            bug(
                    "FROZEN_TWICE",
                    script(NearScriptsTest.class, "shouldServeAFrozenCopyOnlyWithinItsStalenessWhenNothingReplacesIt"),
                    in("Copy", "extend(); isFrozen = true;", "isFrozen = false; extend(); isFrozen = true;")),
            bug(
                    "FROZEN_AFTER_ITS_SPAN_GREW",
                    script(NearScriptsTest.class, "shouldFreezeAtTheFormerQuestionWhenANoticeIsLate"),
                    in(
                            "Feed",
                            "final long keyId = notices.getLong();",
                            "final long keyId = notices.getLong(); source.span.askedAt = question.askedAt();")),
            bug("FROZEN_COPY_NEVER_AGES", seed("nearCaches", 4), in("Copy", "if (!isFrozen) {", "{")),
            bug(
                    "OWN_WRITE_SPARES_A_FROZEN_COPY",
                    script(NearScriptsTest.class, "shouldEndAFrozenCopyWhenItsOwnClientWrites"),
                    in("Copies", "copy -> true", "copy -> !copy.isFrozen()")),
            bug(
                    "WATCH_FREEZES",
                    script(NearScriptsTest.class, "shouldShareOneGetWhenManyWatchOneKey"),
                    in("Feeds", "toNanos(1), false)", "toNanos(1), true)")),
            bug(
                    "INVALIDATE_SPARES_A_REFRESH",
                    script(NearOutageTest.class, "shouldVoidAGetInTheBackgroundWhenItsKeyIsInvalidated"),
                    in("Copies", "isAtomic), copy -> copy.feed == feed", "isAtomic), Copy::isFrozen")),
            bug(
                    "SHARED_GET_OUTLASTS_A_TTL",
                    script(NearOutageTest.class, "shouldNotShareAGetWhenItsValueHasExpiredSinceItBegan"),
                    in("KeyLoad", "isOwner() ||", "true ||")),
            bug(
                    "UNUSED_FEED_RUNS",
                    script(NearScriptsTest.class, "shouldAskNoMoreWhenAFeedHasNoCopies"),
                    in("Feed", "copyCount.decrementAndGet();", "")),
            bug(
                    "WATCH_IGNORES_A_GAP",
                    script(NearScriptsTest.class, "shouldReadAgainSoonWhenAKeyChangesBeforeNodesHaveListedIt"),
                    in("KeyWatches", "dropCopy(); wake();", "")),
            bug(
                    "WAITER_NOT_WOKEN",
                    script(NearScriptsTest.class, "shouldWakeTheNextWaiterWhenALeaseWasHeldForLong"),
                    in("LeaseWaiter", "hint.start();", "")),
            bug(
                    "DUPLICATE_NOT_NOTED",
                    script(FeedScriptsTest.class, "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed"),
                    in("NodeReply", "if (isChange &&", "if (isChange && result() != EQUAL &&")),
            bug(
                    "ACCEPT_NOT_NOTED",
                    script(FeedScriptsTest.class, "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed"),
                    in("AtomicExchange", "stepReply.noteEndIn(node.feeds(), step);", "")),
            bug(
                    "NODES_OWN_WRITE_NOT_NOTED",
                    script(FeedScriptsTest.class, "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed"),
                    in("StorageNode", "try { reply.noteEndIn(feeds, request);", "try {")),
            bug(
                    "PROMISE_NOTED",
                    script(FeedScriptsTest.class, "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed"),
                    in("ChangeFeeds", "(isAtomic && !", "(false && !")),
            bug(
                    "NOTICES_DROPPED_WHEN_TOLD",
                    script(FeedScriptsTest.class, "shouldRepeatNoticesWhenAnAnswerIsLost"),
                    in("FeedSubscription", "toldCount = count;", "count = 0;")),
            bug(
                    "EARLY_WRITE_UNNOTED",
                    script(FeedScriptsTest.class, "shouldTellOfAGapWhenAWriteBeganBeforeTheFirstSubscriber"),
                    in("ChangeFeeds", "hasUnknownChange = true;", "")),
            bug(
                    "ANSWER_AMID_AN_ACCEPT",
                    script(FeedScriptsTest.class, "shouldNotAnswerWhenAnAcceptIsUnderWay"),
                    in("BallotFloor", "writes.afterCurrent(action);", "action.run();")),
            bug(
                    "OVERFLOW_IS_NO_GAP",
                    script(FeedScriptsTest.class, "shouldTellOfAGapWhenAClientFallsBehind"),
                    in("FeedSubscription", "firstPosition += count + 1L;", "")),
            bug(
                    "KEY_OUTSIDE_THE_PREFIX_TOLD",
                    script(FeedScriptsTest.class, "shouldTellNothingWhenAKeyIsOutsideThePrefix"),
                    in("SubscriptionIndex", "subscription.covers(key, length)", "true")),
            bug(
                    "OLD_RING_ANSWERED",
                    script(FeedScriptsTest.class, "shouldFailAQuestionWhenTheRingChangesDuringItsHold"),
                    in("NodeReply", "kind == ReplicaRequest.RING_STATE ?", "kind >= ReplicaRequest.RING_STATE ?")),
            bug(
                    "WITNESS_COUNTS_TOO_LONG",
                    seed("nearCaches", 167_680_397),
                    in("Copy", "= feed.staleness.maxNs();", "= feed.staleness.maxNs() * (from == began ? 1 : 2);")));

    private NearBugs() {}
}
