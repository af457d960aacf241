package io.quorate.node.internal.store;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.ring.Range;

/** Which leaves of a {@code HashTree} cover which tokens. */
public final class TreeLeaves {

    /** All nodes must have the same, since they compare the digests of leaves. */
    private static final int LEAF_BITS = 18;

    public static final int COUNT = 1 << LEAF_BITS;

    /** A leaf covers two to this power of tokens. */
    public static final int TOKEN_BITS = Long.SIZE - LEAF_BITS;

    private TreeLeaves() {}

    public static int leafOf(final long token) {
        return (int) (token >>> TOKEN_BITS);
    }

    public static int firstLeaf(final Range range) {
        return firstLeafFrom(range.firstToken());
    }

    /** The first leaf that has no lower token. */
    public static int firstLeafFrom(final long token) {
        return token == 0 ? 0 : leafOf(token - 1) + 1;
    }

    public static int endLeaf(final Range range) {
        return range.end().length == 0 ? COUNT : leafOf(RingPlace.tokenOf(range.end()));
    }

    /** The first leaf that has a higher token. */
    public static int endLeafUpTo(final long token) {
        return token == -1 ? COUNT : leafOf(token + 1);
    }

    /** It wraps around to 0 for {@link #COUNT}. */
    static long firstTokenOf(final int leaf) {
        return (long) leaf << TOKEN_BITS;
    }
}
