package io.quorate.node.internal.store;

import io.quorate.node.HashTree;
import io.quorate.node.RingPlace;
import io.quorate.node.internal.ring.TokenRanges;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The digests of ranges of tokens. Each is the XOR of the {@link HashTree#digestOf digests} of its records, so a tree can yield
 * it for whole leaves, and a scan for the rest.
 *
 * <p><b>Threads.</b> Thread-safe; may wait for the disk.
 */
public final class PartDigests {
    /** The most parts that one call compares. */
    public static final int MAX_PARTS = 4_096;

    private PartDigests() {}

    /**
     * The digests of the first parts: those that one bounded scan covers, and that precede any damage. So there may be none.
     *
     * @param tree spares the scan of whole leaves; null to scan all
     */
    public static long[] of(
            final LocalStore store, final KeyDensity density, final TokenRanges parts, final @Nullable HashTree tree) {
        final long[] digests = new long[parts.count()];
        final TokenRanges unread = tree == null ? parts : addLeaves(tree, parts, digests);
        if (unread.isEmpty()) {
            return digests;
        }
        byte[] next;
        try {
            next = RangesScan.run(store, density, unread, unread.span(), (token, key, record) -> {
                // A tree knows only tokens, which keys may share. A comparison that reads every key tells them apart.
                final long identity = tree == null ? token + Arrays.hashCode(key) : token;
                digests[parts.countBefore(token)] ^=
                        HashTree.digestOf(identity, record.result(), record.timestamp(), record.writerId());
                return true;
            });
        } catch (final IllegalStateException damagedOrClosed) {
            next = unread.span().start();
        }
        return next == null ? digests : Arrays.copyOf(digests, parts.countBefore(RingPlace.tokenOf(next)));
    }

    /** How many parts of so many keys one scan covers, with a margin for chance. */
    public static int partsPerScan(final double keysPerPart) {
        return (int) Math.max(1, Math.min(MAX_PARTS, RangesScan.MAX_KEYS / (2 * keysPerPart)));
    }

    /** Returns the rest: the edges of the parts, which cut through leaves. */
    private static TokenRanges addLeaves(final HashTree tree, final TokenRanges parts, final long[] digests) {
        final TokenRanges.Builder edges = new TokenRanges.Builder();
        for (int part = 0; part < digests.length; part++) {
            final long first = parts.first(part);
            final long last = parts.last(part);
            final int firstLeaf = TreeLeaves.firstLeafFrom(first);
            final int endLeaf = TreeLeaves.endLeafUpTo(last);
            if (firstLeaf >= endLeaf) {
                edges.join(first, last);
                continue;
            }
            digests[part] = tree.digestOfTokens(first, last);
            if (first != TreeLeaves.firstTokenOf(firstLeaf)) {
                edges.join(first, TreeLeaves.firstTokenOf(firstLeaf) - 1);
            }
            if (last + 1 != TreeLeaves.firstTokenOf(endLeaf)) {
                edges.join(TreeLeaves.firstTokenOf(endLeaf), last);
            }
        }
        return edges.build();
    }
}
