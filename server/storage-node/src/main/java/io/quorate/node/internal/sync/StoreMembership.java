package io.quorate.node.internal.sync;

import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.HistorySource;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.ClusterIdentity;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.peer.PeerAnswers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.ring.StoreRecord;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which cluster a store belongs to, and whether it has kept up with that cluster's ring. It also keeps the record in
 * the ring's source up to date.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class StoreMembership {

    private final @Nullable HistorySource source;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final ClusterIdentity identity;
    private final PeerAnswers answers;
    private final NodeRing nodeRing;
    private final CurrentRing ring;

    /** What {@link #recordSelf} has last sent. */
    private HistoryRecord recorded = HistoryRecord.EMPTY;

    StoreMembership(
            final @Nullable HistorySource source,
            final StoreRoster roster,
            final StoreHistory history,
            final ClusterIdentity identity,
            final PeerAnswers answers,
            final NodeRing nodeRing,
            final CurrentRing ring) {
        this.source = source;
        this.roster = roster;
        this.history = history;
        this.identity = identity;
        this.answers = answers;
        this.nodeRing = nodeRing;
        this.ring = ring;
    }

    /** False if the members are fixed at the node's start. */
    boolean hasSource() {
        return source != null;
    }

    // ---- the cluster

    /** Whether the store has no record and has never voted, so that it may join any cluster. */
    boolean isBlank() {
        return identity.isBlank();
    }

    /** Whether the store may help to bootstrap a cluster. */
    boolean isNew() {
        return identity.isNew();
    }

    /**
     * Lets a blank store adopt the cluster that the ring's source records, or else one that its peers belong to.
     *
     * @return whether the store has changed its cluster, so that the answers so far do not count
     */
    boolean chooseCluster() {
        if (!identity.isBlank()) {
            return false;
        }
        final HistoryRecord record = record();
        final PeerAnswer better = record.history().isSettled() ? null : answers.betterCluster();
        if (better != null) {
            identity.choose(better.history(), PeerAnswers.storesOf(better));
            return true;
        }
        if (record.history().isSettled()
                && (!history.isSettled() || history.get().contradicts(record.history()))) {
            identity.choose(record.history(), record.stores());
            return true;
        }
        return false;
    }

    /** Takes over what the ring's source records. Returns false if that is another cluster. */
    boolean mergeRecord() {
        final HistoryRecord record = record();
        if (!record.history().isSettled()) {
            history.declare(record.history().writeQuorum());
            return true;
        }
        return identity.meet(record.history(), record.stores(), true);
    }

    /** What the operator has to do if the ring's source records another cluster; null if it does not. */
    @Nullable
    String adviceOnRecord() {
        return source == null || mergeRecord()
                ? null
                : Advice.otherHistoryInSource(history.get(), record().history(), source.location());
    }

    private HistoryRecord record() {
        return source == null ? HistoryRecord.EMPTY : source.latest();
    }

    /** Asks the ring's source to record the stores that have answered, and this one, as the initial members. */
    void recordInitialMembers(final Runnable tried) {
        final List<StoreRecord> initialMembers = Stream.concat(
                        answers.all().stream().map(PeerAnswer::self), Stream.of(roster.self()))
                .toList();
        final ClusterHistory proposed = history.get();
        Objects.requireNonNull(source)
                .remember(
                        new HistoryRecord(
                                proposed.withId(proposed.id(), ClusterHistory.Origin.FOUNDED), initialMembers),
                        tried);
    }

    /** Bootstraps the cluster with the stores that have answered.  */
    void bootstrap(final UUID proposal) {
        roster.learn(answers.all().stream().map(PeerAnswer::self).toList());
        history.settle(proposal, ClusterHistory.Origin.FOUNDED);
    }

    /** Gives an ID to a cluster that an older release has bootstrapped, once all members agree. Returns whether it did. */
    boolean tryToSettleHistory() {
        final UUID proposal = history.get().id();
        return !history.isSettled()
                && mergeRecord()
                && answers.areComplete()
                && answers.allPropose(proposal)
                && history.settle(proposal, ClusterHistory.Origin.UPGRADED);
    }

    /**
     * Records this store in the ring's source, so that an older one gets no vote even if no peer remembers this one.
     */
    void recordSelf() {
        final HistoryRecord own = new HistoryRecord(history.get(), List.of(roster.self()));
        if (source != null && own.history().isSettled() && !own.equals(recorded)) {
            recorded = own;
            source.remember(own, () -> {});
        }
    }

    // ---- the ring

    /**
     * Lets the store remember its ring, and returns whether it has. Without a ring source, a member that is left out of
     * the list does not learn of that, so the others must tell it if it returns.
     */
    boolean acceptRing() {
        if (source == null) {
            nodeRing.droppedMembers().forEach(roster::retire);
        }
        return nodeRing.accept(ring.epoch());
    }

    /** Whether the store's member had left the ring, so that the store lacks the writes of that time. */
    boolean hadLeftRing() {
        return ring.isNewMember() && !roster.isComplete(ring.epoch());
    }

    /**
     * Whether the ring expects keys that the store has never got. Without a ring source, the operator changes the
     * members by hand, and {@link io.quorate.node.internal.ServedEpoch} has checked the list before the start.
     */
    boolean isMisplaced() {
        return source != null && !nodeRing.hasKeysFor(nodeRing.state());
    }
}
