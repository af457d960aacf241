package io.quorate.node.internal;

import io.quorate.node.StoreFacts;
import io.quorate.node.internal.history.BackupMark;
import io.quorate.node.internal.history.RestoreMark;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.StoreRoster.Phase;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.ring.StoredRing;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Where the data of a store or a backup comes from, and how much of it is there.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class StoreOrigin {
    private final @Nullable ClusterHistory history;
    private final @Nullable RingState ring;
    private final @Nullable String servedRing;
    private final boolean lacksData;
    private final boolean awaitsVote;
    private final boolean isUnchangedBackup;
    private final boolean mayHavePurgedUnnoted;
    private final boolean isComplete;
    private final boolean isRestoring;
    private final boolean predatesAtomicKeys;

    private StoreOrigin(final StoreFacts facts) {
        final String text = facts.recall(StoreHistory.FACT);
        final StoreRoster.Summary store = StoreRoster.summaryOf(facts);
        this.history = text == null ? null : StoreHistory.parse(text);
        this.predatesAtomicKeys = text == null || StoreHistory.isStale(text, facts.bootCount());
        this.ring = StoredRing.ringOf(facts);
        this.servedRing = facts.recall(ServedEpoch.FACT);
        this.isRestoring = RestoreMark.isIn(facts);
        this.lacksData = store != null && store.phase() != Phase.VOTED;
        this.awaitsVote = lacksData || (store != null && store.startCount() != facts.bootCount());
        // An older release updates only the fingerprint when the ring changes. The members are then those of an earlier
        // ring.
        final boolean hasOwnRing = ring != null || facts.recall(StoredRing.MEMBERS_FACT) == null;
        this.isUnchangedBackup = lacksData && hasOwnRing && BackupMark.isBackup(facts);
        // An older release purges without recording it. Its backup gets a history when a node starts on it, but that
        // history knows nothing of earlier purges.
        this.mayHavePurgedUnnoted =
                (text != null && StoreHistory.isStale(text, facts.bootCount())) || (isUnchangedBackup && ring == null);
        if (store == null || isUnchangedBackup) {
            this.isComplete = !BackupMark.isIncompleteBackup(facts);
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
     * The facts that a backup keeps. It must keep no others, or a node that starts on it would mistake it for the
     * original store.
     *
     * @param facts those of the store
     * @return facts by name
     */
    public static Map<String, String> factsOfBackup(final StoreFacts facts) {
        final Map<String, String> kept = new TreeMap<>();
        for (final String name :
                List.of(ServedEpoch.FACT, StoredRing.MEMBERS_FACT, StoreHistory.FACT, StoreHistory.RESET_FACT)) {
            final String value = facts.recall(name);
            if (value != null) {
                kept.put(name, value);
            }
        }
        kept.computeIfPresent(StoreHistory.FACT, (name, text) -> StoreHistory.ofBackup(text, facts.bootCount()));
        kept.put(BackupMark.FACT, BackupMark.of(of(facts).isCompleteSource()));
        return kept;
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

    /**
     * Like {@link #isComplete}, but false while a restore fills the store. It then has all that its peers have, but not all keys.
     *
     * @return whether a copy of the store can stand for its member
     * @since 0.10.0
     */
    public boolean isCompleteSource() {
        return isComplete && !isRestoring;
    }

    /** {@return whether the store is new or joining, so that a backup of it is worthless} */
    public boolean lacksData() {
        return lacksData;
    }

    /** {@return whether the store has not voted since it was last opened, so that it may be of any age} */
    public boolean awaitsVote() {
        return awaitsVote;
    }

    /** {@return whether it is a backup on which a node has started, but has only waited} */
    public boolean isUnchangedBackup() {
        return isUnchangedBackup;
    }

    /**
     * Compares the origin of a store at two times. Purged tombstones make no difference.
     *
     * @param other the origin at the other time
     * @return whether cluster, ring and completeness are the same
     */
    public boolean hasSameKeysAs(final StoreOrigin other) {
        return Objects.equals(servedRing, other.servedRing)
                && Objects.equals(history(), other.history())
                && isComplete == other.isComplete
                && isRestoring == other.isRestoring;
    }

    /**
     * {@return whether the cluster may have purged plain tombstones by the time of this data; true if the store cannot tell}
     */
    public boolean mayHavePurged() {
        return history == null || history.plainPurgedUpTo() != 0 || mayHavePurgedUnnoted;
    }

    /** {@return the highest timestamp of an atomic key's record that may have been purged by the time of this data, or 0} */
    public long atomicPurgedUpTo() {
        return history == null ? 0 : history.purgedUpTo();
    }

    /** {@return the number of the latest reset of the clock by the time of this data, or 0} */
    public long clockReset() {
        return history == null ? 0 : history.clockReset();
    }

    /** {@return whether the last node that ran on this data may have been of a release without atomic keys} */
    public boolean predatesAtomicKeys() {
        return predatesAtomicKeys;
    }

    /** {@return the smallest W that an operator has declared for the cluster; 0 if none has} */
    public int writeQuorum() {
        return history == null ? 0 : history.writeQuorum();
    }
}
