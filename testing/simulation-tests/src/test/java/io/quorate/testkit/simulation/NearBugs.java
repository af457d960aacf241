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
                    in("Copy", "neededWitnesses = candidates.needed();", "")),
            bug(
                    "ANY_REPLICA_IS_A_WITNESS",
                    script(NearScriptsTest.class, "shouldNotCountAReplicaWhenItHasNotAnsweredTheGet"),
                    in("Copy", "&& (replicas & 1 << replica) != 0", "")),
            bug(
                    "GAP_IGNORED",
                    script(NearScriptsTest.class, "shouldEndACopyWhenItsWitnessesHaveHadAGap"),
                    in("Feed", "|| FeedFields.isGap(reply)", "")),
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
                    in("Copy", "&& noticedId == versionId", "")),
            bug(
                    "OWN_PUT_IGNORED",
                    script(NearScriptsTest.class, "shouldDropACopyBeforeItsCallerResumesWhenItsOwnClientWrites"),
                    in("OperationSlot", "request.dropCopies(operation, accounting);", "")),
            bug(
                    "OWN_CHANGE_IGNORED",
                    script(NearScriptsTest.class, "shouldDropACopyBeforeItsCallerResumesWhenItsOwnClientWrites"),
                    in("OperationAccounting", "|| operation == OperationCodes.ATOMIC_WRITE", "")),
            bug(
                    "WALL_CLOCK_IGNORED",
                    script(NearScriptsTest.class, "shouldEndACopyWhenEitherClockSaysSo"),
                    in("Moment", "&& nowMs - wallMs < ageNs / NS_PER_MS", "")),
            bug(
                    "MONOTONIC_CLOCK_IGNORED",
                    script(NearScriptsTest.class, "shouldEndACopyWhenEitherClockSaysSo"),
                    in("Moment", "nowNs - ns < ageNs &&", "")),
            bug(
                    "TTL_ENDS_LATE",
                    script(NearScriptsTest.class, "shouldEndACopyWhenItsTtlMayHaveEnded"),
                    in("CopyReads", ".latestMs(", ".earliestMs(")),
            bug(
                    "NO_WITNESSES",
                    script(NearScriptsTest.class, "shouldSendNoGetForMinutesWhenOnlyOtherKeysChange"),
                    in("Copy", "found.add(span);", "")),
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
                    seed("nearCaches", 167_680_393),
                    in("Copy", "span.askedAt.isWithin(maxStalenessNs,", "span.askedAt.isWithin(2 * maxStalenessNs,")));

    private NearBugs() {}
}
