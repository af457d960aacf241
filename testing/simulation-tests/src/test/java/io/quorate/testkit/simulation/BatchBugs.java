package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;
import static io.quorate.testkit.simulation.SourceBug.seed;

import java.util.List;

/** A bug for each rule of a batch's chunks. */
final class BatchBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "WRITERS_NOT_COMPARED",
                    seed("batchesAsSingles", 11),
                    in("Agreement", "&& reply.writerId() == writerId(key)", "")),
            bug(
                    "TIMESTAMPS_NOT_COMPARED",
                    seed("batches", 5),
                    in("Agreement", "&& reply.timestamp() == timestamp(key)", "")),
            bug(
                    "PREVIOUS_NOT_COMPARED",
                    seed("batchesAsSingles", 25),
                    in("Agreement", "(isGet || hasSamePrevious(key, reply))", "true")),
            bug(
                    "QUORUM_TOO_SMALL",
                    seed("batches", 36),
                    in("Agreement", "replicas, rules.required)", "replicas, rules.required - 1)")),
            bug(
                    "GET_NOT_CONFIRMED",
                    seed("batches", 0),
                    in("Agreement", "(!isGet || rules.needsNoWriteBack(", "(true || rules.needsNoWriteBack(")),
            bug(
                    "VERSION_VOTES_WITHOUT_VALUE",
                    seed("batches", 22),
                    in("Agreement", "(hasValue(key) || result(key) != ReplicaReply.VALUE)", "true")),
            bug(
                    "VOTES_OF_THE_LAST_CHUNK",
                    seed("batches", 1),
                    in("Agreement", "Arrays.fill(ints, 0, keyCount * INTS, 0);", "")),
            bug(
                    "VALUE_OF_ANOTHER_KEY",
                    seed("batches", 1),
                    in("Agreement", "VALUE_OFFSET] = offset;", "VALUE_OFFSET] = 0;")),
            bug(
                    "RESULT_FOR_ANOTHER_KEY",
                    seed("batches", 0),
                    in("PlainBatch", "new Item(first + position)", "new Item(position)")),
            bug(
                    "FOREIGN_STORE_VOTES",
                    seed("batchesAsSingles", 4),
                    in(
                            "ChunkSlot",
                            "(isStoreChecked || keys.topology().node(nodeIndex).isItsStore(high, low))",
                            "true")),
            bug(
                    "ONE_STORE_VOTES_TWICE",
                    script(BatchScriptsTest.class, "shouldGiveOneVoteWhenTwoMembersHaveOneStore"),
                    in("ChunkSends", "!isKnown(high, low)", "true")),
            bug(
                    "MOVING_KEY_ASKS_NEW_MEMBERS_ALONE",
                    seed("batches", 252),
                    in("ChunkSlot", "keys.ring().formerReplicas(keys.ringSlot(key)) != 0", "false")),
            bug(
                    "WRITES_SHARE_A_VERSION",
                    seed("batches", 0),
                    in("ChunkKeys", "key == 0 ? first : clock.next(0)", "first")),
            bug(
                    "HAND_OVER_CHANGES_THE_VERSION",
                    seed("batchesAsSingles", 0),
                    in("HandOver", "slot.request().requestId(sends.requestId(place));", "slot.stamp(0, 0);")),
            bug(
                    "HAND_OVER_TAKES_NEW_ROSTERS",
                    script(BatchScriptsTest.class, "shouldCountNoOldAckWhenARosterChangesBeforeTheHandOver"),
                    in("HandOver", "sends.rosters()", "null")),
            bug(
                    "HAND_OVER_FORGETS_A_DOUBT",
                    seed("batchesAsSingles", 16),
                    in("HandOver", "peer.fate,", "ReplicaListener.NOT_SENT,")),
            bug(
                    "UNLIKE_FAILURES_SHARE_A_RECORD",
                    seed("batchesAsSingles", 30),
                    in("ChunkSends", "peer.fate == fate && peer.code == code", "true")),
            bug(
                    "LATE_DIFFERENCE_NOT_REPAIRED",
                    seed("batchesAsSingles", 1),
                    in("ChunkSlot", "(isLate && !keys.areGets())", "isLate")),
            bug(
                    "LOST_QUORUM_NOT_NOTICED",
                    seed("batchesAsSingles", 16),
                    in("ChunkPhase", "agreement.isPossibleAmong(replicas)", "true")),
            bug(
                    "LOST_VALUE_NOT_FETCHED",
                    seed("batchesAsSingles", 192),
                    in("ChunkSlot", "&& keys.valueReplica(key) != replica", "")),
            bug(
                    "SILENCE_NOT_HANDED_OVER",
                    seed("batchesAsSingles", 2),
                    in("ChunkSlot", "isDue && answer.isUndecided(key)", "false")),
            bug(
                    "HEALTHY_REPLICA_NOT_RETRIED",
                    script(BatchScriptsTest.class, "shouldRetrySoonWhenAHealthyReplicaIsOverloaded"),
                    in("ChunkSlot", "code == ReplicaListener.CODE_NO_VOTE || node.isUnhealthy()", "true")),
            bug(
                    "DOWN_REPLICA_ENDS_CHUNKS",
                    script(BatchScriptsTest.class, "shouldKeepAllKeysInTheirChunkWhenAReplicaIsDown"),
                    in("ChunkSlot", "return waits", "return false")),
            bug(
                    "STRAGGLER_HOLDS_ALL",
                    script(BatchScriptsTest.class, "shouldFreeTheOtherKeysSoonAndSendNothingTwiceWhenOneIsSlow"),
                    in("ChunkSlot", "if (hasStragglerLimit)", "if (true)")),
            bug(
                    "CANCELLED_WRITE_NOT_APPLIED",
                    script(BatchScriptsTest.class, "shouldKeepWhatHasAgreedAndDoubtTheRestWhenACallbackCancels"),
                    in("ChunkAnswer", "isSent && keys.timestamp(key) != 0", "false")),
            bug(
                    "WINDOW_COUNTS_CHUNKS",
                    script(BatchScriptsTest.class, "shouldSendNoMoreThanTheWindowWhenBatchesPileUp"),
                    in("Permit", "window.tryEnter(keys)", "window.tryEnter(1)")),
            bug(
                    "LINGERING_COUNTS_CHUNKS",
                    script(BatchScriptsTest.class, "shouldBoundAndEndItsLingeringWhenAReplicaIsSilent"),
                    in("Shards", "place < slot.weight", "place < 1")));

    private BatchBugs() {}
}
