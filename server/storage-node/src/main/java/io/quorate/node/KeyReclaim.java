package io.quorate.node;

import io.quorate.ring.RingSnapshot;
import io.quorate.version.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forgets the keys that a change of members has given to others, to free their space. Operators have some time before that to change their minds.
 *
 * <p><b>Why it is safe.</b> A version is forgotten only after every replica of its key has confirmed that it holds this version or a newer one. So no
 * operation by the present ring needs this copy, and the node refuses those by older rings. If members change again and the node becomes a replica
 * of the key, it pulls the key from these very replicas before the change can end, and until then no operation counts on it alone. For that, nothing
 * may be forgotten any more once the pull has begun, see {@link #stop}.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class KeyReclaim implements KeySweep.Rules {
    private static final Logger LOG = LoggerFactory.getLogger(KeyReclaim.class);
    private static final long SOONEST_AGAIN_NS = 10_000_000_000L;

    private final StorageNode node;
    private final StoreRoster roster;
    private final PresentRing ring;
    private final Peers peers;
    private final long afterNs;
    private @Nullable KeySweep sweep;
    /** How often it was stopped: what was to begin before that does not. */
    private int stops;

    KeyReclaim(
            final StorageNode node,
            final StoreRoster roster,
            final PresentRing ring,
            final Peers peers,
            final long afterNs) {
        this.node = node;
        this.roster = roster;
        this.ring = ring;
        this.peers = peers;
        this.afterNs = afterNs;
    }

    /** Begins to wait, because the store has all keys of the present ring. Does nothing while members change. */
    void begin() {
        final int begun = stops + 1;
        stop(() -> {
            if (begun == stops && afterNs != SyncOptions.NEVER && !ring.isChanging()) {
                final long sinceMs = node.wallMs() - node.ringState().updatedAtMs();
                final long sinceNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, sinceMs));
                begin(Math.max(0, afterNs - sinceNs));
            }
        });
    }

    private void begin(final long inNs) {
        final KeySweep next = new KeySweep(node, peers, ring.snapshot(), this);
        sweep = next;
        peers.after(inNs, next::run);
    }

    /** Gives up, and then runs the callback: at once, or when what is being forgotten is gone. */
    void stop(final Runnable then) {
        stops++;
        final KeySweep last = sweep;
        if (last == null) {
            then.run();
        } else {
            last.stop(then);
        }
    }

    @Override
    public @Nullable List<String> membersToAsk(final int slot) {
        final RingSnapshot places = ring.snapshot();
        final List<String> replicas = new ArrayList<>();
        for (int i = 0; i < places.replicaCount(); i++) {
            replicas.add(places.node(places.replica(slot, i)).name());
        }
        return replicas.contains(roster.self().member()) ? null : replicas;
    }

    @Override
    public long epochOfMembers() {
        return ring.epoch();
    }

    @Override
    public boolean concerns(final PeerEntry own) {
        return true;
    }

    @Override
    public boolean agrees(final PeerEntry own, final @Nullable PeerEntry held, final String member, final int slot) {
        if (held == null) {
            // The replicas have forgotten it already.
            return own.tombstone() && node.isPastGrace(own.timestamp());
        }
        return Versions.compare(held.timestamp(), held.writerId(), own.timestamp(), own.writerId()) >= 0;
    }

    @Override
    public long retryAfterNs(final String member, final @Nullable PeerAnswer answer) {
        return KeySweep.TRY_AGAIN_NS;
    }

    @Override
    public void onEnd(final boolean hasFound, final long goneCount) {
        if (goneCount > 0) {
            LOG.info(
                    "{} has freed the space of {} keys that others have now",
                    roster.self().member(),
                    goneCount);
        }
        if (hasFound) {
            // Replicas may have lacked some keys, and late writes may have come.
            begin(Math.max(afterNs, SOONEST_AGAIN_NS));
        }
    }
}
