package io.quorate.node;

import io.quorate.node.ClusterHistory.Origin;
import io.quorate.node.StoreRoster.Phase;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether another store, or the record in the ring's source, belongs to the same cluster as this store.
 *
 * <p>History IDs decide that. Stores of older releases have none. Then the proof is a store that both sides know.
 *
 * <p><b>Threads.</b> Thread-safe. Methods that change something wait for the disk.
 */
final class Lineage {

    private final StorageEngine engine;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final boolean isBackup;

    Lineage(final StorageEngine engine, final StoreRoster roster, final StoreHistory history) {
        this.engine = engine;
        this.roster = roster;
        this.history = history;
        this.isBackup = StoreOrigin.isBackup(engine.facts());
    }

    /** Whether the store has nothing that ties it to a cluster: no record, and no vote in its past. It may join any. */
    boolean isBlank() {
        return roster.phase() != Phase.VOTED && engine.entryCount() == 0;
    }

    /** Whether the store may help to found a cluster. A backup may not: it proves that there was one. */
    boolean isNew() {
        return roster.phase() == Phase.NEW && isBlank() && !isBackup;
    }

    /**
     * Judges another store, and takes over what it knows if it is of this cluster.
     *
     * @param told its history, or null if its release has none
     * @param stores its own store and those that it knows
     * @param hasVoted whether it has voted, so that it knows the stores of its cluster
     * @return false if it is of another cluster, or of one that this blank store has not chosen
     */
    boolean meet(final @Nullable ClusterHistory told, final List<StoreRecord> stores, final boolean hasVoted) {
        final boolean isToldSettled = told != null && told.isSettled();
        if (!(isToldSettled && history.isSettled()) && !isRelated(told, stores, hasVoted)) {
            return false;
        }
        if (told == null) {
            return true;
        }
        if (isToldSettled && !history.isSettled() && (hasVoted || sharesAStoreWith(stores))) {
            // First: whoever hears of the ID from this store has to find the founders with it.
            roster.learn(stores);
            history.adopt(told);
        }
        history.hear(told);
        return !history.get().contradicts(told);
    }

    /** For two sides of which at least one has no ID. */
    private boolean isRelated(
            final @Nullable ClusterHistory told, final List<StoreRecord> stores, final boolean hasVoted) {
        if (sharesAStoreWith(stores)) {
            return true;
        }
        if (isBlank()) {
            return told == null || !told.isSettled();
        }
        if (roster.phase() == Phase.VOTED || !roster.others().isEmpty()) {
            return !hasVoted;
        }
        // A backup knows no stores. One without an ID cannot be from a cluster that has always had one.
        return told == null || told.origin() != Origin.FOUNDED;
    }

    private boolean sharesAStoreWith(final List<StoreRecord> stores) {
        for (final StoreRecord known : roster.stores()) {
            if (stores.stream().anyMatch(other -> other.high() == known.high() && other.low() == known.low())) {
                return true;
            }
        }
        return false;
    }

    /** Makes a blank store one of this cluster. */
    void choose(final ClusterHistory settled, final List<StoreRecord> stores) {
        roster.forgetOthers();
        roster.learn(stores);
        history.adopt(settled);
    }
}
