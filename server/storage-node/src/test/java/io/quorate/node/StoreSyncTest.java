package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.MemberChange;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PurgeLimits;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.pull.StorePull;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores get, lose and regain their votes. */
@Tag("slow")
class StoreSyncTest extends SyncedNodes {

    // ---- a new cluster

    @Test
    void shouldVoteWhenAllMembersAreNew() {
        startAll();
        run(SECOND_NS);

        assertEquals(List.of(Standing.VOTES, Standing.VOTES, Standing.VOTES), standings());
    }

    @Test
    void shouldWaitAndNameWhoIsMissingWhenAMemberOfANewClusterIsNotThere() {
        start(0, OPTIONS);
        start(1, OPTIONS);
        run(10 * SECOND_NS);

        assertEquals(Standing.ASKING, node(0).standing());
        final String progress = roster(0).progress();
        assertTrue(progress.startsWith("waits for ") && progress.contains("c:1 (is down)"), progress);
    }

    @Test
    void shouldVoteWithoutTheMissingOnlyWhenTheOperatorAcceptsTheLoss() {
        start(0, new SyncOptions(0, PULL_RATE, 5 * SECOND_NS));
        run(4 * SECOND_NS);
        assertEquals(Standing.ASKING, node(0).standing());
        run(2 * SECOND_NS);

        assertEquals(Standing.VOTES, node(0).standing());
    }

    @Test
    void shouldVoteAtOnceWhenAloneInTheRing() {
        final NodeConfig config = NodeConfig.of("a:1", MEMBERS.subList(0, 1));
        final StorageNode alone = new StorageNode(config, new MemoryEngine(env), env);
        new StoreSync(alone, new Peers(0), OPTIONS, env).start();
        run(0);

        assertEquals(Standing.VOTES, alone.standing());
    }

    // ---- a lost store

    @Test
    void shouldGetItsDataBackBeforeItVotes() {
        startAll();
        run(SECOND_NS);
        for (int i = 0; i < 3_000; i++) {
            // Each key is at two of three nodes, as with W = 2.
            store(i % 3, "key-" + i, i + 1);
            store((i + 1) % 3, "key-" + i, i + 1);
        }
        start(2, OPTIONS);
        assertEquals(ReplicaListener.CODE_NO_VOTE, codeOf(2, Caller.reading("key-1")));
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(3_000, node(2).entryCount());
    }

    @Test
    void shouldRefuseTheNumberFromBeforeWhenAStoreIsNew() {
        startAll();
        run(SECOND_NS);
        final int before = roster(0).number();
        final NodeRequest request =
                new NodeRequest().begin(ReplicaRequest.READ).key(bytes("k")).origin(1, 1);
        assertEquals(ReplicaListener.CODE_UNKNOWN, codeOf(0, request.roster(before)));
        start(2, OPTIONS);
        run(SECOND_NS);

        assertTrue(roster(0).number() != before, "the number has not changed");
        assertEquals(ReplicaListener.CODE_STALE_ROSTER, codeOf(0, request.roster(before)));
        assertTrue(new Caller(node(0)).call(request.roster(0)).detail.startsWith("upgrade the client"));
    }

    @Test
    void shouldWaitWhenTooFewOthersVote() {
        startAll();
        run(SECOND_NS);
        nodes[0] = null;
        start(2, OPTIONS);
        run(10 * SECOND_NS);

        assertEquals(Standing.ASKING, node(2).standing());
        assertTrue(roster(2).progress().contains("a:1 (is down)"), roster(2).progress());
    }

    // ---- a store that comes back

    @Test
    void shouldVoteAgainWhenAllMembersRestart() {
        useFiveReplicas();
        startAll();
        run(SECOND_NS);
        for (int i = 0; i < members.size(); i++) {
            nodes[i] = null;
        }
        for (int i = 0; i < members.size(); i++) {
            startAgain(i);
        }
        run(SECOND_NS);

        for (int i = 0; i < members.size(); i++) {
            assertEquals(Standing.VOTES, node(i).standing(), roster(i).progress());
            assertEquals(1, ownStore(i).generation(), "it has lost nothing");
        }
    }

    @Test
    void shouldNotCountAnEmptyStoreAsAWitnessWhenItWasReplacedItself() {
        useFiveReplicas();
        final Disk replaced = replaceTheLastWhileTheFirstIsAway();
        stop(1, 2, 3);
        // One has never heard of the later store, the other one has lost what it knew.
        startAgain(0);
        start(1, OPTIONS);
        bringBack(replaced);
        run(10 * SECOND_NS);
        assertEquals(Standing.ASKING, node(4).standing());
        startAgain(2);
        startAgain(3);
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(4).standing(), roster(4).progress());
        assertEquals(1, node(4).entryCount(), "it lacks what its member has acknowledged");
    }

    @Test
    void shouldHearOfTheLaterStoreWhenThoseWhoMetItHaveLostTheirsSince() {
        useFiveReplicas();
        final Disk replaced = replaceTheLastWhileTheFirstIsAway();
        startAgain(0);
        start(1, OPTIONS);
        run(10 * SECOND_NS);
        assertEquals(Standing.VOTES, node(1).standing(), roster(1).progress());
        stop(2, 3);
        bringBack(replaced);
        run(10 * SECOND_NS);
        assertEquals(Standing.ASKING, node(4).standing());
        startAgain(2);
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(4).standing(), roster(4).progress());
        assertEquals(1, node(4).entryCount(), "it lacks what its member has acknowledged");
    }

    @Test
    void shouldNotVoteEmptyWhenItWasThereAtFirstAndWasReplacedSince() {
        useFiveReplicas();
        fails = call -> call.from().member().equals("e:1");
        startAll();
        run(SECOND_NS);
        assertEquals(Standing.ASKING, node(4).standing());
        fails = call -> false;
        final Disk replaced = replaceTheLastWhileTheFirstIsAway();
        stop(1, 2, 3);
        startAgain(0);
        bringBack(replaced);
        run(10 * SECOND_NS);
        assertEquals(Standing.ASKING, node(4).standing());
        startAgain(1);
        startAgain(2);
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(4).standing(), roster(4).progress());
        assertEquals(1, node(4).entryCount(), "it lacks what its member has acknowledged");
    }

    /** Its count of starts is then above that of the start that it has forgotten. */
    @Test
    void shouldFindThatItWentBackWhenItRestartsTwiceBeforeItAsks() {
        startAll();
        run(SECOND_NS);
        final String image = disks[2].facts.recall("stores");
        startAgain(2);
        run(SECOND_NS);
        store(0, "key", 1);
        disks[2].facts.remember("stores", image);
        disks[2].boots = 1;
        for (int i = 0; i < 3; i++) {
            startAgain(2);
        }
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(1, node(2).entryCount(), "it lacks what it has forgotten");
    }

    @Test
    void shouldJoinFromHalfOfTheReplicasWhenClientsReadFromOne() {
        startAll();
        run(SECOND_NS);
        stop(1);
        start(2, new SyncOptions(1, PULL_RATE, SyncOptions.NEVER));
        run(10 * SECOND_NS);
        assertEquals(Standing.ASKING, node(2).standing(), "no other store that joins may hear of it");
        startAgain(1);
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
    }

    @Test
    void shouldNotAcceptTheLossOfWhatAMemberHasWhenThatOneWaitsToo() {
        startAll();
        run(SECOND_NS);
        store(0, "key", 1);
        stop(0, 1, 2);
        final SyncOptions acceptsLoss = new SyncOptions(0, PULL_RATE, 5 * SECOND_NS);
        startAgain(0);
        start(1, acceptsLoss);
        run(20 * SECOND_NS);
        assertEquals(Standing.ASKING, node(0).standing(), "the one that is down may know a later store of it");
        assertEquals(Standing.ASKING, node(1).standing());
        disks[0].boots++;
        start(0, disks[0], acceptsLoss);
        run(20 * SECOND_NS);

        assertEquals(Standing.VOTES, node(1).standing());
        assertEquals(1, node(1).entryCount());
    }

    // ---- members change

    @Test
    void shouldGetTheKeysOfAMemberWhenItLeaves() {
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        startAll();
        run(SECOND_NS);
        final RingState before = node(0).ringState();
        final RingSnapshot ring = RingSnapshot.of(before, RingConfig.DEFAULT);
        for (int i = 0; i < 3_000; i++) {
            final byte[] key = bytes("key-" + i);
            final int slot = ring.slotOf(ring.hash(key, 0, key.length));
            for (int rank = 0; rank < ring.replicaCount(); rank++) {
                store(ring.replica(slot, rank), "key-" + i, i + 1);
            }
        }
        final RingState changing = MemberChange.begin(before, MEMBERS, 0);
        for (int i = 0; i < 3; i++) {
            assertTrue(node(i).entryCount() < 3_000);
        }
        follow(changing, 0, 1);
        run(10 * SECOND_NS);
        assertTrue(
                obstacles(changing).get(0).startsWith("a:1 has pulled"),
                "c and d may still acknowledge writes of the old ring that b misses: " + obstacles(changing));

        follow(changing, 2);
        run(10 * SECOND_NS);
        assertTrue(obstacles(changing).contains("d:1 has not taken over epoch 2 yet"));

        follow(changing, 3);
        run(10 * SECOND_NS);
        assertEquals(List.of(), obstacles(changing));
        for (int i = 0; i < 3; i++) {
            assertEquals(3_000, node(i).entryCount());
        }
    }

    @Test
    void shouldEndTheRemovalOfADeadMemberWhenFewerReplicasAreLeft() {
        startAll();
        run(SECOND_NS);
        store(0, "only-here", 1);
        stop(2);
        present = MemberChange.begin(node(0).ringState(), MEMBERS.subList(0, 2), 0);
        follow(present, 0, 1);
        run(10 * SECOND_NS);

        final Map<String, RingState> served = Map.of("a:1", node(0).ringState(), "b:1", node(1).ringState());
        assertEquals(List.of(), MemberChange.waitsFor(present, served, true));
        assertEquals(1, node(1).entryCount());
    }

    @Test
    @Tag("full")
    void shouldForgetKeysOfOthersWhenAllTheirReplicasHaveThem() {
        startAll();
        run(SECOND_NS);
        for (int i = 0; i < 3_000; i++) {
            for (int number = 0; number < 3; number++) {
                store(number, "key-" + i, i + 1);
            }
        }
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        present = MemberChange.begin(node(0).ringState(), members, 0);
        follow(present, 0, 1, 2);
        start(3, OPTIONS);
        run(10 * SECOND_NS);
        assertEquals(List.of(), obstacles(present));
        present = MemberChange.finish(present, 0);
        final RingSnapshot ring = RingSnapshot.of(present, placement);
        final int[] owned = new int[4];
        String lost = "";
        for (int i = 0; i < 3_000; i++) {
            final byte[] key = bytes("key-" + i);
            final int slot = ring.slotOf(ring.hash(key, 0, key.length));
            boolean isOfTheFirst = false;
            for (int rank = 0; rank < ring.replicaCount(); rank++) {
                owned[ring.replica(slot, rank)]++;
                isOfTheFirst |= ring.replica(slot, rank) == 0;
            }
            lost = isOfTheFirst ? lost : "key-" + i;
        }
        // No replica has this version.
        store(0, lost, 10_000);
        assertEquals(3_000, keyCount(0));
        follow(present, 0, 1, 2, 3);
        run(60 * SECOND_NS);
        assertEquals(owned[0] + 1, keyCount(0));

        for (int number = 1; number < 4; number++) {
            assertEquals(owned[number], keyCount(number));
            store(number, lost, 10_000);
        }
        run(2 * 86_400 * SECOND_NS);
        assertEquals(owned[0], keyCount(0));
    }

    @Test
    void shouldGiveEachReplicaWhatItHasMissedWithLittleTalkWhenLittleDiffers() {
        startAll();
        run(SECOND_NS);
        for (int i = 0; i < 30_000; i++) {
            for (int number = 0; number < 3; number++) {
                if (i % 1_000 != number) {
                    store(number, "key-" + i, i + 1);
                }
            }
        }
        pulledCount = 0;
        run(120 * SECOND_NS);

        for (int number = 0; number < 3; number++) {
            assertEquals(30_000, keyCount(number));
        }
        assertTrue(pulledCount <= 2 * 90, pulledCount + " keys pulled for 90 missed writes");
        run(10 * SECOND_NS);
        pulledCount = 0;
        callCount = 0;
        run(60 * SECOND_NS);
        assertEquals(0, pulledCount);
        assertTrue(callCount < 3 * 2 * 30, callCount + " calls for one comparison of each node, without hash trees");
    }

    @Test
    void shouldReadNoKeyWhenHashTreesAreTheSame() {
        missEvery(Integer.MAX_VALUE, 3);

        assertEquals(0, repair(RepairScope.DEFAULT).missedCount());
        assertEquals(0, disks[0].scanCount + disks[1].scanCount);
        repair(new RepairScope(0, -1, true));
        assertTrue(disks[1].scanCount > 0);
    }

    @ParameterizedTest
    @CsvSource({"1000, 3", "1, 3", "1000, 1"})
    void shouldPullAllThatItHasMissedWhenItComparesByItsTree(final int every, final int treeCount) {
        missEvery(every, treeCount);

        assertEquals(3_000 / every, repair(RepairScope.DEFAULT).missedCount());
        assertEquals(3_000, keyCount(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void shouldRepairOnlyARangeWhenItIsToldToAndTheRestOnTime(final int treeCount) {
        missEvery(100, treeCount);
        final List<Long> missed = IntStream.rangeClosed(1, 30)
                .mapToObj(i -> bytes("key-" + 100 * i))
                .map(key -> placement.hash().hash(key, 0, key.length))
                .sorted(Long::compareUnsigned)
                .toList();

        assertEquals(
                9,
                repair(new RepairScope(missed.get(10) + 1, missed.get(20) - 1, false))
                        .missedCount());
        assertEquals(
                2,
                repair(new RepairScope(missed.get(10), missed.get(20), false)).missedCount());
        assertEquals(
                1, repair(new RepairScope(missed.get(0), missed.get(0), false)).missedCount());
        run(60 * SECOND_NS);
        assertEquals(3_000, keyCount(0));
    }

    /** The first node misses some of 3,000 keys. The first so many nodes have a tree. */
    private void missEvery(final int every, final int treeCount) {
        startAll();
        run(SECOND_NS);
        for (int i = 1; i <= 3_000; i++) {
            for (int number = i % every == 0 ? 1 : 0; number < 3; number++) {
                store(number, "key-" + i, i);
            }
        }
        Arrays.stream(disks, 0, treeCount).forEach(Disk::plantTree);
    }

    private RepairState repair(final RepairScope scope) {
        final long before = Nodes.partsOf(node(0)).repair(scope).endedCount();
        for (int second = 0; second < 50 && Nodes.partsOf(node(0)).repair(null).endedCount() == before; second++) {
            run(SECOND_NS);
        }
        assertEquals(before + 1, Nodes.partsOf(node(0)).repair(null).endedCount());
        return Nodes.partsOf(node(0)).repair(null);
    }

    @Test
    void shouldNotBeReadyAndSayHowLongWhenItPullsSeveralRangesAtTheThrottle() {
        startAll();
        run(SECOND_NS);
        for (int i = 0; i < 40_000; i++) {
            store(0, "key-" + (10_000 + i), 1);
        }
        final List<Long> pagesAtNs = new ArrayList<>();
        fails = call -> call.limitCount() > 0 && !pagesAtNs.add(nowNs);
        // A thousand keys a second.
        start(2, new SyncOptions(0, 46_000, SyncOptions.NEVER));
        assertNotNull(node(2).notReady());
        run(20 * SECOND_NS);
        assertEquals(StorePull.LANES, Collections.frequency(pagesAtNs, pagesAtNs.get(0)));
        assertTrue(
                String.valueOf(node(2).notReady()).matches(".* about (1[6-9]|2[0-3]) s left there"),
                node(2).notReady());
        run(19 * SECOND_NS);
        assertNotNull(node(2).notReady());
        run(3 * SECOND_NS);

        assertNull(node(2).notReady());
    }

    @Test
    void shouldRepairAllOtherKeysWhenOneRecordIsDamaged() {
        missEvery(1, 0);
        disks[0].damagedTimestamp = 7;

        final RepairState state = repair(RepairScope.DEFAULT);

        assertEquals(2_999, state.missedCount());
        assertEquals(List.of(), state.skipped());
        assertTrue(state.damagedCount() > 0);
    }

    // ---- tombstones that end

    @Test
    void shouldForgetATombstoneWhenAllReplicasHaveItAndItsGraceIsOver() {
        tombstoneGraceMs = 3_600_000;
        startAll();
        run(SECOND_NS);
        for (int number = 0; number < 3; number++) {
            store(number, "deleted", timestamp(0));
            store(number, "kept", timestamp(0));
        }
        // One has missed it.
        delete(0, "deleted", timestamp(1));
        delete(1, "deleted", timestamp(1));
        run(86_400 * SECOND_NS);
        assertEquals(List.of(2, 2, 2), List.of(keyCount(0), keyCount(1), keyCount(2)));

        env.setWallMs(TestEnv.START_WALL_MS + tombstoneGraceMs + 10);
        run(2 * 86_400 * SECOND_NS);
        assertEquals(List.of(1, 1, 1), List.of(keyCount(0), keyCount(1), keyCount(2)));
    }

    @Test
    void shouldForgetOtherTombstonesWhenTheStateOfAPromiseIsDamaged() {
        tombstoneGraceMs = 3_600_000;
        startAll();
        run(SECOND_NS);
        for (int number = 0; number < 3; number++) {
            codeOf(
                    number,
                    new NodeRequest()
                            .begin(ReplicaRequest.PREPARE)
                            .version(timestamp(1), 0)
                            .key(bytes("k")));
            codeOf(
                    number,
                    new NodeRequest()
                            .begin(ReplicaRequest.ACCEPT)
                            .flags(ReplicaRequest.FLAG_TOMBSTONE)
                            .version(timestamp(2), 1)
                            .key(bytes("k")));
            delete(number, "deleted", timestamp(3));
            assertEquals(3, keyCount(number));
            assertTrue(disks[number].keys.mayHaveAtomicKeys());
        }
        disks[0].isUnreadable = timestamp -> timestamp == timestamp(2);

        env.setWallMs(TestEnv.START_WALL_MS + tombstoneGraceMs + 10);
        run(3 * 86_400 * SECOND_NS);

        disks[0].isUnreadable = timestamp -> false;
        assertEquals(2, keyCount(0), "the promise and its state");
    }

    @ParameterizedTest
    @CsvSource({"1,false", "3,false", "3,true"})
    void shouldForgetDeadAtomicKeysWhenPromisesStandAloneOrAboveTheirStates(
            final int count, final boolean purgesPlainKeys) {
        final long graceMs = 3_600_000;
        members = MEMBERS.subList(0, count);
        tombstoneGraceMs = purgesPlainKeys ? graceMs : NodeConfig.KEEP_TOMBSTONES;
        startAll();
        run(SECOND_NS);
        if (!purgesPlainKeys) {
            IntStream.range(0, count)
                    .forEach(number -> Nodes.partsOf(node(number)).purgeAtomicKeysAfter(graceMs));
        }
        final byte[] expired = {AtomicStates.FORMAT, 0, 0, 0, 0, 0, 0, 0, 1};
        codeOf(
                0,
                new NodeRequest()
                        .begin(ReplicaRequest.ACCEPT)
                        .version(timestamp(1), 1)
                        .keyAndValue(bytes("expired"), expired));
        for (final String key : List.of("expired", "absent")) {
            codeOf(
                    0,
                    new NodeRequest()
                            .begin(ReplicaRequest.PREPARE)
                            .version(timestamp(2), 0)
                            .key(bytes(key)));
        }
        delete(0, "plain", timestamp(3));
        assertEquals(4, keyCount(0));

        env.setWallMs(TestEnv.START_WALL_MS + graceMs + 10);
        run(5 * 86_400 * SECOND_NS);

        IntStream.range(0, count).forEach(number -> assertEquals(purgesPlainKeys ? 0 : 1, keyCount(number)));
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void shouldKeepOldPlainValuesWhenOnlyAtomicKeysWerePurged(final boolean isRolledBack) {
        final long graceMs = 3_600_000;
        startAll();
        run(SECOND_NS);
        IntStream.range(0, 3).forEach(number -> Nodes.partsOf(node(number)).purgeAtomicKeysAfter(graceMs));
        codeOf(
                0,
                new NodeRequest()
                        .begin(ReplicaRequest.PREPARE)
                        .version(timestamp(2), 0)
                        .key(bytes("dead")));
        env.setWallMs(TestEnv.START_WALL_MS + graceMs + 10);
        run(5 * 86_400 * SECOND_NS);
        assertEquals(0, keyCount(2));
        assertFalse(new RecordImport(node(2)).origin().mayHavePurged());
        final NodeRequest old = new NodeRequest().begin(ReplicaRequest.STORE).version(timestamp(1), 1);

        if (isRolledBack) {
            final String stores = disks[2].facts.recall("stores");
            startAgain(2);
            run(SECOND_NS);
            store(2, "last copy", timestamp(1));
            final PeerEntry deleted =
                    new PeerEntry(AtomicNames.stateOf(bytes("dead")), false, timestamp(1), 1, bytes("value"));
            StoreTally.run(List.of(deleted), node(2).store()::put, tally -> {});
            assertEquals(2, keyCount(2));
            disks[2].facts.remember("stores", stores);
            restart(2);
            run(10 * SECOND_NS);
        } else {
            codeOf(
                    2,
                    old.keyAndValue(bytes("late"), bytes("value"))
                            .origin(1, node(2).ringState().epoch())
                            .roster(roster(2).number()));
        }

        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(1, keyCount(2));
    }

    @Test
    void shouldCoverPlainKeysWhenEitherPurgeLimitDoes() {
        final long atomic = PurgeLimits.of(timestamp(2), false);
        assertEquals(0, PurgeLimits.forPlainKeys(PurgeLimits.merge(0, atomic)));
        assertTrue(PurgeLimits.forPlainKeys(PurgeLimits.merge(timestamp(1), atomic)) > atomic);
        assertTrue(PurgeLimits.forPlainKeys(PurgeLimits.merge(atomic, timestamp(1))) > atomic);
    }

    @Test
    void shouldKeepATombstoneWhenOneMemberKeepsThemForEver() {
        start(2, OPTIONS);
        tombstoneGraceMs = 3_600_000;
        start(0, OPTIONS);
        start(1, OPTIONS);
        run(SECOND_NS);
        IntStream.range(0, 3).forEach(number -> delete(number, "deleted", timestamp(1)));
        env.setWallMs(TestEnv.START_WALL_MS + 2 * tombstoneGraceMs);
        run(120 * SECOND_NS);

        assertEquals(List.of(1, 1, 1), List.of(keyCount(0), keyCount(1), keyCount(2)));
    }

    @Test
    void shouldKeepTheKeysOfABackupWhenTheyHaveNoOtherReplica() {
        tombstoneGraceMs = 3_600_000;
        placement = placement.withReplicationFactor(1);
        startAll();
        run(SECOND_NS);
        store(2, "key", timestamp(0));
        final String stores = disks[2].facts.recall("stores");
        startAgain(2);
        run(SECOND_NS);
        disks[2].facts.remember("stores", stores);
        restart(2);
        run(10 * SECOND_NS);
        assertEquals(Standing.ASKING, node(2).standing(), "it lacks what it has taken since");
        start(2, disks[2], new SyncOptions(0, PULL_RATE, 5 * SECOND_NS));
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(1, keyCount(2));
    }

    @Test
    void shouldShowNoOldKeyWhenItWasRemovedAndIsAddedAgain() {
        startAll();
        run(SECOND_NS);
        final RingState without =
                MemberChange.finish(MemberChange.begin(node(0).ringState(), MEMBERS.subList(0, 2), 0), 0);
        final RingState adding = MemberChange.begin(without, MEMBERS, 0);
        final NodeRequest read = new NodeRequest()
                .begin(ReplicaRequest.READ)
                .key(bytes("k"))
                .origin(1, adding.epoch())
                .roster(roster(2).number());

        follow(without, 2);
        assertEquals(ReplicaListener.CODE_NO_VOTE, codeOf(2, read), "the client has heard of it first");
        follow(adding, 2);
        assertEquals(ReplicaListener.CODE_NO_VOTE, codeOf(2, read), "it has not begun to join");
    }

    @Test
    void shouldJoinOnlyWhenItIsAddedAgainThoughOthersChangeMeanwhile() {
        startAll();
        run(SECOND_NS);
        final List<NodeDescriptor> others = MEMBERS.subList(0, 2);
        RingState ring = node(0).ringState();
        // Its removal, and then a change that is none of its business.
        for (int change = 0; change < 2; change++) {
            ring = MemberChange.begin(ring, others, 0);
            follow(ring, 0, 1, 2);
            run(10 * SECOND_NS);
            ring = MemberChange.finish(ring, 0);
            follow(ring, 0, 1, 2);
            run(10 * SECOND_NS);
        }
        assertEquals(1, ownStore(2).generation(), "nobody has to witness the join of a store without keys");
        store(0, "written since", timestamp(0));

        follow(MemberChange.begin(ring, MEMBERS, 0), 0, 1, 2);
        run(10 * SECOND_NS);
        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(2, ownStore(2).generation());
        assertEquals(1, keyCount(2));
    }

    @Test
    void shouldNotVoteWhenItsAdditionIsTakenBackBeforeItHasJoined() {
        startAll();
        run(SECOND_NS);
        store(0, "key", timestamp(0));
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        final RingState adding = MemberChange.begin(node(0).ringState(), members, 0);
        present = adding;
        follow(adding, 0, 1, 2);
        fails = PeerCall::fence;
        start(3, OPTIONS);
        run(10 * SECOND_NS);
        final RingState undone = MemberChange.undo(adding, 0);
        follow(undone, 0, 1, 2, 3);
        run(SECOND_NS);
        fails = call -> false;
        run(10 * SECOND_NS);
        assertEquals(Standing.ASKING, node(3).standing());
        assertEquals("has left the ring", roster(3).progress());
        assertEquals(3, roster(0).stores().size(), "a store that only some know could outrank a later one");

        final RingState again = MemberChange.begin(undone, members, 0);
        follow(again, 0, 1, 2, 3);
        run(10 * SECOND_NS);
        assertEquals(List.of(), obstacles(again));
    }

    @Test
    void shouldRefuseALateVersionOnlyOfAKeyThatItDoesNotHold() {
        tombstoneGraceMs = 3_600_000;
        startAll();
        run(SECOND_NS);
        store(0, "held", timestamp(0));
        env.setWallMs(TestEnv.START_WALL_MS + tombstoneGraceMs);
        final NodeRequest late = new NodeRequest()
                .begin(ReplicaRequest.REPAIR)
                .version(timestamp(1), 1)
                .origin(1, 1)
                .roster(roster(0).number());

        assertEquals(ReplicaListener.CODE_OVERLOADED, codeOf(0, late.keyAndValue(bytes("absent"), bytes("v"))));
        assertEquals(ReplicaListener.CODE_UNKNOWN, codeOf(0, late.keyAndValue(bytes("held"), bytes("v"))));
        assertEquals(
                ReplicaListener.CODE_UNKNOWN,
                codeOf(0, late.version(timestamp(tombstoneGraceMs), 1).keyAndValue(bytes("absent"), bytes("v"))));
        // A late delete brings nothing back, and gets must be able to confirm it.
        assertEquals(
                ReplicaListener.CODE_UNKNOWN,
                codeOf(
                        0,
                        late.flags(ReplicaRequest.FLAG_TOMBSTONE)
                                .version(timestamp(1), 1)
                                .key(bytes("deleted"))));
        assertEquals(
                ReplicaListener.CODE_OVERLOADED,
                codeOf(0, late.flags(0).version(timestamp(2), 1).keyAndValue(bytes("deleted"), bytes("v"))),
                "a later delete may have been forgotten");
    }

    @Test
    void shouldTakeOldVersionsOfGetsWhileMembersChange() {
        tombstoneGraceMs = 3_600_000;
        startAll();
        run(SECOND_NS);
        env.setWallMs(TestEnv.START_WALL_MS + tombstoneGraceMs);
        final RingState changing = MemberChange.begin(node(0).ringState(), MEMBERS.subList(0, 2), 0);
        follow(changing, 0);
        final NodeRequest late = new NodeRequest()
                .begin(ReplicaRequest.REPAIR)
                .version(timestamp(1), 1)
                .origin(1, changing.epoch())
                .roster(roster(0).number());

        assertEquals(ReplicaListener.CODE_UNKNOWN, codeOf(0, late.keyAndValue(bytes("absent"), bytes("v"))));
    }

    @Test
    void shouldRefuseRequestsOfTheRingBeforeWhenMembersChange() {
        startAll();
        run(SECOND_NS);
        final NodeRequest request = new NodeRequest()
                .begin(ReplicaRequest.READ)
                .key(bytes("k"))
                .origin(1, 1)
                .roster(roster(0).number());
        assertEquals(ReplicaListener.CODE_UNKNOWN, codeOf(0, request));
        node(0).updateRing(MemberChange.begin(node(0).ringState(), MEMBERS.subList(0, 2), 0)
                .reportedBy("a:1"));

        assertEquals(ReplicaListener.CODE_STALE_EPOCH, codeOf(0, request));
    }

    @Test
    void shouldVoteAgainWhenANewMemberRestartsAndTheOneThatItReplacesIsDead() {
        startAll();
        run(SECOND_NS);
        stop(2);
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        present = MemberChange.begin(node(0).ringState(), List.of(members.get(0), members.get(1), members.get(3)), 0);
        follow(present, 0, 1);
        start(3, OPTIONS);
        run(10 * SECOND_NS);
        assertEquals(Standing.VOTES, node(3).standing(), roster(3).progress());
        startAgain(3);
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(3).standing(), roster(3).progress());
        assertEquals(2, ownStore(3).generation(), "it has lost nothing");
    }

    @Test
    void shouldNotCountAnEmptyStoreAsAWitnessWhenItsMemberCameLater() {
        placement = new RingConfig(RingConfig.DEFAULT.hash(), RingConfig.DEFAULT.vnodesPerWeight(), 4);
        startAll();
        run(SECOND_NS);
        final Disk replaced = disks[2];
        start(2, OPTIONS);
        run(10 * SECOND_NS);
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        present = MemberChange.begin(node(0).ringState(), members, 0);
        follow(present, 0, 1, 2);
        start(3, OPTIONS);
        run(10 * SECOND_NS);
        assertEquals(List.of(), obstacles(present));
        present = MemberChange.finish(present, 0);
        follow(present, 0, 1, 2, 3);
        run(SECOND_NS);
        stop(0, 1, 2);
        start(3, OPTIONS);
        disks[2] = replaced;
        startAgain(2);
        run(10 * SECOND_NS);
        assertEquals(
                Standing.ASKING, node(2).standing(), "all that have met its later store are down, or have lost theirs");
        startAgain(0);
        startAgain(1);
        run(10 * SECOND_NS);

        assertEquals(3, ownStore(2).generation(), "it joins after the later store");
    }

    // ---- trouble on the way

    @Test
    @Tag("full")
    void shouldPullOnePageAtATimeWhenAConnectionBreaksAgainBetweenTwoPages() {
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        members.add(NodeDescriptor.of("e:1"));
        startAll();
        run(SECOND_NS);
        for (int i = 0; i < 3_000; i++) {
            for (int number = 0; number < 4; number++) {
                store(number, "key-" + i, i + 1);
            }
        }
        final SyncOptions slow = new SyncOptions(0, 100, SyncOptions.NEVER);
        start(4, slow);
        final long beganNs = nowNs;
        while (node(4).standing() != Standing.VOTES) {
            run(SECOND_NS);
        }
        final long neededNs = nowNs - beganNs;
        final long all = node(4).entryCount();

        start(4, slow);
        // The last member is pulled from, so that the pull from it goes on at once.
        run(neededNs / 10 * 8);
        final int[] handshakes = new int[1];
        fails = call -> {
            final boolean isPage = call.limitCount() > 0;
            handshakes[0] += isPage || call.fence() ? 0 : 1;
            return isPage ? handshakes[0] == 0 : handshakes[0] == 2 && !call.fence();
        };
        run(neededNs / 10 * 2 - SECOND_NS);
        assertEquals(Standing.JOINING, node(4).standing(), "two pulls at once: one may end before the other has all");
        run(neededNs);

        assertEquals(Standing.VOTES, node(4).standing());
        assertEquals(all, node(4).entryCount());
    }

    @Test
    void shouldNotAcceptALossWhenAMemberIsAwayForAMoment() {
        startAll();
        run(SECOND_NS);
        for (int i = 0; i < 3_000; i++) {
            store(i % 2, "key-" + i, i + 1);
        }
        // 8 s for each of the two others.
        start(2, new SyncOptions(0, 9_000, 5 * SECOND_NS));
        run(12 * SECOND_NS);
        final int[] calls = new int[1];
        fails = call -> calls[0]++ == 0;
        run(60 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(3_000, node(2).entryCount());
    }

    @Test
    void shouldVoteWhenItsDiskHasRoomAgain() {
        startAll();
        run(SECOND_NS);
        start(2, OPTIONS);
        disks[2].isFull = true;
        run(10 * SECOND_NS);
        assertEquals(Standing.ASKING, node(2).standing());
        disks[2].isFull = false;
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
    }

    @Test
    void shouldNotAskEverMoreOftenWhenAMemberCannotFence() {
        startAll();
        run(SECOND_NS);
        disks[0].isFull = true;
        start(2, OPTIONS);
        callCount = 0;
        run(60 * SECOND_NS);

        assertTrue(callCount < 500, callCount + " calls");
    }

    @Test
    void shouldJoinWhenItsStoreIsFromAnEarlierJoin() {
        startAll();
        run(SECOND_NS);
        start(2, new SyncOptions(0, 1, SyncOptions.NEVER));
        store(0, "key", 1);
        run(SECOND_NS);
        assertEquals(Standing.JOINING, node(2).standing());
        final String joining = disks[2].facts.recall("stores");
        disks[2].boots = 2;
        restart(2);
        run(10 * SECOND_NS);
        disks[2].facts.remember("stores", joining);
        final int before = roster(0).number();
        final int own = roster(2).number();
        restart(2);
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
        assertTrue(roster(0).number() != before, "the others still take requests that count on what was lost");
        assertTrue(roster(2).number() != own, "its own number is the one from before");
    }

    @Test
    void shouldJoinWhenItsStoreWentBackAndStartedTwiceBeforeAnybodyAnswered() {
        startAll();
        run(SECOND_NS);
        final String stores = disks[2].facts.recall("stores");
        disks[2].boots = 2;
        restart(2);
        run(SECOND_NS);
        assertEquals(1, ownStore(2).generation());

        disks[2].facts.remember("stores", stores);
        fails = call -> true;
        restart(2);
        run(SECOND_NS);
        disks[2].boots = 3;
        fails = call -> false;
        restart(2);
        run(10 * SECOND_NS);

        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(2, ownStore(2).generation(), "it lacks what it took at its second start, which the others know");
    }
}
