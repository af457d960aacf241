package io.quorate.node.internal.pull;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.Reserve;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.FullShares;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What one comparison with all peers has found, and what it has cost.
 *
 * <p><b>Threads.</b> That of the {@code PeerNetwork}, but writes end on any thread.
 */
public final class RepairTally {
    /** How far a writer's clock may be ahead of the node's, for its write to count as in flight. */
    private static final long CLOCK_LEAD_MS = 1_000;

    private final LocalStore store;
    private final long beganMs;
    private final NodeReply noReply = new NodeReply();
    private final AtomicLong missedCount = new AtomicLong();
    private volatile boolean hasKeptOldValues;
    private long damagedCount;
    private long workNs;

    public RepairTally(final LocalStore store) {
        this.store = store;
        this.beganMs = store.wallMs();
        noReply.setHeld(ReplicaReply.KEPT_NEWER, 0, 0);
    }

    /**
     * Stores a pulled record, and counts it if the store had missed it. A repair can wait, and would take the reserve for good. A record that is
     * {@linkplain FullShares left out} counts as one that has changed nothing, so that the comparison goes on to the other keys.
     */
    void store(final PeerEntry entry, final ReplySink sink) {
        try {
            if (FullShares.of(store.engine()).leavesOut(entry, store)) {
                hasKeptOldValues = hasKeptOldValues || FullShares.holdsValueOf(entry, store);
                sink.onReply(noReply);
            } else {
                put(entry, sink);
            }
        } catch (final OutOfMemoryError e) {
            // The page must end, since tombstones wait for it.
            sink.onFailure(noReply, ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, null);
        }
    }

    private void put(final PeerEntry entry, final ReplySink sink) {
        final boolean isInFlight = isInFlight(entry);
        store.put(entry, Reserve.NONE, new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                if (reply.result() == ReplicaReply.STORED && !isInFlight && !isExpiry(entry, reply)) {
                    missedCount.incrementAndGet();
                    store.pulls().add(1, 0);
                }
                sink.onReply(reply);
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                sink.onFailure(reply, fate, code, detail);
            }
        });
    }

    /** A write that is younger than the comparison has probably only reached the peer first. */
    private boolean isInFlight(final PeerEntry entry) {
        final long writtenMs = HybridLogicalClock.wallMsOf(entry.timestamp());
        return writtenMs >= beganMs && writtenMs <= store.wallMs() + CLOCK_LEAD_MS;
    }

    /** Each node replaces an expired value by itself, with a tombstone of the same timestamp. The peer has only been sooner. */
    private static boolean isExpiry(final PeerEntry entry, final ReplicaReply stored) {
        return entry.tombstone()
                && stored.previous() == ReplicaReply.VALUE
                && stored.previousTimestamp() == entry.timestamp()
                && AtomicNames.isState(entry.key());
    }

    void addDamaged(final int keyCount) {
        damagedCount += keyCount;
    }

    void addWork(final long tookNs) {
        workNs += tookNs;
    }

    public long missedCount() {
        return missedCount.get();
    }

    /** How often a record could not be replaced, because it is damaged. */
    public long damagedCount() {
        return damagedCount;
    }

    /** Whether it has left out a record that would have replaced a value. */
    public boolean hasKeptOldValues() {
        return hasKeptOldValues;
    }

    /** An estimate of this node's processor time. Its peers have spent about as much. */
    public long workNs() {
        return workNs;
    }
}
