package io.quorate.node.internal.ring;

import io.quorate.node.NodeConfig;
import io.quorate.node.StoreFacts;
import io.quorate.node.internal.ServedEpoch;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.history.BackupMark;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.transport.ReplicaListener;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The ring that a node serves, together with its vote. It decides which ring may follow, and when the store remembers
 * a ring.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #served} and {@link #staleCodeOf} take no lock and allocate nothing. Methods
 * that change the ring may wait for the disk.
 */
public final class NodeRing {

    private final NodeConfig config;
    private final StoreFacts facts;
    private volatile ServedRing ring;

    private Consumer<Standing> onStanding = standing -> {};
    /** Null for a node without a {@code StoreSync}. */
    private @Nullable Runnable onLaterRing;
    /** Whether the store is known to belong to the ring. Only then does it remember the rings that the node gets. */
    private boolean isAccepted;
    /** What clients are told about the cluster, by the number of replicas; null for nothing. */
    private @Nullable IntFunction<ClusterFacts> cluster;

    /**
     * Serves the ring of the configuration.
     *
     * @throws IllegalArgumentException if {@link ServedEpoch#check} refuses that ring
     */
    public NodeRing(final NodeConfig config, final StoreFacts facts, final long nowMs) {
        this.config = config;
        this.facts = facts;
        final RingState first = config.ringState(Math.max(0, nowMs));
        ServedEpoch.check(facts, config);
        // The folder of another cluster must stay unchanged, and only a StoreSync can find out whose it is.
        this.isAccepted = StoreRoster.summaryOf(facts) == null && !BackupMark.isBackup(facts);
        if (isAccepted) {
            StoredRing.remember(facts, first);
        }
        this.ring = new ServedRing(first, ServedRing.NONE_REFUSED);
    }

    public ServedRing served() {
        return ring;
    }

    public RingState state() {
        return ring.state;
    }

    public Standing standing() {
        return ring.standing;
    }

    /**
     * The failure code of a request whose epoch or roster number has changed while it was served, or
     * {@link ReplicaListener#CODE_UNKNOWN} if neither has. A pull that begins after such a change must find every
     * write that was acknowledged with the old values.
     */
    public int staleCodeOf(final long epoch, final int rosterNumber, final boolean afterStore) {
        if (epoch == 0) {
            return ReplicaListener.CODE_UNKNOWN;
        }
        if (afterStore) {
            // Otherwise the processor may read the ring before other threads can see the write.
            VarHandle.fullFence();
        }
        final ServedRing current = ring;
        if (epoch < current.epoch) {
            return ReplicaListener.CODE_STALE_EPOCH;
        }
        return rosterNumber == current.rosterNumber ? ReplicaListener.CODE_UNKNOWN : ReplicaListener.CODE_STALE_ROSTER;
    }

    // ---- the vote

    /** See {@code StorageNode.onStanding}. */
    public synchronized void onStanding(final Consumer<Standing> listener) {
        onStanding = listener;
        listener.accept(standing());
    }

    /** Changes which requests the node serves, and the roster number that they must carry. */
    public synchronized void setRoster(final Roster roster) {
        ring = new ServedRing(ring.state.withRoster(roster), ring.refusedEpoch);
        onStanding.accept(roster.standing());
    }

    /** Changes what clients are told about the cluster. */
    public synchronized void describeCluster(final IntFunction<ClusterFacts> factsByReplicas) {
        cluster = factsByReplicas;
        ring = new ServedRing(withCluster(ring.state), ring.refusedEpoch);
    }

    private RingState withCluster(final RingState state) {
        final int replicas = Math.min(
                config.placement().replicationFactor(),
                RingSuccession.baseOf(state).size());
        return cluster == null ? state : state.withCluster(cluster.apply(replicas));
    }

    // ---- whether the store belongs to the ring

    /**
     * Lets the store remember the ring of this epoch and those that follow. Does nothing if the node serves a later
     * ring already.
     *
     * @return {@link #isAccepted()}
     */
    public synchronized boolean accept(final long epoch) {
        if (ring.epoch == epoch) {
            // First, because a backup is complete only for its own ring.
            BackupMark.remove(facts);
            StoredRing.remember(facts, ring.state);
            isAccepted = true;
        }
        return isAccepted;
    }

    /** The store may not belong to the ring, so it remembers none until {@link #accept}. */
    public synchronized void revokeAcceptance() {
        isAccepted = false;
    }

    public synchronized boolean isAccepted() {
        return isAccepted;
    }

    /** Whether the store has the keys that a ring expects of it. One that lacks data will pull them by that ring. */
    public boolean hasKeysFor(final RingState next) {
        final StoreOrigin origin = StoreOrigin.of(facts);
        final RingState served = origin.ring();
        return served == null
                || origin.lacksData()
                || RingSuccession.leadsTo(served, origin.isComplete(), next, config.selfName());
    }

    /** The members of the ring that the store remembers which are missing from the one that the node serves. */
    public List<String> droppedMembers() {
        final RingState stored = StoredRing.ringOf(facts);
        // A store that has never voted may remember the list of a mistaken start.
        return stored == null || StoreOrigin.of(facts).lacksData()
                ? List.of()
                : stored.nodes().stream()
                        .map(NodeDescriptor::name)
                        .filter(name -> !ring.hasMember(name))
                        .toList();
    }

    // ---- later rings

    /** Sets who is told when the epoch rises. It is called with this object locked. */
    public synchronized void onLaterRing(final Runnable listener) {
        onLaterRing = listener;
    }

    /** See {@code StorageNode.updateRing}. */
    public synchronized void update(final RingState next) {
        ring.checkSuccessor(next);
        if (isAccepted) {
            StoredRing.remember(facts, next);
        }
        final Roster roster = ring.state.roster();
        final boolean isLater = next.epoch() > ring.epoch;
        ring = new ServedRing(withCluster(roster == null ? next : next.withRoster(roster)), ServedRing.NONE_REFUSED);
        if (isLater && onLaterRing != null) {
            onLaterRing.run();
        }
    }

    /** See {@code NodeParts.followRing}. */
    public synchronized void follow(final RingState next) {
        ring.checkSuccessor(next);
        if (onLaterRing != null && isAccepted && !hasKeysFor(next)) {
            if (RingSuccession.reliesOn(next, config.selfName())) {
                ring = new ServedRing(ring.state, Math.min(ring.refusedEpoch, next.epoch()));
                throw new IllegalArgumentException(RingSuccession.adviceOnRefusal(ring.state, next));
            }
            // The member may have been removed while it was paused. It stops voting, and its store stays unchanged.
            isAccepted = false;
        }
        update(next);
    }
}
