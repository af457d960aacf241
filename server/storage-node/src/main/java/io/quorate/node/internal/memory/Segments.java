package io.quorate.node.internal.memory;

import io.quorate.node.Reserve;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * All segments of a store. It locks them, and keeps them small and dense. Writers do that work, a segment at a time, so
 * there is no thread that could fall behind.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Segments {
    /** What a segment costs beside its records: its objects, and the unused rest of its last page. */
    private static final int SEGMENT_BYTES = PagePool.PAGE_BYTES;

    private final Capacity capacity;
    private final PagePool pool;
    private final Directory directory;

    /** They take turns when the store needs their space.  */
    private final Queue<Segment> withGaps = new ConcurrentLinkedQueue<>();

    public Segments(final Capacity capacity) {
        this.capacity = capacity;
        this.pool = new PagePool(capacity.maxBytes());
        this.directory = new Directory(new Segment(new HashedKey(), pool, capacity));
    }

    /** Probably the key's segment; {@link Segment#covers} tells. */
    public Segment guess(final HashedKey key) {
        return directory.find(key);
    }

    public Segment lockToRead(final HashedKey key) {
        while (true) {
            final Segment segment = directory.find(key);
            final long stamp = segment.lock.readLock();
            if (segment.covers(key)) {
                return segment;
            }
            segment.lock.unlockRead(stamp);
        }
    }

    /** {@link #endWrite} must follow. */
    public Segment lockToWrite(final HashedKey key) {
        while (true) {
            final Segment segment = directory.find(key);
            final long stamp = segment.lock.writeLock();
            if (segment.covers(key)) {
                return segment;
            }
            segment.lock.unlockWrite(stamp);
        }
    }

    /**
     * Unlocks a segment, and does the upkeep that its change has made due. Never throws. At the limit, a write
     * closes about as many gaps as it has taken space.
     */
    @SuppressWarnings("EmptyCatch") // the write has succeeded, and a later one does the upkeep
    public void endWrite(final Segment segment, final long writtenBytes) {
        try {
            compactAndUnlock(segment, segment.isWorthCompacting());
            for (long freed = 0; freed < writtenBytes + SEGMENT_BYTES && capacity.needsItsGaps(); ) {
                final Segment queued = withGaps.poll();
                if (queued == null) {
                    return;
                }
                queued.lock.writeLock();
                queued.isQueuedForCompaction = false;
                freed += queued.gapBytes();
                compactAndUnlock(queued, queued.gapBytes() > 0);
            }
        } catch (final OutOfMemoryError e) {
            // No record is affected.
        }
    }

    private void compactAndUnlock(final Segment segment, final boolean isDue) {
        try {
            if (isDue) {
                segment.compact();
                // Only here, where the layout has just changed, so that no prefetch is trusted with a page that moves.
                segment.records.leaveSparseSlabs();
                segment.index.shrinkIfSparse();
            } else if (segment.gapBytes() > 0 && !segment.isQueuedForCompaction) {
                enqueue(segment);
            }
        } finally {
            segment.lock.tryUnlockWrite();
        }
        if (isDue) {
            // To the left first, which copies only this small segment.
            mergeIfSmall(segment.previous, segment);
            mergeIfSmall(segment, segment.next);
        }
    }

    private void enqueue(final Segment segment) {
        withGaps.add(segment);
        segment.isQueuedForCompaction = true;
        // A store below its limit never takes from the queue, which must not collect the segments that are gone.
        for (int i = 0; i < 2; i++) {
            final Segment queued = withGaps.poll();
            if (queued != null && !queued.isMergedAway) {
                withGaps.add(queued);
            }
        }
    }

    /** Under its write lock: gives about half of a segment's records to a new one. False if the store is full. */
    public boolean trySplit(final Segment left, final Reserve reserve) {
        final Segment right = new Segment(left.middleKey(), pool, capacity);
        if (!capacity.tryAdd(0, bytesOf(right), reserve)) {
            return false;
        }
        final BitSet moved;
        try {
            moved = left.copyTo(right, right.start);
            directory.insertAfter(left, right);
        } catch (final OutOfMemoryError e) {
            right.records.resize(0);
            capacity.add(0, -bytesOf(right));
            throw e;
        }
        left.removeAll(moved);
        return true;
    }

    private static int bytesOf(final Segment segment) {
        return SEGMENT_BYTES + segment.start.length;
    }

    private void mergeIfSmall(final @Nullable Segment left, final @Nullable Segment right) {
        // The first check has no locks, so it is only a hint.
        if (left == null || right == null || !left.fitsWith(right)) {
            return;
        }
        final long leftStamp = left.lock.writeLock();
        try {
            if (!left.isMergedAway && left.next == right) {
                mergeInto(left, right);
            }
        } finally {
            left.lock.unlockWrite(leftStamp);
        }
    }

    private void mergeInto(final Segment left, final Segment right) {
        final long stamp = right.lock.writeLock();
        try {
            if (left.fitsWith(right)) {
                right.removeAll(right.copyTo(left, right.start));
                directory.removeAfter(left, right);
                capacity.add(0, -bytesOf(right));
                right.index.shrinkIfSparse();
            }
        } finally {
            right.lock.unlockWrite(stamp);
        }
    }

    /**
     * Lists the keys of a range in order, as far as they lie in its first segment.
     *
     * @return where the rest of the range starts, or null
     */
    public @Nullable HashedKey listKeys(
            final HashedKey from, final @Nullable HashedKey to, final List<HashedKey> keys) {
        keys.clear();
        final Segment segment = lockToRead(from);
        final Segment next = segment.next;
        try {
            segment.collectKeys(from, to, keys);
        } finally {
            segment.lock.tryUnlockRead();
        }
        keys.sort(null);
        return next == null || (to != null && next.start.compareTo(to) >= 0) ? null : next.start;
    }

    /**
     * A lookup is a chain of cache misses: slot, header, value. These short loops take each step for all keys, so that
     * the misses overlap (group prefetching). They take no lock.
     */
    @SuppressWarnings("EmptyCatch")
    public void prefetch(final KeyBatch keys, final int count) {
        try {
            int sum = directory.prefetch(keys.tokens, keys.hashes, count);
            for (int i = 0; i < count; i++) {
                directory.near(keys.tokens[i]).locate(keys, i);
            }
            sum += pool.prefetch(keys.pages, keys.positions, keys.sizes, count);
            keys.keep(sum);
        } catch (final IndexOutOfBoundsException e) {
            // A writer has freed a page meanwhile.
        }
    }

    /** The size of its slabs and indexes. It visits every segment. */
    public long heldBytes() {
        return pool.slabBytes() + directory.indexBytes();
    }
}
