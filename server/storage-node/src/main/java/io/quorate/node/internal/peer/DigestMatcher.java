package io.quorate.node.internal.peer;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.KeyDigest;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.time.Env;

/**
 * Compares the digests that a peer has sent with this node's store. It returns a bit for each part of the
 * range that is equal.
 *
 * <p><b>Threads.</b> Thread-safe; may wait for the disk.
 */
final class DigestMatcher {

    /** Other peers wait for the same thread. Parts that have not been compared by then count as different. */
    private static final long MAX_SCAN_NS = 1_000_000_000;

    private final LocalStore store;
    private final Env env;

    DigestMatcher(final LocalStore store, final Env env) {
        this.store = store;
        this.env = env;
    }

    long matchKeys(final Range range, final RangeDigests theirs) {
        final long[] bounds = theirs.bounds();
        final long[] digests = theirs.digests();
        final long beganNs = env.nowNs();
        long equal = 0;
        for (int part = 0; part < digests.length && env.nowNs() - beganNs < MAX_SCAN_NS; part++) {
            final KeyDigest digest = new KeyDigest();
            final byte[] from = part == 0 ? range.start() : RingPlace.of(bounds[part - 1]);
            final byte[] to = part == bounds.length ? range.end() : RingPlace.of(bounds[part]);
            equal |= scansWhole(from, to, digest) && digest.value() == digests[part] ? 1L << part : 0;
        }
        return equal;
    }

    /** A damaged part counts as different. The peer then asks for a page, which reports the damage. */
    private boolean scansWhole(final byte[] from, final byte[] to, final KeyDigest digest) {
        try {
            return store.scan(from, to, KeyDigest.MAX_KEYS, false, digest) == null;
        } catch (final IllegalStateException e) {
            return false;
        }
    }
}
