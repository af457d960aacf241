package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the checks of local copies and the change feed: each rule is broken in a copy of the real classes, and a test must fail. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class NearBugTest {

    private static final long FIRST_SEED = 167_680_393;
    private static final int MAX_SEEDS = 150;

    @SuppressWarnings("ImmutableEnumChecker") // an edit never changes
    enum Bug {
        ONE_WITNESS_IS_ENOUGH(
                "shouldEndACopyWhenOneOfTwoWitnessesIsSilent",
                in("Copy", "neededWitnesses = candidates.needed();", "")),
        ANY_REPLICA_IS_A_WITNESS(
                "shouldNotCountAReplicaWhenItHasNotAnsweredTheGet",
                in("Copy", "&& (replicas & 1 << replica) != 0", "")),
        GAP_IGNORED("shouldEndACopyWhenItsWitnessesHaveHadAGap", in("Feed", "|| FeedFields.isGap(reply)", "")),
        AGE_FROM_THE_ANSWER(
                "shouldGoByTheQuestionWhenItsAnswerIsLate",
                in("Feed", "span.askedAt = question.askedAt();", "span.askedAt = Moment.now(env);")),
        RUNNING_GET_KEPT(
                "shouldDropARunningGetWhenANoticeOvertakesIt", in("Copy", "&& versionId != foundId", "&& false")),
        EVERY_NOTICE_OUTLASTED(
                "shouldDropACopyAtOnceWhenAnotherClientWrites", in("Copy", "&& noticedId == versionId", "")),
        OWN_PUT_IGNORED(
                "shouldDropACopyBeforeItsCallerResumesWhenItsOwnClientWrites",
                in("OperationSlot", "request.dropCopies(operation, accounting);", "")),
        OWN_CHANGE_IGNORED(
                "shouldDropACopyBeforeItsCallerResumesWhenItsOwnClientWrites",
                in("OperationAccounting", "|| operation == OperationCodes.ATOMIC_WRITE", "")),
        WALL_CLOCK_IGNORED(
                "shouldEndACopyWhenEitherClockSaysSo", in("Moment", "&& nowMs - wallMs < ageNs / NS_PER_MS", "")),
        MONOTONIC_CLOCK_IGNORED("shouldEndACopyWhenEitherClockSaysSo", in("Moment", "nowNs - ns < ageNs &&", "")),
        TTL_ENDS_LATE("shouldEndACopyWhenItsTtlMayHaveEnded", in("CopyReads", ".latestMs(", ".earliestMs(")),
        NO_WITNESSES("shouldSendNoGetForMinutesWhenOnlyOtherKeysChange", in("Copy", "found.add(span);", "")),
        UNUSED_FEED_RUNS("shouldAskNoMoreWhenAFeedHasNoCopies", in("Feed", "copyCount.decrementAndGet();", "")),
        WATCH_IGNORES_A_GAP(
                "shouldReadAgainSoonWhenAKeyChangesBeforeNodesHaveListedIt",
                in("KeyWatches", "dropCopy(); wake();", "")),
        WAITER_NOT_WOKEN("shouldWakeTheNextWaiterWhenALeaseWasHeldForLong", in("LeaseWaiter", "hint.start();", "")),
        DUPLICATE_NOT_NOTED(
                "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed",
                in("NodeReply", "if (isChange &&", "if (isChange && result() != EQUAL &&")),
        ACCEPT_NOT_NOTED(
                "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed",
                in("AtomicExchange", "stepReply.noteEndIn(node.feeds(), step);", "")),
        NODES_OWN_WRITE_NOT_NOTED(
                "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed",
                in("StorageNode", "try { reply.noteEndIn(feeds, request);", "try {")),
        PROMISE_NOTED(
                "shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed",
                in("ChangeFeeds", "(isAtomic && !", "(false && !")),
        NOTICES_DROPPED_WHEN_TOLD(
                "shouldRepeatNoticesWhenAnAnswerIsLost", in("FeedSubscription", "toldCount = count;", "count = 0;")),
        EARLY_WRITE_UNNOTED(
                "shouldTellOfAGapWhenAWriteBeganBeforeTheFirstSubscriber",
                in("ChangeFeeds", "hasUnknownChange = true;", "")),
        ANSWER_AMID_AN_ACCEPT(
                "shouldNotAnswerWhenAnAcceptIsUnderWay",
                in("BallotFloor", "writes.afterCurrent(action);", "action.run();")),
        OVERFLOW_IS_NO_GAP(
                "shouldTellOfAGapWhenAClientFallsBehind", in("FeedSubscription", "firstPosition += count + 1L;", "")),
        KEY_OUTSIDE_THE_PREFIX_TOLD(
                "shouldTellNothingWhenAKeyIsOutsideThePrefix",
                in("SubscriptionIndex", "subscription.covers(key, length)", "true")),
        OLD_RING_ANSWERED(
                "shouldFailAQuestionWhenTheRingChangesDuringItsHold",
                in("NodeReply", "kind == ReplicaRequest.RING_STATE ?", "kind >= ReplicaRequest.RING_STATE ?")),
        WITNESS_COUNTS_TOO_LONG(
                "simulate",
                in("Copy", "span.askedAt.isWithin(maxStalenessNs,", "span.askedAt.isWithin(2 * maxStalenessNs,"));

        final Edit edit;
        private final String check;

        Bug(final String check, final Edit edit) {
            this.check = check;
            this.edit = edit;
        }
    }

    @ParameterizedTest
    @EnumSource(value = Bug.class, mode = EnumSource.Mode.EXCLUDE, names = "WITNESS_COUNTS_TOO_LONG")
    void shouldCatchItWhenABugIsPlanted(final Bug bug, @TempDir final Path classes) throws Exception {
        PlantedSource.assertCaught(
                bug.name(), List.of(bug.edit), classes, bug.check, NearScriptsTest.class, FeedScriptsTest.class);
    }

    /** The seeds of {@link NearSimulationTest} rotate, and all of them might miss this bug. */
    @Test
    void shouldFindAStaleReadWhenAWitnessCountsTooLong(@TempDir final Path classes) throws Exception {
        final Bug bug = Bug.WITNESS_COUNTS_TOO_LONG;
        try (URLClassLoader planted = PlantedSource.load(List.of(bug.edit), classes)) {
            final String found = PinnedSeed.find(
                    bug,
                    FIRST_SEED,
                    MAX_SEEDS,
                    seed -> PlantedSource.failureOf(planted, NearBugTest.class, bug.check, seed));

            System.out.println(bug + ": " + found.lines().findFirst().orElseThrow());
        }
    }

    /** Runs on the planted classes. */
    void simulate(final Long seed) {
        assertEquals(List.of(), new NearSimulation(seed).run().violations);
    }
}
