package io.quorate.node.internal.store;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.ring.Range;
import java.util.List;
import java.util.stream.IntStream;

/** Which leaves of a {@code HashTree} cover which tokens. */
public final class TreeLeaves {

    /** Three levels of {@link RangeDigests#MAX_PARTS}. */
    private static final int LEAF_BITS = 18;

    public static final int COUNT = 1 << LEAF_BITS;

    /** A leaf covers two to this power of tokens. */
    public static final int TOKEN_BITS = Long.SIZE - LEAF_BITS;

    private TreeLeaves() {}

    public static int leafOf(final long token) {
        return (int) (token >>> TOKEN_BITS);
    }

    /** How many whole leaves a range has. */
    public static int leafCount(final Range range) {
        return Math.max(0, endLeaf(range) - firstLeaf(range));
    }

    /** Cuts the whole leaves of a range into parts of about the same size. */
    public static List<Range> cut(final Range range, final int maxParts) {
        final int first = firstLeaf(range);
        final int size = leafCount(range);
        final int count = Math.min(maxParts, size);
        return IntStream.range(0, count)
                .mapToObj(i -> new Range(placeOf(first + size * i / count), placeOf(first + size * (i + 1) / count)))
                .toList();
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

    private static byte[] placeOf(final int leaf) {
        return leaf == COUNT ? Range.ALL.end() : RingPlace.of(firstTokenOf(leaf));
    }
}
