package io.quorate.node.internal.upkeep;

import io.quorate.node.StorageEngine;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PurgeLimits;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PullCounts;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.Versions;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the tombstones of plain keys that are older than the grace, so that deleted keys do not take space for ever.
 *
 * <p><b>Why no deleted value comes back.</b> Every replica has confirmed that it holds the tombstone or something
 * newer, and every other member that it holds nothing older. So no node can spread an older version. Three things could
 * still bring one:
 *
 * <ul>
 *   <li>A late write of a client. Nodes refuse versions that are older than half of the grace for keys that have no
 *       value ({@link StorageEngine#refusesLateValue}). An older tombstone is no better than none: it may have come
 *       late itself.
 *   <li>A pulled page that is still in flight. A store keeps the tombstone until that page is stored ({@link LocalStore#dropAll}).
 *   <li>A store that was rolled back, or whose member had left. It learns from the cluster's history that tombstones
 *       have been purged, and discards the old values that its sources lack ({@code StaleRecords}).
 * </ul>
 *
 * <p>If a replica misses the request to purge, the next comparison copies its tombstone back to the others, and a later
 * purge removes it.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class TombstonePurge implements KeySweep.Rules {
    private static final Logger LOG = LoggerFactory.getLogger(TombstonePurge.class);

    /** The sweep reads so many times as fast as a pull. */
    private static final int PULL_RATES = 3;

    /** It reads faster if it would otherwise take more than this fraction of the repair interval. */
    private static final int READING_SHARE = 4;

    /** It waits for busy or unreachable peers for at most this fraction of the repair interval: an hour a day. */
    private static final int WAITING_SHARE = 24;

    private static final double NS_PER_SECOND = 1e9;

    private final LocalStore store;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final CurrentRing ring;
    private final Peers peers;
    private final SyncOptions options;
    private @Nullable KeySweep sweep;
    private Runnable onEnded = () -> {};
    private boolean isWantedAgain;
    private long waitedNs;

    /** The lowest purge limit that this store, and the members that have answered for the current page, have stored. */
    private long storedLimit;

    TombstonePurge(
            final LocalStore store,
            final StoreRoster roster,
            final StoreHistory history,
            final CurrentRing ring,
            final Peers peers,
            final SyncOptions options) {
        this.store = store;
        this.roster = roster;
        this.history = history;
        this.ring = ring;
        this.peers = peers;
        this.options = options;
    }

    /**
     * Sweeps all tombstones once, then runs the callback. A running sweep ends first: if it started over, frequent repairs would keep it from
     * ever reaching the last keys.
     */
    void run(final Runnable callback) {
        onEnded = callback;
        if (!store.grace().isFinite()) {
            callback.run();
        } else if (isRunning()) {
            isWantedAgain = true;
        } else {
            isWantedAgain = false;
            waitedNs = 0;
            final KeySweep next = new KeySweep(store, peers, ring.snapshot(), this);
            sweep = next;
            next.run();
        }
    }

    boolean isRunning() {
        return sweep != null;
    }

    void stop() {
        if (sweep != null) {
            sweep.stop(() -> {});
            sweep = null;
        }
    }

    @Override
    public boolean isPacedByBytes() {
        return true;
    }

    /** A store that is nearly full needs the space of its tombstones at once. */
    @Override
    public long pauseAfterNs(final List<PeerEntry> page) {
        final double byRateNs = PullCounts.bytesOf(page) * NS_PER_SECOND / PULL_RATES / options.bytesPerSecond();
        final double shareOfKeys =
                (double) page.size() / Math.max(1, store.engine().entryCount());
        return store.isNearlyFull()
                ? 0
                : (long) Math.min(byRateNs, shareOfKeys * options.repairEveryNs() / READING_SHARE);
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
        return own.tombstone()
                && !AtomicNames.isReserved(own.key(), 0, own.key().length)
                && store.grace().isOverFor(own);
    }

    /** The look-up that follows carries the history. So every member records the purge before any tombstone is gone. */
    @Override
    public void onCandidates(final List<PeerEntry> keys) {
        history.notePurge(keys, true);
        storedLimit = history.get().purgedUpTo();
    }

    @Override
    public boolean confirms(final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
        return held == null
                ? !isReplica(member, slot)
                : Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId()) >= 0;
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
        storedLimit = PurgeLimits.min(storedLimit, answer.history().purgedUpTo());
        // Without a ring's source, members of one epoch may have been given different lists.
        return isSame && ring.isSameAs(answer);
    }

    @Override
    public boolean onConfirmed(final List<PeerEntry> keys, final int slot) {
        if (!confirmLimit(keys)) {
            return false;
        }
        final PeerRequest purge = new PeerRequest.PurgeTombstones(ring.epoch(), List.copyOf(keys));
        for (final String member : ring.others()) {
            if (isReplica(member, slot)) {
                // A failure is harmless: a comparison brings the tombstones back, and a later purge removes them.
                peers.call(
                        member,
                        purge,
                        answer -> {},
                        problem -> LOG.debug("{} may keep old tombstones: {}", member, problem));
            }
        }
        return true;
    }

    /**
     * Every member has stored the limit as a voter, so only an old copy of a store can lack it from now on. The request to purge carries
     * that fact. Returns whether it is durable.
     */
    private boolean confirmLimit(final List<PeerEntry> keys) {
        final long newest = keys.stream().mapToLong(PeerEntry::timestamp).reduce(0, PurgeLimits::max);
        try {
            history.noteFloors(0, PurgeLimits.min(newest, storedLimit));
            return true;
        } catch (final UncheckedIOException e) {
            LOG.warn(
                    "{} keeps old tombstones, since it cannot record their purge",
                    roster.self().member(),
                    e);
            return false;
        }
    }

    @Override
    public long retryAfterNs(final String member, final @Nullable PeerAnswer answer) {
        waitedNs += KeySweep.RETRY_NS;
        return waitedNs < options.repairEveryNs() / WAITING_SHARE ? KeySweep.RETRY_NS : SyncOptions.NEVER;
    }

    @Override
    public void onEnd(final boolean hadCandidates, final long droppedCount) {
        if (droppedCount > 0) {
            LOG.info("{} has purged {} old tombstones", roster.self().member(), droppedCount);
        }
        sweep = null;
        if (isWantedAgain) {
            run(onEnded);
        } else {
            onEnded.run();
        }
    }
}
