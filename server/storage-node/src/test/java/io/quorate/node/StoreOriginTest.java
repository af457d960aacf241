package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.ServedEpoch;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.history.BackupMark;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.Standing;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the facts of stores and backups say, as nodes have written them. */
class StoreOriginTest extends SyncedNodes {

    @BeforeEach
    void foundCluster() {
        tombstoneGraceMs = 3_600_000;
        startAll();
        run(15 * SECOND_NS);
    }

    private Disk backupOf(final Disk store) {
        final Disk backup = new Disk(new MemoryEngine(env));
        StoreOrigin.factsOfBackup(store).forEach(backup::remember);
        return backup;
    }

    @Test
    void shouldAssumeAPurgeAlsoInItsBackupWhenAnOlderReleaseHasRunTheStoreLast() {
        assertFalse(StoreOrigin.of(backupOf(disks[0])).mayHavePurged());
        stop(0);

        disks[0].boots++;

        assertTrue(StoreOrigin.of(disks[0]).mayHavePurged());
        assertTrue(StoreOrigin.of(backupOf(disks[0])).mayHavePurged());
        assertTrue(StoreOrigin.of(backupOf(backupOf(disks[0]))).mayHavePurged());
    }

    @Test
    void shouldAwaitAVoteWhenTheNodeHasRestartedAlone() {
        assertFalse(StoreOrigin.of(disks[0]).awaitsVote());
        stop(0, 1, 2);

        startAgain(0);
        run(15 * SECOND_NS);

        assertEquals(Standing.ASKING, node(0).standing());
        assertTrue(StoreOrigin.of(disks[0]).awaitsVote());
    }

    @Test
    void shouldBeACompleteBackupOnlyUntilItsNodeJoins() {
        stop(0, 1, 2);
        disks[0] = backupOf(disks[0]);
        startAgain(0);
        run(15 * SECOND_NS);
        final StoreOrigin waiting = StoreOrigin.of(disks[0]);
        assertTrue(waiting.isUnchangedBackup() && waiting.isComplete() && waiting.lacksData());

        startAgain(1);
        startAgain(2);
        run(60 * SECOND_NS);

        assertEquals(Standing.VOTES, node(0).standing());
        assertFalse(BackupMark.isBackup(disks[0]));
    }

    @Test
    void shouldHaveTheSameKeysWhenOnlyTombstonesWereForgotten() {
        final StoreOrigin before = StoreOrigin.of(disks[0]);
        new StoreHistory(disks[0].engine(), 0, StoreRoster.Phase.VOTED, history -> {})
                .notePurge(List.of(new PeerEntry(new byte[1], true, 5, 1, new byte[0])), true);

        assertTrue(StoreOrigin.of(disks[0]).mayHavePurged());
        assertTrue(before.hasSameKeysAs(StoreOrigin.of(disks[0])));
        disks[0].remember(ServedEpoch.FACT, "2 other");
        assertFalse(before.hasSameKeysAs(StoreOrigin.of(disks[0])));
    }
}
