package io.quorate.node.internal.message;

import io.quorate.node.RingPlace;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request from one node to a peer, in the flat form that networks carry. It is a handshake, a fence, or a request for
 * a page, for a comparison of digests, or about single keys.
 *
 * @param from the caller's store
 * @param votes whether that store has all its data
 * @param fence whether that store replaces another, so that the peer must remember it and change its roster number
 * @param ringEpoch the epoch that the peer must serve to hand out keys; 0 for any
 * @param start first {@link RingPlace} of the page
 * @param end end of the range, exclusive; empty for no end
 * @param limitCount largest number of keys in the page; 0 for no page
 * @param keys the keys to look up, with the caller's versions; empty for none
 * @param forgets whether {@code keys} are tombstones to purge instead
 * @param digests the caller's digests of the range, to compare; or null
 * @param salvages whether the caller has accepted a loss, and takes pages even from a store without a vote
 * @param history the history of the caller's store
 * @param purgeStep what to do with {@code keys}, if they are records of atomic keys that are being purged; or null
 * @param ranges the ranges whose digests it asks for; or null. With a {@code limitCount}, it asks for those of their records within the page
 *     that are newer than {@code keys}
 * @param writeMark how far the caller's store has got in the start that {@code from} names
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
        ClusterHistory history,
        @Nullable PurgeStep purgeStep,
        @Nullable RangeQuery ranges,
        long writeMark) {

    public PeerCall withWriteMark(final long mark) {
        return new PeerCall(
                from,
                votes,
                fence,
                ringEpoch,
                start,
                end,
                limitCount,
                keys,
                forgets,
                digests,
                salvages,
                history,
                purgeStep,
                ranges,
                mark);
    }
}
