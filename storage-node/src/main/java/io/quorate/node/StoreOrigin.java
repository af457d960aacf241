package io.quorate.node;

import io.quorate.node.StoreRoster.Phase;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Where the data of a store or a backup comes from, and how much of it is there.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class StoreOrigin {
    /** Only in backups: whether the store was complete. */
    private static final String BACKUP = "backup";

    private static final String COMPLETE = "complete";
    private static final String INCOMPLETE = "incomplete";

    private final @Nullable ClusterHistory history;
    private final @Nullable RingState ring;
    private final boolean lacksData;
    private final boolean isComplete;

    private StoreOrigin(final StoreFacts facts) {
        final String text = facts.recall(StoreHistory.FACT);
        final StoreRoster.Summary store = StoreRoster.summaryOf(facts);
        this.history = text == null ? null : StoreHistory.parse(text);
        this.ring = ServedEpoch.ringOf(facts);
        this.lacksData = store != null && store.phase() != Phase.VOTED;
        if (store == null) {
            this.isComplete = !INCOMPLETE.equals(facts.recall(BACKUP));
        } else {
            this.isComplete =
                    !lacksData && (ring == null || ring.former().isEmpty() || store.completeEpoch() >= ring.epoch());
        }
    }

    /**
     * Reads the facts of a store or a backup.
     *
     * @param facts the facts
     * @return what they say
     */
    public static StoreOrigin of(final StoreFacts facts) {
        return new StoreOrigin(facts);
    }

    /**
     * The facts that a backup keeps. It must keep no others: a node that starts on it would take it for the store itself.
     *
     * @param facts those of the store
     * @return facts by name
     */
    public static Map<String, String> factsOfBackup(final StoreFacts facts) {
        final Map<String, String> kept = new TreeMap<>();
        for (final String name : List.of(ServedEpoch.FACT, ServedEpoch.MEMBERS_FACT, StoreHistory.FACT)) {
            final String value = facts.recall(name);
            if (value != null) {
                kept.put(name, value);
            }
        }
        kept.put(BACKUP, of(facts).isComplete ? COMPLETE : INCOMPLETE);
        return kept;
    }

    /** Whether the facts are those of a backup, whether or not a node has started on it. */
    static boolean isBackup(final StoreFacts facts) {
        return facts.recall(BACKUP) != null;
    }

    /** {@return the ID of the cluster's history; null if the store does not know it, as in those of older releases} */
    public @Nullable UUID history() {
        return history == null || !history.isSettled() ? null : history.id();
    }

    /** {@return the last ring that the store has served; null if an older release has served it} */
    public @Nullable RingState ring() {
        return ring;
    }

    /** {@return whether the store had all keys of its ring, as far as it knew} */
    public boolean isComplete() {
        return isComplete;
    }

    /** {@return whether the store is new or joins, so that a backup of it is worthless} */
    public boolean lacksData() {
        return lacksData;
    }

    /** {@return whether the cluster may have forgotten tombstones by then; true if the store cannot tell} */
    public boolean mayHavePurged() {
        return history == null || history.purgedUpTo() != 0;
    }

    /** {@return the smallest W that an operator has declared for the cluster; 0 if none has} */
    public int writeQuorum() {
        return history == null ? 0 : history.writeQuorum();
    }
}
