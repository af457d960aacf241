package io.quorate.node.internal.history;

import io.quorate.node.StorageEngine;
import io.quorate.node.internal.history.StoreRoster.Phase;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.ClusterHistory.Origin;
import io.quorate.ring.StoreRecord;
import java.util.List;

/**
 * Tells whether another store, or the record in the ring's source, belongs to the same cluster as this store.
 *
 * <p>History IDs decide that. Stores that release 2 has written have none. For them, the proof is a store that both sides know.
 *
 * <p><b>Threads.</b> Thread-safe. Methods that change something wait for the disk.
 */
public final class ClusterIdentity {

    private final StorageEngine engine;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final boolean isBackup;

    public ClusterIdentity(final StorageEngine engine, final StoreRoster roster, final StoreHistory history) {
        this.engine = engine;
        this.roster = roster;
        this.history = history;
        this.isBackup = BackupMark.isBackup(engine.facts());
    }

    /**
     * Whether nothing ties the store to a cluster: it has no record, and has never voted. It may then join any cluster.
     */
    public boolean isBlank() {
        return roster.phase() != Phase.VOTED && engine.entryCount() == 0;
    }

    /**
     * Whether the store may help to bootstrap a cluster. A backup may not, because it proves that a cluster has existed.
     */
    public boolean isNew() {
        return roster.phase() == Phase.NEW && isBlank() && !isBackup;
    }

    /**
     * Decides whether another store belongs to this cluster, and if so merges its history.
     *
     * @param theirs its history
     * @param stores its own store and those that it knows
     * @param hasVoted whether it has voted, so that it knows the stores of its cluster
     * @return false if it belongs to another cluster, or to one that this blank store has not chosen
     */
    public boolean meet(final ClusterHistory theirs, final List<StoreRecord> stores, final boolean hasVoted) {
        final boolean areTheirsSettled = theirs.isSettled();
        if (!(areTheirsSettled && history.isSettled()) && !isRelated(theirs, stores, hasVoted)) {
            return false;
        }

        if (areTheirsSettled && !history.isSettled() && (hasVoted || knowsAnyOf(stores))) {
            // Stores first: a peer that learns the ID from this store must get the initial members with it.
            roster.learn(stores);
            history.adopt(theirs);
        }
        history.merge(theirs);
        return !history.get().contradicts(theirs);
    }

    /** Decides for two stores of which at least one has no ID. */
    private boolean isRelated(final ClusterHistory theirs, final List<StoreRecord> stores, final boolean hasVoted) {
        if (knowsAnyOf(stores)) {
            return true;
        }
        if (isBlank()) {
            return !theirs.isSettled();
        }
        if (roster.phase() == Phase.VOTED || !roster.others().isEmpty()) {
            return !hasVoted;
        }
        // This is a backup, which knows no stores. Having no ID, it cannot be from a cluster that was bootstrapped with
        // one.
        return theirs.origin() != Origin.FOUNDED;
    }

    private boolean knowsAnyOf(final List<StoreRecord> stores) {
        for (final StoreRecord known : roster.stores()) {
            if (stores.stream().anyMatch(other -> other.high() == known.high() && other.low() == known.low())) {
                return true;
            }
        }
        return false;
    }

    /** Makes a blank store part of the given cluster. */
    public void choose(final ClusterHistory settled, final List<StoreRecord> stores) {
        roster.dropOthers();
        roster.learn(stores);
        history.adopt(settled);
    }
}
