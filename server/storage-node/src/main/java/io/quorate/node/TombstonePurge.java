package io.quorate.node;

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
 *       discards the old values that its sources lack ({@link StaleRecords}).
 * </ul>
 *
 * <p>If a replica does not hear that the tombstone may go, it gives it back to the others with the next repair, and all try again later.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class TombstonePurge implements KeySweep.Rules {
    private static final Logger LOG = LoggerFactory.getLogger(TombstonePurge.class);

    private final StorageNode node;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final PresentRing ring;
    private final Peers peers;
    private @Nullable KeySweep sweep;
    private Runnable afterwards = () -> {};
    private long latestNs;

    TombstonePurge(
            final StorageNode node,
            final StoreRoster roster,
            final StoreHistory history,
            final PresentRing ring,
            final Peers peers) {
        this.node = node;
        this.roster = roster;
        this.history = history;
        this.ring = ring;
        this.peers = peers;
    }

    /** Looks at all tombstones once, and then runs the callback. Waits for members that cannot tell now, but not longer than it may. */
    void run(final long patienceNs, final Runnable then) {
        if (!node.endsTombstones()) {
            then.run();
            return;
        }
        afterwards = then;
        latestNs = node.nowNs() + patienceNs;
        final KeySweep next = new KeySweep(node, peers, ring.snapshot(), this);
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
        final RingSnapshot places = ring.snapshot();
        return places.rankOf(slot, places.indexOf(member)) >= 0;
    }

    @Override
    public long epochOfMembers() {
        return ring.epoch();
    }

    @Override
    public boolean concerns(final PeerEntry own) {
        return own.tombstone() && node.isPastGrace(own.timestamp());
    }

    /** The question that follows carries the history. So every member knows of the purge before any forgets a tombstone. */
    @Override
    public void onCandidates(final List<PeerEntry> keys) {
        history.notePurge(keys);
    }

    @Override
    public boolean agrees(final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
        return held == null
                ? !isReplica(member, slot)
                : Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId()) >= 0;
    }

    /** A member with a longer grace takes late writes. */
    @Override
    public boolean trusts(final PeerAnswer answer) {
        final boolean isSame = answer.tombstoneGraceMs() == node.config().tombstoneGraceMs();
        if (!isSame) {
            LOG.warn(
                    "deleted keys keep their space, because {} has another tombstone grace: give all nodes the same",
                    answer.self().member());
        }
        return isSame;
    }

    @Override
    public boolean onAgreed(final List<PeerEntry> keys, final int slot) {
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
        return latestNs - node.nowNs() > KeySweep.TRY_AGAIN_NS ? KeySweep.TRY_AGAIN_NS : SyncOptions.NEVER;
    }

    @Override
    public void onEnd(final boolean hasFound, final long goneCount) {
        if (goneCount > 0) {
            LOG.info("{} has forgotten {} old tombstones", roster.self().member(), goneCount);
        }
        afterwards.run();
    }
}
