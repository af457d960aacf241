package io.quorate.node.internal.message;

import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's answer to a {@link PeerCall}: what it tells of itself each time, and the result of the request.
 *
 * @param self the node's own store
 * @param standing whether the node votes
 * @param isNew whether its store has never had data or a vote
 * @param hasVoted whether its store has voted and, as far as it knows, lost nothing since; it is then a witness of
 *     later stores
 * @param remembered the store that the node remembered for the caller's member before the call, or null
 * @param rememberedMark the highest {@link PeerCall#writeMark} that the node has heard from {@code remembered}; 0 if none
 * @param knowsAsker whether the node regards the caller's store as the current one of that member, and so refuses
 *     earlier roster numbers
 * @param ringEpoch the epoch of the ring that the node serves
 * @param fingerprint that ring's fingerprint; empty if it has none
 * @param history the history of its store
 * @param tombstoneGraceMs as in the node's {@code NodeConfig}
 * @param atomicHorizonMs the age from which it lets dead atomic keys be purged, or {@code NodeConfig.KEEP_TOMBSTONES}
 * @param wallMs its wall clock, since 1970
 * @param result what has come of the request
 */
public record PeerAnswer(
        StoreRecord self,
        Standing standing,
        boolean isNew,
        boolean hasVoted,
        @Nullable StoreRecord remembered,
        long rememberedMark,
        boolean knowsAsker,
        long ringEpoch,
        String fingerprint,
        ClusterHistory history,
        long tombstoneGraceMs,
        long atomicHorizonMs,
        long wallMs,
        PeerResult result) {

    public String member() {
        return self.member();
    }

    public boolean votes() {
        return standing == Standing.VOTES;
    }

    /** The stores of other members that the node remembers. Only a handshake or a fence lists them. */
    public List<StoreRecord> stores() {
        return result instanceof PeerResult.Known known ? known.stores() : List.of();
    }
}
