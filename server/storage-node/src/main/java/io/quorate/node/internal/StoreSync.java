package io.quorate.node.internal;

import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.history.ClusterIdentity;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.WriteMarks;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.node.internal.peer.PeerRequestHandler;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.ClientQuorums;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.sync.SyncMachine;
import io.quorate.ring.ClusterFacts;
import io.quorate.time.Env;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives a storage node its vote: at once if its store has all its data, otherwise after it has pulled what it lacks
 * from the other replicas. While the node votes, it also moves keys when members change, runs anti-entropy repairs and
 * purges tombstones. The protocol is in {@code docs/internals/sync-before-vote.md}.
 *
 * <p>Create it before the node is served, and {@link #start} it afterwards, because its peers call the node too.
 *
 * <p><b>Threads.</b> {@link #answer} runs on any thread and may wait for the disk. Everything else happens on the
 * thread of the {@link PeerNetwork}.
 */
public final class StoreSync implements PeerProtocol {

    private final PeerRequestHandler handler;
    private final SyncMachine machine;
    private final StoreHistory history;

    /**
     * Attaches to a node whose members are fixed. It serves nothing from now on until it may.
     *
     * @param node the node, not served yet
     * @param network how to reach the other members
     * @param options how to sync
     * @param env clock and random numbers
     */
    public StoreSync(final StorageNode node, final PeerNetwork network, final SyncOptions options, final Env env) {
        this(node, network, options, env, null);
    }

    /**
     * Attaches to a node, which serves nothing from now on until it may.
     *
     * @param node the node, not served yet
     * @param network how to reach the other members
     * @param options how to sync
     * @param env clock and random numbers
     * @param source where the node gets its ring from; null if its members are fixed
     */
    public StoreSync(
            final StorageNode node,
            final PeerNetwork network,
            final SyncOptions options,
            final Env env,
            final @Nullable HistorySource source) {
        final NodeConfig config = node.config();
        final NodeParts parts = Nodes.partsOf(node);
        final LocalStore store = parts.store();
        final NodeRing ring = parts.ring();
        final StoreRoster roster = new StoreRoster(store.engine(), config.selfName(), env, ring::setRoster);
        this.history = new StoreHistory(
                store.engine(),
                store.grace().purgeLimitOf(config.tombstoneGraceMs()),
                roster.phase(),
                known -> publish(known, options, parts));
        history.declare(
                ClientQuorums.declaredWriteQuorum(options, config.placement().replicationFactor()));
        final ClusterIdentity identity = new ClusterIdentity(store.engine(), roster, history);
        final WriteMarks marks = new WriteMarks(store.engine().facts(), roster);
        final Peers peers = new Peers(network, roster, history, marks, store.clocks(), env);
        this.machine = new SyncMachine(store, ring, options, roster, history, marks, peers, identity, source);
        this.handler =
                new PeerRequestHandler(store, ring, roster, history, marks, identity, machine::prepareForSalvage, env);
        ring.revokeAcceptance();
        ring.onLaterRing(machine::onLaterRing);
        parts.attach(this);
        roster.setProgress("starts");
    }

    /** Passes on to the node what its requests and its clients need to know of the cluster's history. */
    private static void publish(final ClusterHistory history, final SyncOptions options, final NodeParts node) {
        final UUID id = history.isSettled() ? history.id() : null;
        final ClientQuorums quorums = new ClientQuorums(options.readQuorum(), history.writeQuorum());
        node.store().grace().setPlainPurgedUpTo(history.plainPurgedUpTo());
        node.store().ballots().set(history.purgedUpTo());
        node.setClusterHasAtomicKeys(history.hasAtomicKeys());
        node.ring().describeCluster(replicas -> new ClusterFacts(id, quorums.safeWriteQuorum(replicas)));
    }

    /**
     * Sets who is told that the node cannot get its vote without an operator. By default that is the log.
     *
     * @param listener gets the cause and what to do, once for each cause; must not block
     */
    public void onAdvice(final Consumer<String> listener) {
        machine.onAdvice(listener);
    }

    /**
     * Turns atomic keys on for a cluster that an older release has bootstrapped, for good. They are on once all members have
     * agreed on an ID. A new cluster has them anyway. Call it before {@link #start}, which tells the other members.
     *
     * @throws java.io.UncheckedIOException if the store cannot remember it
     */
    public void allowAtomicKeys() {
        history.allowAtomicKeys();
    }

    /** Keeps an empty store from bootstrapping a cluster until {@link #initCluster}. Call it before {@link #start}. */
    public void requireInit() {
        machine.requireInit();
    }

    @Override
    public boolean awaitsInit() {
        return machine.awaitsInit();
    }

    /** Bootstraps the cluster if all members are new at this moment, and does not wait. One member is enough: the others follow it. */
    @Override
    public void initCluster() {
        machine.initCluster();
    }

    /** Makes a store that has run before compare its keys as soon as it votes, whatever the options say. Call it before {@link #start}. */
    public void compareAfterRestart() {
        machine.compareAfterRestart();
    }

    /** Starts the protocol. A node that is alone in its ring, and has lost nothing, votes at once. */
    public void start() {
        machine.start();
    }

    /**
     * Records that the store has taken writes, if it has, and does not wait. Its next calls tell the other members, who can then recognise
     * a copy of its directory from before now. Call it regularly, right before {@link #compareClocks}.
     */
    public void markWrites() {
        machine.markWrites();
    }

    /** Asks the other members for their clocks, and does not wait. Call it regularly, to keep the node's clock offset up to date. */
    public void compareClocks() {
        machine.compareClocks();
    }

    /** Stops pulling and calling peers. Whether the node votes does not change. */
    @Override
    public void close() {
        machine.close();
    }

    @Override
    public PeerAnswer answer(final PeerCall call) {
        return handler.answer(call);
    }

    @Override
    public RepairState repair(final @Nullable RepairScope scope) {
        return machine.repair(scope);
    }

    @Override
    public CompactionState compact(final long beginId, final long ringEpoch) {
        return machine.compact(beginId, ringEpoch);
    }

    @Override
    public StoreHistory history() {
        return history;
    }
}
