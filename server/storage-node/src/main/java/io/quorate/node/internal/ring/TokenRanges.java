package io.quorate.node.internal.ring;

import io.quorate.node.internal.message.RangeQuery;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.LongArrayList;

/**
 * Ranges of tokens that ascend and do not overlap. A comparison has hundreds of thousands, so they are no objects.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Tokens are unsigned, and both ends of a range are included.
 */
public final class TokenRanges {
    private final long[] bounds;

    private TokenRanges(final long[] bounds) {
        this.bounds = bounds;
    }

    public static TokenRanges of(final RangeQuery query) {
        return new TokenRanges(query.bounds());
    }

    public static TokenRanges of(final List<Range> ranges) {
        final Builder all = new Builder();
        ranges.forEach(range -> all.join(range.firstToken(), range.lastToken()));
        return all.build();
    }

    public int count() {
        return bounds.length / 2;
    }

    public boolean isEmpty() {
        return bounds.length == 0;
    }

    public long first(final int index) {
        return bounds[2 * index];
    }

    public long last(final int index) {
        return bounds[2 * index + 1];
    }

    /** From the start of the first range to the end of the last. */
    public Range span() {
        return Range.of(first(0), last(count() - 1));
    }

    /** How many ranges end before a token. That is also the index of the range that has the token, if one has it. */
    public int countBefore(final long token) {
        int low = 0;
        int high = count();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(last(middle), token) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public boolean contains(final long token) {
        final int index = countBefore(token);
        return index < count() && Long.compareUnsigned(first(index), token) <= 0;
    }

    /** The tokens from one to another. */
    public TokenRanges within(final long firstToken, final long lastToken) {
        final int from = countBefore(firstToken);
        final int to = countBefore(lastToken) + (contains(lastToken) ? 1 : 0);
        final long[] kept = Arrays.copyOfRange(bounds, 2 * from, 2 * Math.max(from, to));
        if (kept.length > 0) {
            kept[0] = Long.compareUnsigned(kept[0], firstToken) > 0 ? kept[0] : firstToken;
            kept[kept.length - 1] = lower(kept[kept.length - 1], lastToken);
        }
        return new TokenRanges(kept);
    }

    /** The last token of the first so many ranges. */
    public long lastOfFirst(final int maxCount) {
        return last(Math.min(count(), maxCount) - 1);
    }

    /** The tokens above one. */
    public TokenRanges after(final long token) {
        return token == -1 ? new Builder().build() : within(token + 1, -1);
    }

    /** The first parts that result if each range is cut wherever a token is a multiple of two to the power of {@code bits}. */
    public TokenRanges parts(final int bits, final int maxCount) {
        final long lowBits = (1L << bits) - 1;
        final Builder parts = new Builder();
        for (int i = 0; i < count() && parts.count() < maxCount; i++) {
            long from = first(i);
            long to;
            do {
                to = lower(from | lowBits, last(i));
                parts.add(from, to);
                from = to + 1;
            } while (to != last(i) && parts.count() < maxCount);
        }
        return parts.build();
    }

    private static long lower(final long one, final long other) {
        return Long.compareUnsigned(one, other) < 0 ? one : other;
    }

    public RangeQuery toQuery(final int partBits, final boolean byTree) {
        return new RangeQuery(bounds, partBits, byTree, 0);
    }

    public RangeQuery toQueryForRecords(final int fullShares) {
        return new RangeQuery(bounds, 0, false, fullShares);
    }

    public long byteCount() {
        return (long) Long.BYTES * bounds.length;
    }

    /** Takes ranges in ascending order. */
    public static final class Builder {
        private final LongArrayList bounds = new LongArrayList();

        public void add(final long first, final long last) {
            bounds.addLong(first);
            bounds.addLong(last);
        }

        /** Like {@link #add}, but extends the range before if the two touch. */
        public void join(final long first, final long last) {
            if (!bounds.isEmpty() && bounds.getLong(bounds.size() - 1) + 1 == first) {
                bounds.setLong(bounds.size() - 1, last);
            } else {
                add(first, last);
            }
        }

        int count() {
            return bounds.size() / 2;
        }

        public TokenRanges build() {
            return new TokenRanges(bounds.toLongArray());
        }
    }
}
