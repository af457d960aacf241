package io.quorate.node.internal.upkeep;

import io.quorate.node.PeerEntry;
import io.quorate.node.PeerNetwork;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PageReader;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.AtomicNames;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the values of atomic keys that have expired, and that nobody reads again. It replaces each by a tombstone, which
 * is purged like any other.
 *
 * <p><b>Why it needs no round.</b> The tombstone has the next step of the state's ballot, which no client takes. So all
 * nodes write the same record, and any later ballot beats it. The record is never just dropped: that would uncover an
 * older value on another replica.
 *
 * <p>A value has expired when the clocks of a majority of its replicas say so, so one wrong clock frees nothing early.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class ExpirySweep {

    private static final Logger LOG = LoggerFactory.getLogger(ExpirySweep.class);
    private static final int PAGE_KEYS = 1_000;
    private static final long PAUSE_PER_KEY_NS = 20_000;
    private static final long PAUSE_PER_PAGE_NS = 1_000_000;
    private static final byte[] NO_BYTES = {};

    private final LocalStore store;
    private final Peers peers;
    private final RingSnapshot ring;
    private final Runnable onEnd;

    /** Each member's wall clock, by its index in the ring; 0 if it has not answered. Null until an expiry needs them. */
    private long @Nullable [] clocksMs;

    private int awaitedClocks;
    private long expiredCount;
    private boolean isStopped;

    ExpirySweep(final LocalStore store, final Peers peers, final RingSnapshot ring, final Runnable onEnd) {
        this.store = store;
        this.peers = peers;
        this.ring = ring;
        this.onEnd = onEnd;
    }

    void run() {
        if (store.mayHaveAtomicKeys()) {
            sweepFrom(Range.ALL.start());
        } else {
            end();
        }
    }

    void stop() {
        isStopped = true;
    }

    private void sweepFrom(final byte[] start) {
        if (isStopped) {
            return;
        }
        final PageReader.Page page;
        try {
            page = new PageReader(store)
                    .readSome(new Range(start, Range.ALL.end()), PAGE_KEYS, ExpirySweep::isLiveState);
        } catch (final IllegalStateException e) {
            LOG.warn(
                    "{} cannot look for expired values before its next repair",
                    store.config().selfName(),
                    e);
            end();
            return;
        }
        final List<PeerEntry> expiring = page.entries().stream()
                .filter(entry -> isLiveState(entry) && AtomicStates.expiresAtMs(entry.value()) != AtomicStates.NEVER)
                .toList();
        if (!expiring.isEmpty() && clocksMs == null) {
            askClocks(() -> expire(expiring, page.next()));
        } else {
            expire(expiring, page.next());
        }
    }

    private static boolean isLiveState(final PeerEntry entry) {
        return !entry.tombstone() && AtomicNames.isState(entry.key());
    }

    private void askClocks(final Runnable then) {
        final long[] clocks = new long[ring.nodes().size()];
        clocksMs = clocks;
        awaitedClocks = clocks.length;
        for (int i = 0; i < clocks.length; i++) {
            final int index = i;
            final LongConsumer onClock = wallMs -> {
                clocks[index] = wallMs;
                if (--awaitedClocks == 0) {
                    then.run();
                }
            };
            final String member = ring.node(i).name();
            if (member.equals(store.config().selfName())) {
                onClock.accept(store.wallMs());
            } else {
                peers.call(
                        member,
                        new PeerRequest.Handshake(false),
                        answer -> onClock.accept(answer.wallMs()),
                        problem -> onClock.accept(0));
            }
        }
    }

    private void expire(final List<PeerEntry> expiring, final byte @Nullable [] next) {
        if (isStopped) {
            return;
        }
        final List<PeerEntry> tombstones = new ArrayList<>();
        for (final PeerEntry state : expiring) {
            if (AtomicStates.expiresAtMs(state.value()) <= majorityTimeMs(state.key())) {
                final Version after = AtomicStates.afterExpiry(new Version(state.timestamp(), state.writerId()));
                tombstones.add(new PeerEntry(state.key(), true, after.timestamp(), after.writerId(), NO_BYTES));
            }
        }
        if (tombstones.isEmpty() && next == null) {
            end();
            return;
        }
        final long pauseNs = PAUSE_PER_PAGE_NS + tombstones.size() * PAUSE_PER_KEY_NS;
        StoreTally.run(
                tombstones,
                store::put,
                tally -> peers.after(pauseNs, () -> {
                    expiredCount += tally.changedCount();
                    if (next != null) {
                        sweepFrom(next);
                    } else if (!isStopped) {
                        end();
                    }
                }));
    }

    /** The latest time that the clocks of a majority of a key's replicas have reached. */
    private long majorityTimeMs(final byte[] name) {
        final int slot = ring.slotOf(ring.hash(name, 0, name.length));
        final long[] clocks = new long[ring.replicaCount()];
        for (int i = 0; i < clocks.length; i++) {
            clocks[i] = Objects.requireNonNull(clocksMs)[ring.replica(slot, i)];
        }
        Arrays.sort(clocks);
        return clocks[(clocks.length - 1) / 2];
    }

    private void end() {
        isStopped = true;
        if (expiredCount > 0) {
            LOG.info(
                    "{} has freed the values of {} expired keys", store.config().selfName(), expiredCount);
        }
        onEnd.run();
    }
}
