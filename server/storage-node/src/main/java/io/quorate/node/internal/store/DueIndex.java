package io.quorate.node.internal.store;

import io.quorate.node.internal.ring.Range;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.agrona.collections.Int2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells where on the ring a record becomes due, and when. So cleaning visits what has died, not what is stored.
 *
 * <p>It maps the start of a token to the earliest second that was added for it. An entry is only a hint: whoever takes it
 * reads the records, and adds those that are not due after all. So overwrites and drops need not update the index.
 *
 * <p>Its memory is bounded. Beyond its capacity, it keeps one time for each small range of tokens, and the neighbours of a
 * due record are visited too.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> {@link #add} allocates only the index's growth.
 */
public final class DueIndex {
    public static final int SHARDS = 1 << Byte.SIZE;

    /** A cell is the 31 bits of a token that follow those of the shard. */
    private static final int CELL_BITS = Integer.SIZE - 1;

    /** It does not keep so many lower bits of a token. So the range of a due record has this power of two in tokens, while memory lasts. */
    public static final int LOST_BITS = Long.SIZE - Byte.SIZE - CELL_BITS;

    private static final int SHARD_SHIFT = Long.SIZE - Byte.SIZE;
    private static final int NEVER = Integer.MAX_VALUE;

    /** In a map that is half full, and in the table of ranges. */
    private static final int BYTES_PER_ENTRY = 5 * Integer.BYTES;

    /** Bounds how long a shard is locked. */
    private static final int MAX_SHARD_CAPACITY = 1 << 16;

    private final AtomicReferenceArray<@Nullable Shard> shards = new AtomicReferenceArray<>(SHARDS);
    private final AtomicReference<@Nullable Runnable> waiter = new AtomicReference<>();
    private final int shardCapacity;

    public DueIndex(final long maxBytes) {
        this.shardCapacity = Integer.highestOneBit(
                (int) Math.max(1, Math.min(MAX_SHARD_CAPACITY, maxBytes / SHARDS / BYTES_PER_ENTRY)));
    }

    /** Call it only when the record can be read, or its entry could be taken too early. */
    public void add(final long token, final long dueMs) {
        final int number = (int) (token >>> SHARD_SHIFT);
        if (shards.get(number) == null) {
            shards.compareAndSet(number, null, new Shard(number, shardCapacity));
        }
        Objects.requireNonNull(shards.get(number))
                .add((int) (token >>> LOST_BITS) & Integer.MAX_VALUE, secondOf(dueMs));
        wake();
    }

    /** Runs an action once, as soon as the index has an entry: now, or on the thread that adds one. */
    public void whenNotEmpty(final Runnable action) {
        waiter.set(action);
        if (hasDue(Long.MAX_VALUE)) {
            wake();
        }
    }

    private void wake() {
        final Runnable action = waiter.get();
        if (action != null && waiter.compareAndSet(action, null)) {
            action.run();
        }
    }

    /** May be true up to a second early. */
    public boolean hasDue(final long nowMs) {
        final int now = secondOf(nowMs);
        for (int number = 0; number < SHARDS; number++) {
            final Shard shard = shards.get(number);
            if (shard != null && shard.earliest <= now) {
                return true;
            }
        }
        return false;
    }

    /** Removes the due entries of a shard, and returns their ranges in the order of the ring, without overlaps. */
    public List<Range> take(final int number, final long nowMs) {
        final Shard shard = shards.get(number);
        if (shard == null || shard.earliest > secondOf(nowMs)) {
            return List.of();
        }
        final List<Range> due = shard.take(secondOf(nowMs));
        due.sort(Comparator.comparingLong(Range::firstToken)
                .thenComparing(Comparator.comparingLong(Range::lastToken).reversed()));
        final List<Range> apart = new ArrayList<>(due.size());
        for (final Range range : due) {
            // A cell may lie within a range of the table. The tokens of a shard have one sign.
            if (apart.isEmpty() || apart.get(apart.size() - 1).lastToken() < range.firstToken()) {
                apart.add(range);
            }
        }
        return apart;
    }

    /** All tokens of a shard. */
    public static Range rangeOf(final int shard) {
        return Range.of((long) shard << SHARD_SHIFT, ((shard + 1L) << SHARD_SHIFT) - 1);
    }

    /** Shifted, so that a signed int reaches from 1970 to 2106. */
    private static int secondOf(final long ms) {
        return (int) Math.min(NEVER - 1, Integer.MIN_VALUE + Math.max(0, ms) / 1_000);
    }

    private static final class Shard {
        private final long firstToken;
        private final int capacity;
        private final int rangeBits;
        private final Int2IntHashMap byCell = new Int2IntHashMap(NEVER);

        /** Only while the map lacks the capacity. */
        private int @Nullable [] byRange;

        private volatile int earliest = NEVER;

        Shard(final int number, final int capacity) {
            this.firstToken = (long) number << SHARD_SHIFT;
            this.capacity = capacity;
            this.rangeBits = Integer.numberOfTrailingZeros(capacity);
        }

        synchronized void add(final int cell, final int second) {
            final int known = byCell.get(cell);
            if (known <= second) {
                return;
            }
            if (known != NEVER || byCell.size() < capacity) {
                byCell.put(cell, second);
            } else {
                if (byRange == null) {
                    byRange = new int[capacity];
                    Arrays.fill(byRange, NEVER);
                }
                final int range = cell >>> (CELL_BITS - rangeBits);
                byRange[range] = Math.min(byRange[range], second);
            }
            if (second < earliest) {
                earliest = second;
            }
        }

        synchronized List<Range> take(final int now) {
            final List<Range> due = new ArrayList<>();
            earliest = Math.min(takeCells(now, due), takeRanges(now, due));
            return due;
        }

        /** Returns the earliest second that is left. */
        private int takeCells(final int now, final List<Range> due) {
            int first = NEVER;
            for (Int2IntHashMap.EntryIterator all = byCell.entrySet().iterator(); all.hasNext(); ) {
                all.next();
                if (all.getIntValue() <= now) {
                    due.add(rangeOf(all.getIntKey(), CELL_BITS));
                    all.remove();
                } else {
                    first = Math.min(first, all.getIntValue());
                }
            }
            if (byCell.size() < byCell.capacity() / 8) {
                byCell.compact();
            }
            return first;
        }

        private int takeRanges(final int now, final List<Range> due) {
            int first = NEVER;
            for (int range = 0; byRange != null && range < capacity; range++) {
                if (byRange[range] <= now) {
                    due.add(rangeOf(range, rangeBits));
                    byRange[range] = NEVER;
                }
                first = Math.min(first, byRange[range]);
            }
            if (first == NEVER) {
                byRange = null;
            }
            return first;
        }

        private Range rangeOf(final int number, final int bits) {
            final long width = 1L << (SHARD_SHIFT - bits);
            return Range.of(firstToken + number * width, firstToken + number * width + width - 1);
        }
    }
}
