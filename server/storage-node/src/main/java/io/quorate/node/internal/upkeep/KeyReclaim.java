package io.quorate.node.internal.upkeep;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.RingSnapshot;
import io.quorate.version.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the keys that a change of members has given to others, to free their space. It waits first, so that operators
 * have time to undo the change.
 *
 * <p><b>Why it is safe.</b> A version is dropped only after every replica of its key has confirmed that it holds this
 * version or a newer one. So no operation in the current ring needs this copy, and the node refuses operations of older
 * rings. If members change again and the node becomes a replica of the key, it pulls the key from those replicas before
 * the change can end, and until then no operation counts on it alone. That holds only if nothing is dropped once the
 * pull has begun, see {@link #stop}.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class KeyReclaim implements KeySweep.Rules {
    private static final Logger LOG = LoggerFactory.getLogger(KeyReclaim.class);
    private static final long MIN_RETRY_NS = 10_000_000_000L;

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final StoreRoster roster;
    private final CurrentRing ring;
    private final Peers peers;
    private final long afterNs;
    private @Nullable KeySweep sweep;
    /** Counts the stops, so that a begin that still waits for the last sweep is dropped after another stop. */
    private int stops;

    KeyReclaim(
            final LocalStore store,
            final NodeRing nodeRing,
            final StoreRoster roster,
            final CurrentRing ring,
            final Peers peers,
            final long afterNs) {
        this.store = store;
        this.nodeRing = nodeRing;
        this.roster = roster;
        this.ring = ring;
        this.peers = peers;
        this.afterNs = afterNs;
    }

    /** Schedules a sweep, now that the store has all keys of the current ring. Does nothing while members change. */
    void begin() {
        final int expectedStops = stops + 1;
        stop(() -> {
            if (expectedStops == stops && afterNs != SyncOptions.NEVER && !ring.isChanging()) {
                final long sinceMs = store.wallMs() - nodeRing.state().updatedAtMs();
                final long sinceNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, sinceMs));
                schedule(Math.max(0, afterNs - sinceNs));
            }
        });
    }

    private void schedule(final long inNs) {
        final KeySweep next = new KeySweep(store, peers, ring.snapshot(), this);
        sweep = next;
        peers.after(inNs, next::run);
    }

    /** Stops, and runs the callback as soon as no key is being dropped. */
    void stop(final Runnable callback) {
        stops++;
        final KeySweep last = sweep;
        if (last == null) {
            callback.run();
        } else {
            last.stop(callback);
        }
    }

    @Override
    public @Nullable List<String> membersToAsk(final int slot) {
        final RingSnapshot snapshot = ring.snapshot();
        final List<String> replicas = new ArrayList<>();
        for (int i = 0; i < snapshot.replicaCount(); i++) {
            replicas.add(snapshot.node(snapshot.replica(slot, i)).name());
        }
        return replicas.contains(roster.self().member()) ? null : replicas;
    }

    @Override
    public long epochOfMembers() {
        return ring.epoch();
    }

    @Override
    public boolean isCandidate(final PeerEntry own) {
        return true;
    }

    @Override
    public boolean confirms(final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
        if (held == null) {
            // The replicas have purged this tombstone already.
            return own.tombstone() && store.grace().isOverFor(own);
        }
        return Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId()) >= 0;
    }

    @Override
    public long retryAfterNs(final String member, final @Nullable PeerAnswer answer) {
        return KeySweep.RETRY_NS;
    }

    @Override
    public void onEnd(final boolean hadCandidates, final long droppedCount) {
        if (droppedCount > 0) {
            LOG.info(
                    "{} has freed the space of {} keys that others have now",
                    roster.self().member(),
                    droppedCount);
        }
        if (hadCandidates) {
            // Sweep again: a replica may have lacked some keys, or late writes may have arrived.
            schedule(Math.max(afterNs, MIN_RETRY_NS));
        }
    }
}
