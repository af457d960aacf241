package io.quorate.node.internal.message;

import io.quorate.node.HashTree;

/**
 * Many ranges of tokens that a repair asks a peer about in one {@link PeerCall}: for their digests, or for the records that the caller lacks.
 *
 * <p><b>Threads.</b> Immutable; it owns its array. <b>Units.</b> Tokens are unsigned.
 *
 * @param bounds the first and the last token of each range, ascending
 * @param partBits for digests: each range is cut into parts wherever a token is a multiple of two to this power
 * @param byTree for digests: whether the peer may use its {@link HashTree}, and refuses the call if it has none
 * @param fullShares for records: the request flags of the writers, such as caches, for whose new keys the caller has no space. The peer may
 *     leave those out
 * @since 0.9.0
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RangeQuery(long[] bounds, int partBits, boolean byTree, int fullShares) {
    /** Checks that the ranges ascend and do not overlap. */
    public RangeQuery {
        if (bounds.length == 0 || bounds.length % 2 != 0 || partBits < 0 || partBits >= Long.SIZE) {
            throw new IllegalArgumentException(bounds.length + " bounds with partBits=" + partBits
                    + " make no sense: give two bounds for each range, and 0 to 63 bits");
        }
        for (int i = 1; i < bounds.length; i++) {
            final int order = Long.compareUnsigned(bounds[i - 1], bounds[i]);
            if (order > 0 || (order == 0 && i % 2 == 0)) {
                throw new IllegalArgumentException(
                        "bound " + i + " is out of order: ranges must ascend, and not overlap");
            }
        }
    }
}
