package io.quorate.node.internal.store;

import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.function.LongSupplier;

/**
 * The two age limits that let tombstones be purged safely: when a tombstone may go, and when a value is so late that
 * its key may have had such a tombstone.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public final class TombstoneGrace {

    /** The start of 2020. Older versions are from clients of the plain contract, whose timestamps need not be times. */
    private static final long FIRST_WALL_MS = 1_577_836_800_000L;

    private final long graceMs;
    private final Env env;
    private final BallotFloor ballots;

    /** As in {@link ClusterHistory}. It applies even if this start was given a longer grace, or none. */
    private volatile long plainPurgedUpTo;

    TombstoneGrace(final long graceMs, final BallotFloor ballots, final Env env) {
        this.graceMs = graceMs;
        this.ballots = ballots;
        this.env = env;
    }

    public long plainPurgedUpTo() {
        return plainPurgedUpTo;
    }

    public void setPlainPurgedUpTo(final long timestamp) {
        plainPurgedUpTo = timestamp;
    }

    /** False if the tombstones of plain keys are kept for ever. */
    public boolean isFinite() {
        return graceMs != NodeConfig.KEEP_TOMBSTONES;
    }

    /** Whether a tombstone is old enough to be purged. */
    public boolean isOverFor(final PeerEntry tombstone) {
        final byte[] name = tombstone.key();
        return ageMs(tombstone.timestamp())
                > (AtomicNames.isReserved(name, 0, name.length) ? ballots.graceMs() : graceMs);
    }

    /** The highest timestamp that a node with some grace can have purged by now. */
    public long purgeLimitOf(final long otherGraceMs) {
        return otherGraceMs >= env.wallMs() ? 0 : HybridLogicalClock.of(env.wallMs() - otherGraceMs, 0);
    }

    /**
     * Whether a write may bring back a value whose tombstone has been purged. The engine then takes it only if the key
     * has a value, see {@link StorageEngine#refusesLateValue}.
     */
    public boolean isLate(final ReplicaRequest request, final RingState ring, final LongSupplier wallClock) {
        final long versionMs = HybridLogicalClock.wallMsOf(request.timestamp());
        final long purged = plainPurgedUpTo;
        return (isFinite() || purged != 0)
                // Clients of the plain contract send no epoch.
                && request.ringEpoch() != 0
                && (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) == 0
                && versionMs > FIRST_WALL_MS
                && (wallClock.getAsLong() - versionMs > graceMs / 2
                        || Long.compareUnsigned(request.timestamp(), purged) <= 0)
                // While members change, read repair must bring old versions to new replicas. Nothing is purged then.
                && (request.kind() == ReplicaRequest.STORE || ring.former().isEmpty());
    }

    private long ageMs(final long timestamp) {
        return env.wallMs() - HybridLogicalClock.wallMsOf(timestamp);
    }
}
