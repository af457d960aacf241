package io.quorate.node.internal.upkeep;

import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerEntry;
import io.quorate.node.PeerNetwork;
import io.quorate.node.StorageEngine;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PullCounts;
import io.quorate.ring.AtomicNames;
import io.quorate.ring.RingSnapshot;
import io.quorate.version.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges tombstones that are older than the grace, so that deleted keys do not take space for ever.
 *
 * <p><b>Why no deleted value comes back.</b> Every replica has confirmed that it holds the tombstone or something
 * newer, and every other member that it holds nothing older. So no node can spread an older version. Three things could
 * still bring one:
 *
 * <ul>
 *   <li>A late write of a client. Nodes refuse versions that are older than half of the grace for keys that have no
 *       value ({@link StorageEngine#refusesLateValue}). An older tombstone is no better than none: it may have come
 *       late itself.
 *   <li>A pulled page that is still in flight. A node that pulls confirms and purges nothing
 *       ({@link PullCounts#isPulling}).
 *   <li>A store that was rolled back, or whose member had left. It learns from the cluster's history that tombstones
 *       have been purged, and discards the old values that its sources lack ({@code StaleRecords}).
 * </ul>
 *
 * <p><b>The promise of an atomic key</b> is a tombstone too, but it goes by the key's <em>state</em>. A promise above a
 * state says that the state may not be chosen. So it goes only if every replica's state is at or above it, or if no member
 * has a state at all. Nodes refuse ballots that are as old as a purged promise.
 *
 * <p>If a replica misses the request to purge, the next repair copies its tombstone back to the others, and a later
 * purge removes it.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class TombstonePurge implements KeySweep.Rules {
    private static final Logger LOG = LoggerFactory.getLogger(TombstonePurge.class);

    private final LocalStore store;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final CurrentRing ring;
    private final Peers peers;
    /** The promises of the current page whose key has no state in this store. */
    private final Set<ByteBuffer> withoutState = new TreeSet<>();

    private @Nullable KeySweep sweep;
    private Runnable onEnded = () -> {};
    private long deadlineNs;

    TombstonePurge(
            final LocalStore store,
            final StoreRoster roster,
            final StoreHistory history,
            final CurrentRing ring,
            final Peers peers) {
        this.store = store;
        this.roster = roster;
        this.history = history;
        this.ring = ring;
        this.peers = peers;
    }

    /**
     * Sweeps all tombstones once, then runs the callback. Waits at most {@code maxWaitNs} for peers that cannot answer.
     */
    void run(final long maxWaitNs, final Runnable callback) {
        final boolean hasAtomicKeys = history.get().hasAtomicKeys() && store.mayHaveAtomicKeys();
        if (!store.grace().isFinite() && !(hasAtomicKeys && store.grace().isFiniteForAtomicKeys())) {
            callback.run();
            return;
        }
        onEnded = callback;
        deadlineNs = peers.nowNs() + maxWaitNs;
        final KeySweep next = new KeySweep(store, peers, ring.snapshot(), this);
        sweep = next;
        next.run();
    }

    void stop() {
        if (sweep != null) {
            sweep.stop(() -> {});
        }
    }

    @Override
    public @Nullable List<String> membersToAsk(final int slot) {
        return isReplica(roster.self().member(), slot) ? ring.others() : null;
    }

    private boolean isReplica(final String member, final int slot) {
        final RingSnapshot snapshot = ring.snapshot();
        return snapshot.rankOf(slot, snapshot.indexOf(member)) >= 0;
    }

    @Override
    public long epochOfMembers() {
        return ring.epoch();
    }

    @Override
    public boolean isCandidate(final PeerEntry own) {
        return own.tombstone() && store.grace().isOverFor(own);
    }

    /** The look-up that follows carries the history. So every member records the purge before any tombstone is gone. */
    @Override
    public void onCandidates(final List<PeerEntry> keys) {
        history.notePurge(keys, store.grace().isFinite());
        withoutState.clear();
        keys.removeIf(own -> AtomicNames.isPromise(own.key()) && !mayGoHere(own));
    }

    private boolean mayGoHere(final PeerEntry promise) {
        final List<PeerEntry> state = new ArrayList<>(1);
        try {
            store.lookUp(List.of(questionOf(promise)), state);
        } catch (final IllegalStateException damaged) {
            // The next repair mends the state. Other keys must not wait for that.
            return false;
        }
        return state.isEmpty() ? withoutState.add(ByteBuffer.wrap(promise.key())) : isAtLeast(state.get(0), promise);
    }

    @Override
    public PeerEntry questionOf(final PeerEntry own) {
        if (!AtomicNames.isPromise(own.key())) {
            return own;
        }
        final byte[] state = AtomicNames.stateOf(AtomicNames.keyOf(own.key()));
        return new PeerEntry(state, true, own.timestamp(), own.writerId(), own.value());
    }

    private static boolean isAtLeast(final PeerEntry held, final PeerEntry own) {
        return Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId()) >= 0;
    }

    @Override
    public boolean confirms(final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
        if (withoutState.contains(ByteBuffer.wrap(own.key()))) {
            return held == null;
        }
        return held == null ? !isReplica(member, slot) : isAtLeast(held, own);
    }

    /** A peer with a longer grace would accept late writes that this purge assumes are refused. */
    @Override
    public boolean trusts(final PeerAnswer answer) {
        final boolean isSame = answer.tombstoneGraceMs() == store.config().tombstoneGraceMs();
        if (!isSame) {
            LOG.warn(
                    "deleted keys keep their space, because {} has another tombstone grace: give all nodes the same",
                    answer.self().member());
        }
        return isSame;
    }

    @Override
    public boolean onConfirmed(final List<PeerEntry> keys, final int slot) {
        final PeerRequest purge = new PeerRequest.PurgeTombstones(ring.epoch(), List.copyOf(keys));
        for (final String member : ring.others()) {
            if (isReplica(member, slot)) {
                // A failure is harmless: the next repair brings the tombstones back, and a later purge removes them.
                peers.call(
                        member,
                        purge,
                        answer -> {},
                        problem -> LOG.debug("{} may keep old tombstones: {}", member, problem));
            }
        }
        return true;
    }

    @Override
    public long retryAfterNs(final String member, final @Nullable PeerAnswer answer) {
        return deadlineNs - peers.nowNs() > KeySweep.RETRY_NS ? KeySweep.RETRY_NS : SyncOptions.NEVER;
    }

    @Override
    public void onEnd(final boolean hadCandidates, final long droppedCount) {
        if (droppedCount > 0) {
            LOG.info("{} has purged {} old tombstones", roster.self().member(), droppedCount);
        }
        onEnded.run();
    }
}
