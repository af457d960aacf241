package io.quorate.node.internal.store;

import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.ring.TokenRanges;
import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;
import org.jspecify.annotations.Nullable;

/**
 * One bounded scan over many ranges of tokens. It reads across small gaps between them, since that costs less than to start a new scan.
 *
 * <p><b>Threads.</b> Not thread-safe; waits for the disk.
 */
final class RangesScan {

    /** Receives the records within the ranges, with their values. The arguments are valid only during the call. */
    interface Visitor {
        /** Returns false to stop before this record. It must take the first one. */
        boolean visit(long token, byte[] key, ReplicaReply record);
    }

    /** Other peers wait for the same thread, and clients for the processor. */
    static final int MAX_KEYS = 4_096;

    private static final int MAX_BYTES = 2 << 20;

    private static final int MAX_SEEKS = 256;

    /** To start a scan costs about as much as to read so many small records. */
    private static final int KEYS_PER_SEEK = 64;

    private static final int BYTES_PER_SEEK = 32 << 10;

    private final LocalStore store;
    private final KeyDensity density;
    private final TokenRanges ranges;
    private final Visitor visitor;
    private final KeyHash ringHash;
    private int keyCount;
    private int seekCount;
    private long byteCount;
    private byte @Nullable [] lastKey;

    private RangesScan(
            final LocalStore store, final KeyDensity density, final TokenRanges ranges, final Visitor visitor) {
        this.store = store;
        this.density = density;
        this.ranges = ranges;
        this.visitor = visitor;
        this.ringHash = store.config().placement().hash();
    }

    /**
     * Visits the first records that lie both in the ranges and in the span.
     *
     * @return the place before which it has visited all, or null if none is left
     * @throws IllegalStateException if it meets damage before it has made progress
     */
    static byte @Nullable [] run(
            final LocalStore store,
            final KeyDensity density,
            final TokenRanges ranges,
            final Range span,
            final Visitor visitor) {
        return new RangesScan(store, density, ranges, visitor).run(span);
    }

    private byte @Nullable [] run(final Range span) {
        for (int from = ranges.countBefore(span.firstToken()); from < ranges.count(); ) {
            final int to = lastToReadWith(from);
            final Range stretch = span.overlap(Range.of(ranges.first(from), ranges.last(to)));
            if (stretch == null) {
                return null;
            }
            final byte[] next = isSpent() ? stretch.start() : scan(stretch);
            if (next != null) {
                return next;
            }
            seekCount++;
            from = to + 1;
        }
        return null;
    }

    private int lastToReadWith(final int first) {
        final double widestGapKeys = Math.min(KEYS_PER_SEEK, BYTES_PER_SEEK / density.bytesPerKey());
        int last = first;
        while (last + 1 < ranges.count()
                && density.keysIn(ranges.first(last + 1) - ranges.last(last)) <= widestGapKeys) {
            last++;
        }
        return last;
    }

    private boolean isSpent() {
        return keyCount >= MAX_KEYS || seekCount >= MAX_SEEKS || byteCount >= MAX_BYTES;
    }

    private byte @Nullable [] scan(final Range stretch) {
        lastKey = null;
        try {
            return store.scan(stretch.start(), stretch.end(), MAX_KEYS, true, this::visit);
        } catch (final IllegalStateException damagedOrClosed) {
            if (keyCount == 0 && seekCount == 0) {
                throw damagedOrClosed;
            }
            return lastKey == null ? stretch.start() : store.placeAfter(lastKey);
        }
    }

    private boolean visit(final byte[] key, final ReplicaReply record) {
        final long token = ringHash.hash(key, 0, key.length);
        if (isSpent() || (ranges.contains(token) && !visitor.visit(token, key, record))) {
            return false;
        }
        keyCount++;
        byteCount += key.length + record.valueLength();
        lastKey = key.clone();
        return true;
    }
}
