package io.quorate.node.internal;

import io.quorate.node.ReplySink;
import io.quorate.node.internal.history.RestoreMark;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What only Quorate's own modules may do with a storage node, and no public method may expose. {@code Nodes.partsOf} gives it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class NodeParts {
    private final LocalStore store;
    private final NodeRing ring;
    private final RestoreMark restoreMark;

    private volatile @Nullable PeerProtocol sync;
    private volatile @Nullable AnswerListener listener;
    private volatile @Nullable String whyNoAtomicKeys;
    private volatile boolean takesShortSets = true;

    /** Only the history of a {@link StoreSync} can say otherwise. */
    private volatile boolean hasClusterAtomicKeys = true;

    public NodeParts(final LocalStore store, final NodeRing ring, final RestoreMark restoreMark) {
        this.store = store;
        this.ring = ring;
        this.restoreMark = restoreMark;
    }

    public LocalStore store() {
        return store;
    }

    NodeRing ring() {
        return ring;
    }

    RestoreMark restoreMark() {
        return restoreMark;
    }

    // ---- other members

    void attach(final PeerProtocol newSync) {
        sync = newSync;
    }

    public @Nullable PeerProtocol sync() {
        return sync;
    }

    /** Null without a {@link StoreSync}. */
    public @Nullable StoreHistory history() {
        final PeerProtocol current = sync;
        return current == null ? null : current.history();
    }

    /**
     * Answers a peer. May wait for the disk.
     *
     * @throws IllegalStateException if the node has no {@link StoreSync}, or is closed
     */
    public PeerAnswer answer(final PeerCall call) {
        final PeerProtocol current = sync;
        if (current == null || store.isClosed()) {
            throw new IllegalStateException("node " + store.config().selfName() + " does not answer other members");
        }
        return current.answer(call);
    }

    /**
     * Returns the state of the latest compaction, and then begins one with this ID, unless that is 0.
     *
     * @throws IllegalStateException if the node has no {@link StoreSync}, or is closed
     */
    public CompactionState compact(final long beginId, final long ringEpoch) {
        return runningSync().compact(beginId, ringEpoch);
    }

    private PeerProtocol runningSync() {
        final PeerProtocol current = sync;
        if (current == null || store.isClosed()) {
            throw new IllegalStateException("does not talk to other members");
        }
        return current;
    }

    /**
     * Returns the state of anti-entropy repairs, and then starts one unless one is running.
     *
     * @param scope what to repair; null to start nothing
     * @throws IllegalStateException if the node cannot repair now, with the reason
     */
    public RepairState repair(final @Nullable RepairScope scope) {
        final PeerProtocol current = runningSync();
        if (scope != null && ring.standing() != Standing.VOTES) {
            throw new IllegalStateException("lacks data, and gets it back now");
        }
        if (scope != null && !ring.state().former().isEmpty()) {
            throw new IllegalStateException("the members are changing; repair when that has ended");
        }
        return current.repair(scope);
    }

    /** Whether the store is empty, knows of no cluster, and bootstraps one only on request. */
    public boolean awaitsInit() {
        final PeerProtocol current = sync;
        return current != null && current.awaitsInit();
    }

    /** Makes that request, and does not wait. It has an effect only if all members are new at this moment. */
    public void initCluster() {
        final PeerProtocol current = sync;
        if (current != null) {
            current.initCluster();
        }
    }

    /** Tells whether the node votes: now, and whenever that may have changed. The listener runs on any thread, and must not block. */
    public void onStanding(final Consumer<Standing> newListener) {
        ring.onStanding(newListener);
    }

    /**
     * Like {@code StorageNode.updateRing}, for a ring from a source that moves keys when members change. A node with a vote
     * refuses a ring that places keys differently without such a change. From then on it also refuses all requests with
     * that ring's epoch.
     *
     * @throws IllegalArgumentException if the ring is refused, with what the operator should do
     */
    public void followRing(final RingState next) {
        ring.follow(next);
    }

    /** Drops a key unless it has another version by now. The sink is called on any thread; after a failure, the key may still be there. */
    public void forget(final PeerEntry entry, final ReplySink sink) {
        store.drop(entry, sink);
    }

    // ---- atomic keys

    public void refuseAtomicKeys(final String reason) {
        whyNoAtomicKeys = reason;
    }

    /** Null unless the node's own settings rule them out. */
    public @Nullable String whyNoAtomicKeys() {
        return whyNoAtomicKeys;
    }

    void setClusterHasAtomicKeys(final boolean hasAtomicKeys) {
        hasClusterAtomicKeys = hasAtomicKeys;
    }

    public boolean hasClusterAtomicKeys() {
        return hasClusterAtomicKeys;
    }

    /** Makes clients prepare every {@code set}, as they must for Redis. Tests reach that path of the client with it. */
    public void refuseShortSets() {
        takesShortSets = false;
    }

    public boolean takesShortSets() {
        return takesShortSets;
    }

    /**
     * Lets a node that keeps its tombstones for ever purge those of atomic keys, and their promises.
     *
     * @param graceMs how long they stay; the same for all nodes
     * @throws IllegalArgumentException if that is below 1, or the node has a tombstone grace
     */
    public void purgeAtomicKeysAfter(final long graceMs) {
        if (graceMs < 1 || store.grace().isFinite()) {
            throw new IllegalArgumentException(
                    "graceMs=" + graceMs + " must be 1 or more, on a node with KEEP_TOMBSTONES");
        }
        store.ballots().setGraceMs(graceMs);
    }

    /**
     * Lets the node purge the records of dead atomic keys sooner than the tombstone grace. A client that
     * is paused for longer has to repeat its round. The longest horizon of all members counts.
     *
     * @param horizonMs the age from which ballots may be refused; more than a minute lets {@code fateOf} answer as documented
     * @throws IllegalArgumentException if that is below 1
     */
    public void setAtomicHorizonMs(final long horizonMs) {
        if (horizonMs < 1) {
            throw new IllegalArgumentException("horizonMs=" + horizonMs + " must be 1 or more");
        }
        store.ballots().setHorizonMs(horizonMs);
    }

    /** For how long the node refuses all atomic writes because its clock was set back; usually 0. */
    public long floorLeadMs() {
        return store.ballots().leadMs();
    }

    /** How far a write's version may be behind the node's clock. */
    public long maxBehindMs() {
        return store.ballots().maxAgeMs();
    }

    // ---- monitoring

    /** The members with which the node has yet to compare its keys since its restart. */
    public List<String> uncomparedMembers() {
        return store.repairClock().backlog().members();
    }

    /** Whether the node has restarted, and has not yet compared its keys with the members that can serve. */
    public boolean isComparingAfterRestart() {
        return store.repairClock().backlog().delaysReadiness();
    }

    /** Tells the node that requests wait for a processor. A scheduled comparison then starts up to ten minutes later. */
    public void noteOverload() {
        store.noteOverload();
    }

    /** Tells this listener, in place of any other, of every answer from now on. Without one, requests are not timed. */
    public void listen(final @Nullable AnswerListener newListener) {
        listener = newListener;
    }

    public @Nullable AnswerListener listener() {
        return listener;
    }

    /** The node's wall clock, since 1970. */
    public long wallMs() {
        return store.wallMs();
    }
}
