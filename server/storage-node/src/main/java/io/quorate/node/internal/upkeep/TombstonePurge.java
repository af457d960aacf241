package io.quorate.node.internal.upkeep;

import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerEntry;
import io.quorate.node.PeerNetwork;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PullCounts;
import io.quorate.ring.RingSnapshot;
import io.quorate.version.Versions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forgets tombstones that are older than the grace, so that deleted keys do not take space for ever.
 *
 * <p><b>Why no deleted value comes back.</b> Every replica has confirmed that it holds the tombstone or something newer, and every other member that
 * it holds nothing older. So nobody can give an older version to anybody. What could still bring one:
 *
 * <ul>
 *   <li>A late message of a client. Nodes refuse versions that are older than half of the grace for keys that have no value
 *       ({@link StorageNode#handle}). An older tombstone is no better than none: it may have come late itself.
 *   <li>A page that a node has pulled before. A node that pulls confirms and forgets nothing ({@link PullCounts#isPulling}).
 *   <li>A store that went back in time, or that was a member before. It learns from the cluster's history that tombstones have gone, and
 *       discards the old values that its sources lack ({@code StaleRecords}).
 * </ul>
 *
 * <p>If a replica does not hear that the tombstone may go, it gives it back to the others with the next repair, and all try again later.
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

    /** Looks at all tombstones once, and then runs the callback. Waits for members that cannot tell now, but not longer than it may. */
    void run(final long maxWaitNs, final Runnable callback) {
        if (!store.grace().isFinite()) {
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
        return own.tombstone() && store.grace().isOverFor(own.timestamp());
    }

    /** The question that follows carries the history. So every member knows of the purge before any forgets a tombstone. */
    @Override
    public void onCandidates(final List<PeerEntry> keys) {
        history.notePurge(keys);
    }

    @Override
    public boolean confirms(final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
        return held == null
                ? !isReplica(member, slot)
                : Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId()) >= 0;
    }

    /** A member with a longer grace takes late writes. */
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
        final PeerRequest forget = new PeerRequest.Forget(ring.epoch(), List.copyOf(keys));
        for (final String member : ring.others()) {
            if (isReplica(member, slot)) {
                // If it does not forget them, they come back, and go later.
                peers.call(
                        member,
                        forget,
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
    public void onEnd(final boolean hadCandidates, final long forgottenCount) {
        if (forgottenCount > 0) {
            LOG.info("{} has forgotten {} old tombstones", roster.self().member(), forgottenCount);
        }
        onEnded.run();
    }
}
