package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of a running node's directory comes back, as a node's store or in a restore. */
class OldCopyTest extends SyncedNodes {
    private static final long GRACE_MS = 3_600_000;
    private static final String MARKS = "write-marks";
    private static final List<Standing> ALL_VOTE = List.of(Standing.VOTES, Standing.VOTES, Standing.VOTES);

    @Test
    void shouldKeepAKeyDeletedWhenOneNodeStartsOnACopyFromBeforeItsPurge() {
        tombstoneGraceMs = GRACE_MS;
        found();
        final Runnable rollBack = snapshot(2);
        deleteAndPurge();
        rollBack.run();
        run(2 * HOUR_NS);

        assertEquals(ALL_VOTE, standings());
        assertEquals(List.of(0, 0, 0), List.of(keyCount(0), keyCount(1), keyCount(2)));
    }

    @Test
    void shouldVoteAsTheyAreWhenNodesWereDownWhileAnotherTriedToPurge() {
        tombstoneGraceMs = GRACE_MS;
        found();
        IntStream.range(0, 3).forEach(number -> delete(number, "key", timestamp(1)));
        stop(1, 2);
        env.setWallMs(TestEnv.START_WALL_MS + 2 * GRACE_MS);
        run(48 * HOUR_NS);
        assertTrue(StoreOrigin.of(disks[0]).mayHavePurged());
        startAgain(1);
        startAgain(2);
        tick(2);

        assertNobodyHasJoined();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCatchUpBeforeItVotesWhenItStartsOnARecentCopy(final boolean doOthersRestart) {
        found();
        tick(1);
        final Runnable rollBack = snapshot(2);
        store(0, "later", timestamp(1));
        store(2, "later", timestamp(1));
        tick(2);
        if (doOthersRestart) {
            startAgain(0);
            startAgain(1);
        }
        rollBack.run();
        final List<Integer> keysAtVote = new ArrayList<>();
        Nodes.partsOf(node(2)).onStanding(standing -> {
            if (standing == Standing.VOTES) {
                keysAtVote.add(keyCount(2));
            }
        });
        run(15 * SECOND_NS);

        assertEquals(List.of(2), keysAtVote.stream().distinct().toList());
    }

    @Test
    void shouldNameTheCopyAndMergeInPlaceWhenTooFewHaveALaterOne() {
        found();
        final List<Runnable> rollBacks = List.of(snapshot(1), snapshot(2));
        IntStream.range(0, 3).forEach(number -> store(number, "later", timestamp(1)));
        tick(2);
        rollBacks.forEach(Runnable::run);
        tick(2);
        assertEquals(List.of(Standing.VOTES, Standing.ASKING, Standing.ASKING), standings());
        assertTrue(advice.stream().anyMatch(text -> text.contains("like a volume snapshot")), advice::toString);

        IntStream.range(0, 3)
                .forEach(number -> start(number, disks[number], new SyncOptions(0, PULL_RATE, 5 * SECOND_NS)));
        tick(2);
        assertEquals(ALL_VOTE, standings());
        assertEquals(List.of(2, 2), List.of(keyCount(1), keyCount(2)));
    }

    @Test
    void shouldVoteAsItIsWhenNothingWasWrittenSinceTheCopy() {
        found();
        tick(3);
        final Runnable rollBack = snapshot(2);
        tick(3);
        rollBack.run();
        tick(1);

        assertNobodyHasJoined();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldVoteAsTheyAreWhenNodesAreKilledAfterWrites(final int killedCount) {
        found();
        for (int round = 0; round < 4; round++) {
            for (int number = 0; number < 3; number++) {
                store(number, "key", timestamp(round + 1));
            }
            tick(round);
            IntStream.range(0, killedCount).forEach(this::startAgain);
            run(SECOND_NS);
            assertNobodyHasJoined();
        }
    }

    @Test
    void shouldTellNoMarkWhenTheDiskHasNotTakenIt() {
        found();
        disks[2].isFull = true;
        tick(2);
        disks[2].isFull = false;
        startAgain(2);
        tick(1);

        assertNobodyHasJoined();
    }

    @Test
    void shouldVoteAsItIsWhenAReleaseWithoutMarksHasRunInBetween() {
        found();
        tick(2);
        final String marks = Objects.requireNonNull(disks[2].recall(MARKS));
        startAgain(2);
        run(SECOND_NS);
        store(2, "later", timestamp(1));
        run(20 * SECOND_NS);
        assertEquals(marks, disks[2].recall(MARKS));
        startAgain(2);
        tick(2);

        assertNobodyHasJoined();
    }

    @Test
    void shouldRefuseTheValuesOfABackupWhenALaterDeleteIsPurgedDuringTheRestore() {
        tombstoneGraceMs = GRACE_MS;
        found();
        final List<PeerEntry> backup = recordsOf(0);
        assertNull(restore(backup, TestEnv.START_WALL_MS));
        deleteAndPurge();

        assertNotNull(restore(backup, TestEnv.START_WALL_MS));
        assertEquals(0, keyCount(0));
        assertNull(restore(backup, TestEnv.START_WALL_MS + GRACE_MS), "a backup from after all purged deletes");
        assertEquals(1, keyCount(0));
    }

    private RecordImport.@Nullable Refusal restore(final List<PeerEntry> records, final long backupMs) {
        final RingState ring = node(0).ringState();
        final AtomicReference<RecordImport.@Nullable Refusal> outcome = new AtomicReference<>();
        new RecordImport(node(0))
                .take(
                        ring.epoch(),
                        String.valueOf(ring.fingerprintText()),
                        records,
                        true,
                        backupMs,
                        (refusal, effects) -> outcome.set(refusal));
        return outcome.get();
    }

    private void found() {
        startAll();
        run(SECOND_NS);
        IntStream.range(0, 3).forEach(number -> store(number, "key", timestamp(0)));
    }

    private void deleteAndPurge() {
        IntStream.range(0, 3).forEach(number -> delete(number, "key", timestamp(1)));
        env.setWallMs(TestEnv.START_WALL_MS + 2 * GRACE_MS);
        run(48 * HOUR_NS);
        assertEquals(List.of(0, 0, 0), List.of(keyCount(0), keyCount(1), keyCount(2)));
    }

    /** What a server does every ten seconds. */
    private void tick(final int times) {
        for (int i = 0; i < times; i++) {
            for (int number = 0; number < 3; number++) {
                syncs[number].markWrites();
                syncs[number].compareClocks();
            }
            run(10 * SECOND_NS);
        }
    }

    /** Copies a store. The result restarts its node on that copy. */
    private Runnable snapshot(final int number) {
        final Disk disk = disks[number];
        final List<PeerEntry> records = recordsOf(number);
        final List<Runnable> facts = new ArrayList<>();
        for (final String name : List.of("stores", "history", MARKS)) {
            final String value = disk.recall(name);
            facts.add(() -> disk.remember(name, value));
        }
        return () -> {
            StoreTally.run(recordsOf(number), node(number).store()::drop, tally -> {});
            StoreTally.run(records, node(number).store()::put, tally -> {});
            assertEquals(records.size(), keyCount(number));
            facts.forEach(Runnable::run);
            startAgain(number);
        };
    }

    private List<PeerEntry> recordsOf(final int number) {
        final List<PeerEntry> records = new ArrayList<>();
        node(number).store().page(new byte[0], new byte[0], Integer.MAX_VALUE, true, records);
        return records;
    }

    private void assertNobodyHasJoined() {
        assertEquals(ALL_VOTE, standings());
        IntStream.range(0, 3).forEach(number -> assertEquals(1, ownStore(number).generation()));
    }
}
