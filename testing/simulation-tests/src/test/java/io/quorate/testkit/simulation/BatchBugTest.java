package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the checks of batches: each rule of a chunk is broken in a copy of the real classes, and must be missed. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class BatchBugTest {

    private static final int MAX_SEEDS = 300;

    private record Check(Class<?> test, String method, OptionalLong firstSeed) {}

    @SuppressWarnings("ImmutableEnumChecker") // both fields are records of constants
    enum Bug {
        WRITERS_NOT_COMPARED(asSingles(11), in("Agreement", "&& reply.writerId() == writerId(key)", "")),
        TIMESTAMPS_NOT_COMPARED(simulation(5), in("Agreement", "&& reply.timestamp() == timestamp(key)", "")),
        PREVIOUS_NOT_COMPARED(asSingles(25), in("Agreement", "(isGet || hasSamePrevious(key, reply))", "true")),
        QUORUM_TOO_SMALL(simulation(6), in("Agreement", "replicas, rules.required)", "replicas, rules.required - 1)")),
        GET_NOT_CONFIRMED(
                simulation(0),
                in("Agreement", "(!isGet || rules.needsNoWriteBack(", "(true || rules.needsNoWriteBack(")),
        VERSION_VOTES_WITHOUT_VALUE(
                simulation(22), in("Agreement", "(hasValue(key) || result(key) != ReplicaReply.VALUE)", "true")),
        VOTES_OF_THE_LAST_CHUNK(simulation(1), in("Agreement", "Arrays.fill(ints, 0, keyCount * INTS, 0);", "")),
        VALUE_OF_ANOTHER_KEY(simulation(1), in("Agreement", "VALUE_OFFSET] = offset;", "VALUE_OFFSET] = 0;")),
        RESULT_FOR_ANOTHER_KEY(simulation(0), in("PlainBatch", "new Item(first + position)", "new Item(position)")),
        FOREIGN_STORE_VOTES(asSingles(4), in("ChunkSlot", "(isStoreChecked || node.isItsStore(high, low))", "true")),
        ONE_STORE_VOTES_TWICE(
                script("shouldGiveOneVoteWhenTwoMembersHaveOneStore"), in("ChunkSends", "!isKnown(high, low)", "true")),
        MOVING_KEY_ASKS_NEW_MEMBERS_ALONE(
                simulation(252), in("ChunkSlot", "keys.ring().formerReplicas(keys.ringSlot(key)) == 0", "true")),
        WRITES_SHARE_A_VERSION(simulation(0), in("ChunkKeys", "key == 0 ? first : clock.next(0)", "first")),
        HAND_OVER_CHANGES_THE_VERSION(
                asSingles(0),
                in("HandOver", "slot.request().requestId(sends.requestId(key));", "setup.stamp(slot.state(), 0, 0);")),
        HAND_OVER_TAKES_NEW_ROSTERS(
                script("shouldCountNoOldAckWhenARosterChangesBeforeTheHandOver"),
                in("HandOver", "sends.rosters()", "null")),
        HAND_OVER_FORGETS_A_DOUBT(asSingles(16), in("HandOver", "peer.fate,", "ReplicaListener.NOT_SENT,")),
        UNLIKE_FAILURES_SHARE_A_RECORD(
                asSingles(30), in("ChunkSends", "peer.fate == fate && peer.code == code", "true")),
        LATE_DIFFERENCE_NOT_REPAIRED(asSingles(1), in("ChunkSlot", "(isLate && !keys.areGets())", "isLate")),
        LOST_QUORUM_NOT_NOTICED(asSingles(16), in("ChunkSlot", "&& agreement.isPossibleAmong(others)", "")),
        LOST_VALUE_NOT_FETCHED(asSingles(192), in("ChunkSlot", "&& keys.valueReplica(key) != replica", "")),
        SILENCE_NOT_HANDED_OVER(asSingles(2), in("ChunkSlot", "isDue && answer.isUndecided(key)", "false")),
        HEALTHY_REPLICA_NOT_RETRIED(
                script("shouldRetrySoonWhenAHealthyReplicaIsOverloaded"),
                in("ChunkSlot", "code == ReplicaListener.CODE_NO_VOTE || node.isUnhealthy()", "true")),
        DOWN_REPLICA_ENDS_CHUNKS(
                script("shouldKeepAllKeysInTheirChunkWhenAReplicaIsDown"),
                in("ChunkSlot", "return waits", "return false")),
        STRAGGLER_HOLDS_ALL(
                script("shouldFreeTheOtherKeysSoonAndSendNothingTwiceWhenOneIsSlow"),
                in("ChunkSlot", "if (hasStragglerLimit)", "if (true)")),
        CANCELLED_WRITE_NOT_APPLIED(
                script("shouldKeepWhatHasAgreedAndDoubtTheRestWhenACallbackCancels"),
                in("ChunkAnswer", "isSent && !keys.areGets()", "false")),
        WINDOW_COUNTS_CHUNKS(
                script("shouldSendNoMoreThanTheWindowWhenBatchesPileUp"),
                in("ChunkSlot", "window.tryEnter(weight)", "window.tryEnter(1)")),
        LINGERING_COUNTS_CHUNKS(
                script("shouldBoundAndEndItsLingeringWhenAReplicaIsSilent"),
                in("Shards", "place < slot.weight", "place < 1"));

        private final Check check;
        final Edit edit;

        Bug(final Check check, final Edit edit) {
            this.check = check;
            this.edit = edit;
        }

        private static Check script(final String method) {
            return new Check(BatchScriptsTest.class, method, OptionalLong.empty());
        }

        /** The search begins at a seed that finds the bug. */
        private static Check simulation(final long firstSeed) {
            return new Check(BatchBugTest.class, "simulate", OptionalLong.of(firstSeed));
        }

        private static Check asSingles(final long firstSeed) {
            return new Check(BatchAsSinglesTest.class, "compare", OptionalLong.of(firstSeed));
        }
    }

    @ParameterizedTest
    @EnumSource(Bug.class)
    void shouldCatchItWhenABugIsPlanted(final Bug bug, @TempDir final Path classes) throws Exception {
        try (URLClassLoader planted = PlantedSource.load(List.of(bug.edit), classes)) {
            final Check check = bug.check;
            final String found = check.firstSeed.isEmpty()
                    ? PlantedSource.failureOf(planted, check.test, check.method)
                    : PinnedSeed.find(
                            bug,
                            check.firstSeed.getAsLong(),
                            MAX_SEEDS,
                            seed -> PlantedSource.failureOf(planted, check.test, check.method, seed));

            assertNotNull(found, "nothing has caught it");
            System.out.println(bug + ": " + found.lines().findFirst().orElseThrow());
        }
    }

    /** Runs on the planted classes. The simulation throws if a key is decided twice, or late. */
    void simulate(final Long seed) {
        try {
            assertEquals(
                    List.of(),
                    Simulation.runWithBatches(BatchSimulationTest.optionsOf(seed))
                            .violations());
        } catch (final IllegalStateException e) {
            throw new AssertionError(String.valueOf(e.getCause()), e);
        }
    }
}
