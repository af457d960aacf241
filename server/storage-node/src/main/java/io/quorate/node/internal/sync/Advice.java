package io.quorate.node.internal.sync;

import io.quorate.node.internal.history.BackupMark;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.peer.PeerAnswers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.HiddenKeys;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.ring.RingSuccession;
import io.quorate.node.internal.ring.StoredRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.RingState;
import io.quorate.ring.StoreRecord;
import org.jspecify.annotations.Nullable;

/** What a node tells its operator when it cannot get a vote without help. */
final class Advice {

    static final String AWAITS_INIT =
            "its data directory is empty, and no member that answers has data. If the cluster has run before, start the"
                    + " nodes on their real directories: a volume may not be mounted. If it is new, start all members, and run"
                    + " 'quorate cluster init --target URL' once. To fill it from backups, run 'quorate cluster restore' instead";

    private static final String EMPTY_FOLDER =
            "if it is the wrong directory, start this node on its own one, or on an empty one";

    private static final String OLD_COPY =
            "its data directory is out of date, like a volume snapshot, and too few members have a later one."
                    + " If the latest directories still exist, start the nodes on them. If only such copies are left, restart all nodes with"
                    + " --accept-loss: they merge the copies in place. Then remove the option. Writes and deletes since the oldest copy may be undone."
                    + " So may an earlier delete that one member had missed: start all nodes together, and see docs/recovery.md";
    private static final String BEFORE_CLOCK_RESET =
            "its data directory is from before 'quorate cluster reset-clock', so its versions may hide later writes."
                    + " If the other members vote, start it on an empty directory. Otherwise restart all nodes with --accept-loss, and repeat that command";

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final CurrentRing ring;
    private final PeerAnswers answers;
    private final StoreMembership membership;
    private final StoreJoin join;

    Advice(
            final LocalStore store,
            final NodeRing nodeRing,
            final StoreRoster roster,
            final StoreHistory history,
            final CurrentRing ring,
            final PeerAnswers answers,
            final StoreMembership membership,
            final StoreJoin join) {
        this.store = store;
        this.nodeRing = nodeRing;
        this.roster = roster;
        this.history = history;
        this.ring = ring;
        this.answers = answers;
        this.membership = membership;
        this.join = join;
    }

    /** What the operator has to do for a store that waits for its peers; null if waiting may be enough. */
    @Nullable
    String forWaitingStore() {
        final String onRecord = membership.adviceOnRecord();
        if (onRecord != null) {
            return onRecord;
        }
        final PeerAnswer later = answers.laterRing();
        if (later != null) {
            return laterRing(ring.epoch(), later);
        }
        final PeerAnswer hidden = answers.hiddenRing();
        if (hidden != null) {
            return HiddenKeys.advice(hidden.ringEpoch(), ring.epoch());
        }
        final RingState served = StoredRing.ringOf(store.engine().facts());
        // If a member votes in the ring, the ring is right and this store is out of date.
        final boolean isRingRefused = answers.areComplete() && answers.sources().isEmpty();
        if (roster.phase() == StoreRoster.Phase.VOTED && served != null && isRingRefused && membership.isMisplaced()) {
            return RingSuccession.adviceOnRefusal(served, nodeRing.state());
        }
        final PeerAnswer rival = answers.rival();
        if (rival != null && !membership.isBlank()) {
            return otherHistoryAtPeer(history.get(), rival);
        }
        if (history.predatesAClockReset() && !membership.isBlank()) {
            return BEFORE_CLOCK_RESET;
        }
        final String damage = join.damage();
        if (damage != null) {
            return damagedSource(damage);
        }
        // While a member is down, the operator should start it rather than accept a loss.
        if (answers.areComplete() && isOldCopy()) {
            return OLD_COPY;
        }
        return answers.areComplete() && (answers.isClusterOlder() || !membership.isNew()) ? tooFewSources() : null;
    }

    /** A plain copy of a folder, unlike an empty one or a backup. */
    private boolean isOldCopy() {
        return !membership.isBlank()
                && !BackupMark.isBackup(store.engine().facts())
                && (history.hasMissedAPurge() || answers.laterStore() != null || answers.knowLaterWrites());
    }

    /** How a store differs from the later one that its peers know. */
    static String whyOutOfDate(final StoreRecord self, final StoreRecord later) {
        if (StoreRoster.isRetired(later)) {
            return "its member has been left out of the list of members";
        }
        return PeerAnswers.isOutdated(self, later)
                ? "members know generation " + later.generation() + ", start " + later.startCount()
                        + " of its member, this is generation " + self.generation() + ", start " + self.startCount()
                : "its directory is a copy, and members know of writes that came after it";
    }

    static String otherHistoryInSource(final ClusterHistory own, final ClusterHistory recorded, final String location) {
        return "its data directory " + belongsTo(own) + ", but " + location + " records history " + recorded.id()
                + ". The directory is left as it is: " + EMPTY_FOLDER
                + ". If this directory is the real one, stop all nodes,"
                + " delete " + location + ", and start all nodes on their real directories";
    }

    private static String otherHistoryAtPeer(final ClusterHistory own, final PeerAnswer foreign) {
        return "its data directory " + belongsTo(own) + ", but " + foreign.member()
                + " votes in another one. The directory"
                + " is left as it is: " + EMPTY_FOLDER + ". If the others were started on empty directories by mistake,"
                + " stop all nodes, and start all on their real directories. To bring a backup into this cluster, use"
                + " 'quorate cluster restore'";
    }

    private static String belongsTo(final ClusterHistory own) {
        return own.isSettled() ? "belongs to history " + own.id() : "belongs to an older cluster";
    }

    private static String laterRing(final long epoch, final PeerAnswer other) {
        return other.member() + " serves epoch " + other.ringEpoch() + ", this node only " + epoch + ". If the ring's"
                + " source has gone back in time, delete its ring, and create it again with 'quorate cluster init',"
                + " today's members and an --epoch above " + other.ringEpoch() + ". With --peers, give this node the"
                + " same --epoch as the others";
    }

    private String whyTooFew() {
        if (roster.phase() == StoreRoster.Phase.VOTED) {
            return "too few members have their data: the others have started on empty directories, backups or older snapshots";
        }
        return join.mayLackSingleCopies()
                ? "its store may have held the only copy of a write"
                : "too few members have their data";
    }

    private String tooFewSources() {
        return whyTooFew()
                + ". If a data directory is only missing, for example because a volume is not mounted, start that node on"
                + " it. If it is gone for good, restart the waiting nodes with --accept-loss, which keeps every record that is"
                + " left, also in backups that serve as data directories. Or write backups into a new cluster with"
                + " 'quorate cluster restore'";
    }

    private static String damagedSource(final String damage) {
        return damage
                + ", and too few others have them. Restart this node with --accept-loss, on its old data directory if that"
                + " still exists: it then keeps every record that can be read";
    }

    static String lostOrDeleted(final long count) {
        return "its data directory has " + count + " old records that no other member has. They were deleted since, or"
                + " the cluster has lost them. To keep them, restart this node with --accept-loss. To"
                + " drop them, start it on an empty directory";
    }
}
