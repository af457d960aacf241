package io.quorate.node.internal.store;

import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * How a node ends the state of an atomic key that has expired.
 *
 * <p><b>Why it needs no round.</b> The tombstone has the next step of the state's ballot, which no client takes. So all
 * nodes write the same record, and any later ballot beats it. The record is never just dropped: that would uncover an
 * older value on another replica.
 */
public final class Expiry {
    private static final byte[] NO_BYTES = {};

    private Expiry() {}

    /** The record that replaces the state with this name and version. */
    public static PeerEntry tombstoneOf(final byte[] name, final long timestamp, final long writerId) {
        final Version after = AtomicStates.afterExpiry(new Version(timestamp, writerId));
        return new PeerEntry(name, true, after.timestamp(), after.writerId(), NO_BYTES);
    }

    /**
     * The latest time that the clocks of a majority of a key's replicas have reached. So one wrong clock frees nothing early.
     *
     * @param clockMs of a member, by its index in the ring; 0 if it is not known
     */
    public static long majorityTimeMs(final byte[] name, final RingSnapshot ring, final IntToLongFunction clockMs) {
        final int slot = ring.slotOf(ring.hash(name, 0, name.length));
        final long[] clocks = new long[ring.replicaCount()];
        for (int i = 0; i < clocks.length; i++) {
            clocks[i] = clockMs.applyAsLong(ring.replica(slot, i));
        }
        Arrays.sort(clocks);
        return clocks[(clocks.length - 1) / 2];
    }
}
