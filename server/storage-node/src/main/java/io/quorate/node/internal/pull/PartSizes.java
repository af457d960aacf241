package io.quorate.node.internal.pull;

import io.quorate.node.internal.store.KeyDensity;
import io.quorate.node.internal.store.PartDigests;
import io.quorate.node.internal.store.TreeLeaves;

/**
 * How finely a comparison cuts its ranges, from coarse to fine. A size is the power of two of a part's tokens.
 *
 * @param byTree whether both stores have a hash tree, which yields the digests of whole leaves without a scan
 */
record PartSizes(KeyDensity density, boolean byTree) {
    /** Each level cuts a part into up to 64. */
    private static final int BITS_PER_LEVEL = 6;

    private static final int COARSEST_BITS = Long.SIZE - BITS_PER_LEVEL;
    private static final int COARSE_SCAN_KEYS = 256;
    private static final int FINEST_KEYS = 4;

    /** To list so many keys costs less than a further scan for finer digests. */
    private static final int LISTED_KEYS = 16;

    int coarsest() {
        return byTree ? COARSEST_BITS : Math.min(COARSEST_BITS, density.bitsFor(COARSE_SCAN_KEYS));
    }

    /** Whether the keys of differing parts of this size are listed, instead of compared more finely. */
    boolean isFinest(final int bits) {
        return bits <= density.bitsFor(isAboveLeaves(bits) ? FINEST_KEYS : LISTED_KEYS);
    }

    int finerThan(final int bits) {
        final int finer = Math.max(bits - BITS_PER_LEVEL, density.bitsFor(FINEST_KEYS));
        return isAboveLeaves(bits) ? Math.max(finer, TreeLeaves.TOKEN_BITS) : finer;
    }

    int partsPerCall(final int bits) {
        return byTree && bits >= TreeLeaves.TOKEN_BITS
                ? PartDigests.MAX_PARTS
                : PartDigests.partsPerScan(density.keysIn(1L << bits));
    }

    private boolean isAboveLeaves(final int bits) {
        return byTree && bits > TreeLeaves.TOKEN_BITS;
    }
}
