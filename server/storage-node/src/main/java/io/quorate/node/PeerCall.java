package io.quorate.node;

import io.quorate.ring.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one node asks another: whether it knows a later store of the asking member, to remember a new one, and for a page of keys.
 *
 * @param from the asking node's store
 * @param votes whether that store has all its data
 * @param fence whether the store is new, so that the other node must remember it and change its roster number
 * @param ringEpoch the epoch of the asking node's ring: keys are given only by a node that serves the same ring
 * @param start first {@link RingPlace} of the page
 * @param end end of the range, exclusive; empty for no end
 * @param limitCount most keys; 0 to ask for no keys
 * @param keys keys and versions, to tell what the other node holds of them, instead of a page
 * @param forgets whether the other node is to forget these tombstones, instead of telling
 * @param digests what the asking store holds in the range, to be compared instead of a page; or null
 * @param salvages whether the asking store has accepted a loss, and takes pages also from a store without a vote
 * @param history the history of the asking store; null from a release that has none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PeerCall(
        StoreRecord from,
        boolean votes,
        boolean fence,
        long ringEpoch,
        byte[] start,
        byte[] end,
        int limitCount,
        List<PeerEntry> keys,
        boolean forgets,
        @Nullable RangeDigests digests,
        boolean salvages,
        @Nullable ClusterHistory history) {

    /**
     * Creates the call of a node that knows no history.
     *
     * @param from as above
     * @param votes as above
     * @param fence as above
     * @param ringEpoch as above
     * @param start as above
     * @param end as above
     * @param limitCount as above
     * @param keys as above
     * @param forgets as above
     * @param digests as above
     */
    public PeerCall(
            final StoreRecord from,
            final boolean votes,
            final boolean fence,
            final long ringEpoch,
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final List<PeerEntry> keys,
            final boolean forgets,
            final @Nullable RangeDigests digests) {
        this(from, votes, fence, ringEpoch, start, end, limitCount, keys, forgets, digests, false, null);
    }
}
