package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.MemberChange;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import io.quorate.transport.ReplicaListener;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator makes a mistake, reads the advice, and follows it. No key may be missing afterwards. */
class OperatorSlipTest extends SyncedNodes {
    private static final int KEYS = 300;
    private static final long GRACE_MS = 3_600_000;
    private static final SyncOptions ACCEPTS_LOSS = new SyncOptions(0, PULL_RATE, 5 * SECOND_NS);

    // ---- founding

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAgreeOnOneHistoryWhenTheClusterIsFounded(final boolean hasSource) {
        source = hasSource ? new Source() : null;
        found();

        assertNotNull(historyOf(0));
        assertEquals(List.of(historyOf(0), historyOf(0)), List.of(historyOf(1), historyOf(2)));
        if (source != null) {
            assertEquals(historyOf(0), source.record.history().id());
        }
    }

    @Test
    void shouldFoundTheClusterWhenTheSourceMayNotBeWritten() {
        source = new Source();
        source.isReadOnly = true;
        found();

        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldNotFoundAgainWhenAllStartOnEmptyFoldersAndTheSourceRemembers() {
        source = new Source();
        final Disk[] real = found();
        startAll();
        settle();
        assertNobodyVotes();
        assertAdvice("start that node on it");

        putBackOneByOne(real);
        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldLeaveTheRealFoldersAloneWhenEmptyOnesHaveFoundedAnotherCluster() {
        final Disk[] real = found();
        final UUID history = historyOf(0);
        startAll();
        settle();
        assertNotEquals(history, historyOf(0));
        store(1, "of the other cluster", 1);
        final String stores = real[0].facts.recall("stores");
        putBack(real, 0);
        settle();
        assertEquals(Standing.ASKING, node(0).standing());
        assertEquals(stores, real[0].facts.recall("stores"));
        assertAdvice("stop all nodes, and start all on their real directories");

        stop(0, 1, 2);
        putBackOneByOne(real);
        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldGiveNoVoteToFoldersOfAnotherClusterWhenTheyOutnumberTheRealOnes() {
        final Disk[] foreign = found();
        final Disk[] real = found();
        putBack(foreign, 0);
        putBack(foreign, 1);
        settle();
        assertEquals(List.of(Standing.ASKING, Standing.ASKING, Standing.VOTES), standings());
        assertAdvice("start this node on its own one");

        putBack(real, 0);
        putBack(real, 1);
        settle();
        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldJoinWhenTheFolderOfAnotherClusterIsReplacedByAnEmptyOne() {
        final Disk[] foreign = found();
        found();
        putBack(foreign, 0);
        settle();
        assertAdvice("or on an empty one");
        assertEquals(1, ownStore(1).generation());

        start(0, OPTIONS);
        settle();
        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldVoteAgainWhenTheRecordOfAMistakenFoundingIsDeleted() {
        source = new Source();
        final Disk[] real = found();
        source = new Source();
        startAll();
        settle();
        putBackOneByOne(real);
        assertNobodyVotes();
        assertAdvice("delete the record, and start all nodes on their real directories");

        source = new Source();
        putBackOneByOne(real);
        assertAllVoteWithAllKeys();
        assertEquals(historyOf(0), source.record.history().id());
    }

    @Test
    void shouldNotRememberTheRingOfAnotherClusterWhenItsFolderIsStartedThere() {
        final Disk[] foreign = found();
        present = raised(node(0).ringState(), 20);
        found();
        putBack(foreign, 0);
        settle();

        assertEquals(
                1, Objects.requireNonNull(StoreOrigin.of(foreign[0]).ring()).epoch());
    }

    // ---- empty folders

    @Test
    void shouldDisplaceNoStoreWhenTwoStartOnEmptyFoldersAndGoBack() {
        final Disk[] real = found();
        start(0, OPTIONS);
        start(1, OPTIONS);
        settle();
        putBack(real, 0);
        putBack(real, 1);
        settle();

        assertAllVoteWithAllKeys();
        assertEquals(
                List.of(1, 1), List.of(ownStore(0).generation(), ownStore(1).generation()));
    }

    @Test
    void shouldGiveOldFoldersNoVoteWhenAllHaveBeenReplacedOneByOne() {
        source = new Source();
        final Disk[] old = found();
        for (int number = 0; number < 3; number++) {
            start(number, OPTIONS);
            settle();
        }
        stop(0, 1, 2);
        putBackOneByOne(old);

        assertNobodyVotes();
    }

    @Test
    void shouldWaitForItsOperatorWhenTheOnlyReplicaIsEmpty() {
        placement = placement.withReplicationFactor(1);
        final Disk[] real = found();
        start(0, OPTIONS);
        settle();
        assertEquals(Standing.ASKING, node(0).standing());
        assertAdvice("the only copy");

        putBack(real, 0);
        settle();
        assertAllVoteWithAllKeys();
        start(0, ACCEPTS_LOSS);
        settle();
        assertEquals(Standing.VOTES, node(0).standing());
    }

    @Test
    void shouldWaitForItsOperatorWhenAnyNodeWasToldThatClientsWriteToOneReplica() {
        found();
        assertEquals(2, clusterOf(0).safeWriteQuorum());
        disks[2].boots++;
        start(2, disks[2], OPTIONS.withWriteQuorum(1));
        settle();
        assertEquals(1, clusterOf(0).safeWriteQuorum());

        startAgain(2);
        start(0, OPTIONS);
        settle();
        assertEquals(Standing.ASKING, node(0).standing());
        start(0, ACCEPTS_LOSS);
        settle();
        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldReadAsManyReplicasAsTheClusterRemembersWhenItsOwnOptionIsMissing() {
        useFiveReplicas();
        IntStream.range(0, 5).forEach(number -> start(number, new SyncOptions(4, 1 << 20, SyncOptions.NEVER)));
        settle();
        store(3, "on the lost store and this one", 1);
        stop(3);
        start(4, OPTIONS);
        settle();
        assertEquals(Standing.ASKING, node(4).standing());
        startAgain(3);
        settle();

        assertEquals(Standing.VOTES, node(4).standing());
        assertEquals(1, keyCount(4));
    }

    // ---- rings

    @Test
    void shouldNotJoinWhenOthersServeALaterRingThanItsSource() {
        source = new Source();
        found();
        final RingState later = raised(node(0).ringState(), 3);
        follow(later, 0, 1, 2);
        start(2, OPTIONS);
        settle();
        assertEquals(Standing.ASKING, node(2).standing());
        assertAdvice("an --epoch above 3");

        follow(raised(later, 4), 0, 1, 2);
        settle();
        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldRefuseARingAndItsClientsWhenNoChangeHasLedToIt() {
        source = new Source();
        found();
        final RingState right = node(0).ringState();
        final RingState wrong = withOtherWeight(right);
        final IllegalArgumentException refusal = assertThrows(
                IllegalArgumentException.class, () -> Nodes.partsOf(node(0)).followRing(wrong.reportedBy("a:1")));
        assertTrue(refusal.getMessage()
                .endsWith("above 3, the same settings as before, and these members: a:1, b:1, c:1"));
        final NodeRequest read = Caller.reading("key-1").roster(roster(0).number());
        assertEquals(ReplicaListener.CODE_NO_VOTE, codeOf(0, read.origin(1, wrong.epoch())));
        assertEquals(ReplicaListener.CODE_UNKNOWN, codeOf(0, read.origin(1, right.epoch())));
        present = wrong;
        startAgain(1);
        settle();
        assertEquals(Standing.ASKING, node(1).standing());
        assertAdvice("these members: a:1, b:1, c:1");

        IntStream.range(0, 3).forEach(number -> Nodes.partsOf(node(number))
                .followRing(raised(right, 4).reportedBy(members.get(number).name())));
        settle();
        assertAllVoteWithAllKeys();
        assertEquals(ReplicaListener.CODE_UNKNOWN, codeOf(0, read.origin(1, 4)));
    }

    @Test
    void shouldMoveAWriteWhenOnlyTheMemberThatLeavesHasIt() {
        found();
        store(2, "written with W = 1", 1);
        members = new ArrayList<>(MEMBERS);
        members.add(NodeDescriptor.of("d:1"));
        present = MemberChange.begin(node(0).ringState(), List.of(members.get(0), members.get(1), members.get(3)), 0);
        follow(present, 0, 1);
        start(3, OPTIONS);
        settle();
        follow(present, 2);
        assertFalse(obstacles(present).isEmpty(), "the new member has yet to read the one that leaves");
        settle();

        assertEquals(List.of(), obstacles(present));
        assertEquals(KEYS + 1, keyCount(3));
    }

    // ---- backups

    @Test
    void shouldPullOnlyWhatABackupLacksWhenItIsRestored() {
        found();
        final Disk backup = backupOf(0);
        store(1, "later", 1);
        pulledCount = 0;
        start(0, backup, OPTIONS);
        settle();

        assertEquals(Standing.VOTES, node(0).standing());
        assertEquals(KEYS + 1, keyCount(0));
        assertTrue(pulledCount < KEYS / 10, pulledCount + " keys pulled");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSpreadTheKeysOfOneBackupWhenAllDisksAreLostAndTheLossIsAccepted(final boolean hasSource) {
        source = hasSource ? new Source() : null;
        found();
        final Disk backup = backupOf(0);
        startAll();
        disks[0] = backup;
        restart(0);
        settle();
        assertNobodyVotes();
        assertAdvice("restart the waiting nodes with --accept-loss");

        IntStream.range(0, 3).forEach(number -> start(number, disks[number], ACCEPTS_LOSS));
        settle();
        assertAllVoteWithAllKeys();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepADeletedKeyDeletedWhenAnOldBackupStartsWithOtherOptions(final boolean acceptsLoss) {
        final Disk backup = backupBeforeAPurge();
        tombstoneGraceMs = NodeConfig.KEEP_TOMBSTONES;
        stop(2);
        start(0, backup, OPTIONS);
        settle();
        assertEquals(KEYS + 1, keyCount(0), "nothing goes before its replacement is complete");
        startAgain(2);
        start(0, backup, acceptsLoss ? ACCEPTS_LOSS : OPTIONS);
        settle();

        assertAllVoteWithAllKeys();
        final NodeRequest late = Caller.storing("deleted", "v", timestamp(0), 1).origin(1, 1);
        assertEquals(
                ReplicaListener.CODE_OVERLOADED, codeOf(0, late.roster(roster(0).number())));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetTheOperatorDecideWhenOldRecordsMayBeLostOrDeleted(final boolean keeps) {
        source = new Source();
        backupBeforeAPurge();
        startAgain(0);
        settle();
        final Disk real = disks[0];
        IntStream.range(0, 3).forEach(number -> start(number, ACCEPTS_LOSS));
        settle();
        disks[0] = real;
        startAgain(0);
        settle();
        assertEquals(Standing.ASKING, node(0).standing());
        assertEquals(KEYS, keyCount(0));
        assertAdvice(KEYS + " old records that no other member has");

        start(0, keeps ? real : new Disk(new MemoryEngine(env)), keeps ? ACCEPTS_LOSS : OPTIONS);
        settle();
        assertEquals(Standing.VOTES, node(0).standing());
        assertEquals(keeps ? KEYS : 0, keyCount(0));
    }

    /** A backup of the first node, with one key that has been deleted since, and whose tombstones are gone. */
    private Disk backupBeforeAPurge() {
        tombstoneGraceMs = GRACE_MS;
        found();
        IntStream.range(0, 3).forEach(number -> store(number, "deleted", timestamp(0)));
        final Disk backup = backupOf(0);
        IntStream.range(0, 3).forEach(number -> delete(number, "deleted", timestamp(1)));
        env.setWallMs(TestEnv.START_WALL_MS + 2 * GRACE_MS);
        run(2 * 86_400 * SECOND_NS);
        assertAllVoteWithAllKeys();
        return backup;
    }

    @Test
    void shouldKeepEveryRecordOfABackupWhenItMayHaveTheOnlyCopies() {
        final Disk backup = backupBeforeAPurge();
        start(0, backup, ACCEPTS_LOSS.withWriteQuorum(1));
        settle();

        assertEquals(Standing.VOTES, node(0).standing());
        assertEquals(KEYS + 1, keyCount(0));
    }

    @Test
    void shouldNotEmptyABackupWhenNothingSaysThatItIsOfThisCluster() {
        tombstoneGraceMs = GRACE_MS;
        foundByAnOlderRelease();
        IntStream.range(0, 3).forEach(this::startAgain);
        settle();
        store(0, "only in the backup", 1);
        final Disk backup = backupOf(0);
        backup.remember(StoreHistory.FACT, null);
        start(0, backup, OPTIONS);
        settle();

        assertEquals(KEYS + 1, keyCount(0));
        assertAdvice("1 old records that no other member has");
    }

    @Test
    void shouldSayWhatToDoWhenASingleNodeStartsOnABackupWithoutAHistory() {
        members = MEMBERS.subList(0, 1);
        found();
        final Disk backup = backupOf(0);
        backup.remember(StoreHistory.FACT, null);
        disks[0] = backup;
        restart(0);
        settle();
        assertAdvice("--accept-loss");

        start(0, backup, ACCEPTS_LOSS);
        settle();
        assertAllVoteWithAllKeys();
    }

    @Test
    void shouldAssumeAPurgeWhenAnOlderReleaseHasRunTheStoreInBetween() {
        tombstoneGraceMs = GRACE_MS;
        found();
        startAgain(0);
        assertFalse(StoreOrigin.of(disks[0]).mayHavePurged());
        disks[0].boots++;
        startAgain(0);

        assertTrue(StoreOrigin.of(disks[0]).mayHavePurged());
    }

    @Test
    void shouldRemoveADeadMemberWhenItMayHaveSingleCopiesAndTheLossIsAccepted() {
        found();
        stop(2);
        present = MemberChange.begin(node(0).ringState(), MEMBERS.subList(0, 2), 0);
        for (int number = 0; number < 2; number++) {
            disks[number].boots++;
            start(number, disks[number], OPTIONS.withWriteQuorum(1));
        }
        settle();
        assertTrue(roster(0).completeEpoch() < present.epoch());
        assertTrue(roster(0).progress().endsWith("c:1"), roster(0).progress());

        for (int number = 0; number < 2; number++) {
            disks[number].boots++;
            start(number, disks[number], ACCEPTS_LOSS);
            settle();
            assertEquals(present.epoch(), roster(number).completeEpoch());
            assertEquals(KEYS, keyCount(number));
        }
    }

    // ---- damage

    @Test
    void shouldKeepTheRestOfItsOwnDamagedFolderWhenTheLossIsAccepted() {
        found();
        final Disk backup = backupOf(0);
        backup.damagedTimestamp = KEYS + 1;
        store(1, "lands on a damaged record", KEYS + 1);
        start(0, backup, ACCEPTS_LOSS);
        settle();

        assertEquals(Standing.VOTES, node(0).standing());
        assertEquals(KEYS, keyCount(0));
    }

    @Test
    void shouldTakeARangeElsewhereWhenASourceCannotReadIt() {
        useFiveReplicas();
        found();
        disks[0].isUnreadable = timestamp -> timestamp % 50 == 0;
        start(4, OPTIONS);
        settle();

        assertEquals(Standing.VOTES, node(4).standing());
        assertEquals(KEYS, keyCount(4));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameTheDamageAndKeepAllElseWhenTooFewCanReadARange(final boolean hasOldFolder) {
        final Disk[] real = found();
        IntStream.range(0, KEYS).forEach(key -> store(0, "only-" + key, KEYS + key + 1));
        disks[0].isUnreadable = timestamp -> timestamp == KEYS + 7;
        start(2, OPTIONS);
        settle();
        assertEquals(Standing.JOINING, node(2).standing());
        assertAdvice("a:1 cannot read its records with tokens");

        start(2, hasOldFolder ? real[2] : disks[2], ACCEPTS_LOSS);
        settle();
        assertEquals(Standing.VOTES, node(2).standing());
        assertEquals(2 * KEYS - 1, keyCount(2));
    }

    // ---- stores without a history

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGetAHistoryWhenTheLastMemberIsUpgraded(final boolean hasSource) {
        foundByAnOlderRelease();
        source = hasSource ? new Source() : null;
        for (int number = 0; number < 3; number++) {
            assertTrue(number == 0 || historyOf(0) == null);
            startAgain(number);
            run(30 * SECOND_NS);
        }

        assertAllVoteWithAllKeys();

        assertNotNull(historyOf(0));
        assertEquals(List.of(historyOf(0), historyOf(0)), List.of(historyOf(1), historyOf(2)));
        assertTrue(source == null || source.record.history().id().equals(historyOf(0)));
    }

    @Test
    void shouldLeaveAFolderWithoutAHistoryAloneWhenTheUpgradeBeganOnEmptyFolders() {
        final Disk[] real = foundByAnOlderRelease();

        startAll();
        settle();
        putBack(real, 0);
        settle();
        assertEquals(Standing.ASKING, node(0).standing());
        assertEquals(1, ownStore(0).generation());

        stop(0, 1, 2);
        putBackOneByOne(real);
        assertAllVoteWithAllKeys();
    }

    private Disk[] foundByAnOlderRelease() {
        final Disk[] found = found();
        stopAndForgetHistories();
        return found;
    }

    // ---- helpers

    /** Founds a cluster on new disks, gives every node every key, and returns the disks. */
    private Disk[] found() {
        startAll();
        settle();
        for (int number = 0; number < members.size(); number++) {
            for (int key = 0; key < KEYS; key++) {
                store(number, "key-" + key, key + 1);
            }
        }
        return Arrays.copyOf(disks, members.size());
    }

    private Disk backupOf(final int number) {
        final Disk backup = new Disk(new MemoryEngine(env));
        StoreOrigin.factsOfBackup(disks[number]).forEach(backup::remember);
        final StorageNode writer = new StorageNode(node(number).config(), backup.engine(), env);
        final List<PeerEntry> entries = new ArrayList<>();
        node(number).store().page(new byte[0], new byte[0], Integer.MAX_VALUE, true, entries);
        StoreTally.run(entries, writer.store()::put, tally -> assertEquals(entries.size(), tally.changedCount()));
        return backup;
    }

    private void putBack(final Disk[] folders, final int number) {
        disks[number] = folders[number];
        startAgain(number);
    }

    private void putBackOneByOne(final Disk[] folders) {
        for (int number = 0; number < folders.length; number++) {
            putBack(folders, number);
            settle();
        }
    }

    /** Shorter than the wait for the first repair, which would hide what a join has missed. */
    private void settle() {
        run(15 * SECOND_NS);
    }

    private static RingState raised(final RingState ring, final long epoch) {
        return new RingState(false, epoch, null, ring.members(), ring.former(), ring.fingerprintText(), 0, null);
    }

    private static RingState withOtherWeight(final RingState ring) {
        final List<NodeDescriptor> other = new ArrayList<>(ring.nodes());
        other.set(0, other.get(0).withWeight(8));
        return MemberChange.finish(MemberChange.begin(ring, other, 0), 0);
    }

    private ClusterFacts clusterOf(final int number) {
        return Objects.requireNonNull(node(number).ringState().cluster());
    }

    private UUID historyOf(final int number) {
        return clusterOf(number).history();
    }

    private void assertAdvice(final String part) {
        assertTrue(advice.stream().anyMatch(text -> text.contains(part)), advice::toString);
    }

    private void assertNobodyVotes() {
        assertEquals(List.of(Standing.ASKING, Standing.ASKING, Standing.ASKING), standings());
    }

    private void assertAllVoteWithAllKeys() {
        for (int number = 0; number < members.size(); number++) {
            assertEquals(Standing.VOTES, node(number).standing(), roster(number).progress());
            assertEquals(KEYS, keyCount(number));
        }
    }
}
