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
import java.util.function.Consumer;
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

    /** How many setbacks a sweep bears with while an operator waits for it. */
    private static final int SETBACKS = 3;

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final StoreRoster roster;
    private final CurrentRing ring;
    private final Peers peers;
    private final long afterNs;
    private @Nullable KeySweep sweep;
    /** Counts the stops, so that a begin that still waits for the last sweep is dropped after another stop. */
    private int stops;

    // Of the present sweep.
    private long confirmedCount;
    private long unconfirmedValueCount;

    /** Who waits for {@link #sweepNow}. */
    private @Nullable Consumer<@Nullable String> waiter;

    private int setbacksLeft;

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
            if (expectedStops != stops || ring.isChanging()) {
                return;
            }
            if (waiter != null) {
                schedule(0);
            } else if (afterNs != SyncOptions.NEVER) {
                final long sinceMs = store.wallMs() - nodeRing.state().updatedAtMs();
                final long sinceNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, sinceMs));
                schedule(Math.max(0, afterNs - sinceNs));
            }
        });
    }

    /**
     * Sweeps without the wait. Only while the node serves the current ring.
     *
     * @param onEnd gets null, or why values are left
     */
    void sweepNow(final Consumer<@Nullable String> onEnd) {
        waiter = onEnd;
        setbacksLeft = SETBACKS;
        begin();
    }

    /** Nobody waits any more. */
    void endSweepNow() {
        waiter = null;
    }

    private void tellWaiter(final @Nullable String problem) {
        final Consumer<@Nullable String> told = waiter;
        waiter = null;
        if (told != null) {
            told.accept(problem);
        }
    }

    private void schedule(final long inNs) {
        confirmedCount = 0;
        unconfirmedValueCount = 0;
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
        final boolean isConfirmed = hasAsMuch(own, held);
        unconfirmedValueCount += isConfirmed || own.tombstone() ? 0 : 1;
        return isConfirmed;
    }

    private boolean hasAsMuch(final PeerEntry own, final @Nullable PeerEntry held) {
        if (held == null) {
            // The replicas have purged this tombstone already.
            return own.tombstone() && store.grace().isOverFor(own);
        }
        return Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId()) >= 0;
    }

    @Override
    public boolean onConfirmed(final List<PeerEntry> keys, final int slot) {
        confirmedCount += keys.size();
        return true;
    }

    @Override
    public long retryAfterNs(final String member, final @Nullable PeerAnswer answer) {
        if (waiter != null && setbacksLeft-- == 0) {
            tellWaiter("it cannot ask " + member
                    + " for the keys that it no longer owns: check the network between the nodes");
        }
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
        final boolean hasLeftSome = droppedCount < confirmedCount;
        if (waiter != null && hasLeftSome && setbacksLeft-- > 0) {
            schedule(0);
            return;
        }
        if (unconfirmedValueCount > 0) {
            tellWaiter("it keeps " + unconfirmedValueCount
                    + " values that it no longer owns, since a replica lacks them: give space to a member"
                    + " that is nearly full, or else start this one with an empty directory");
        } else {
            tellWaiter(hasLeftSome ? "its disk refuses to drop the keys that it no longer owns: see its log" : null);
        }
        if (hadCandidates && afterNs != SyncOptions.NEVER) {
            // Sweep again: a replica may have lacked some keys, or late writes may have arrived.
            schedule(Math.max(afterNs, MIN_RETRY_NS));
        }
    }
}
