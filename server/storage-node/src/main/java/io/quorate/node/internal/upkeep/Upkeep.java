package io.quorate.node.internal.upkeep;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.cleanup.Cleanup;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.store.LocalStore;
import java.util.Set;

/**
 * The background work of a store that votes. It first gets the keys that a change of members gives it. Only then does
 * it repair and reclaim. Dead atomic keys have their own schedule.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}, except {@link #repairState} and {@link #compactionState}.
 */
public final class Upkeep {

    private final RingMove move;
    private final KeyReclaim reclaim;
    private final ReplicaRepair repair;
    private final RestartComparison afterRestart;
    private final Cleanup cleanup;
    private final Compaction compaction;

    public Upkeep(
            final LocalStore store,
            final NodeRing nodeRing,
            final StoreRoster roster,
            final StoreHistory history,
            final CurrentRing ring,
            final Peers peers,
            final SyncOptions options) {
        this.reclaim = new KeyReclaim(store, nodeRing, roster, ring, peers, options.reclaimAfterNs());
        this.repair = new ReplicaRepair(
                store,
                nodeRing,
                roster,
                new TombstonePurge(store, roster, history, ring, peers, options),
                ring,
                peers,
                options);
        this.afterRestart = new RestartComparison(store, ring, peers, repair);
        this.cleanup = new Cleanup(store, history, ring, peers, options.repairEveryNs());
        this.compaction = new Compaction(store, ring, peers, reclaim, repair::hasKeptOldValues);
        this.move = new RingMove(roster, history, ring, store, peers, options, this::onAllKeys);
    }

    /**
     * Begins in the current ring.
     *
     * @param read the members that a join has just read in this ring
     */
    public void begin(final Set<String> read) {
        cleanup.begin();
        afterRestart.begin();
        move.begin(read);
    }

    /** Call it on any thread, before the store can vote. */
    public void compareAfterRestart() {
        afterRestart.require();
    }

    /** A join has brought the store up to date. */
    public void noteJoin() {
        afterRestart.cancel();
    }

    /** For a store that pulls: what expires meanwhile may be the space that it needs. */
    public void beginExpiry() {
        cleanup.beginExpiry();
    }

    private void onAllKeys() {
        reclaim.begin();
        repair.begin();
    }

    /** Stops all work that drops keys, since a later ring may need them. The callback runs once no key is being dropped. */
    public void pauseForLaterRing(final Runnable callback) {
        compaction.stop(Compaction.CHANGING);
        afterRestart.stop();
        repair.stop();
        reclaim.stop(callback);
    }

    public void stop() {
        compaction.stop(Compaction.NO_VOTE);
        move.stop();
        cleanup.stop();
        afterRestart.stop();
        repair.stop();
        reclaim.stop(() -> {});
    }

    public RepairState repairState() {
        return repair.state();
    }

    /** Starts a repair, unless one is running or members are changing. */
    public void repairNow(final RepairScope scope) {
        repair.beginNow(scope);
    }

    public CompactionState compactionState() {
        return compaction.state();
    }

    /** Begins a compaction, in place of any other. Its state tells if it cannot. */
    public void compactNow(final long id, final long ringEpoch, final boolean votes) {
        compaction.begin(id, ringEpoch, votes);
    }

    /** What a store that has just got its vote reports as its progress. */
    public String firstProgress() {
        return move.firstProgress();
    }
}
