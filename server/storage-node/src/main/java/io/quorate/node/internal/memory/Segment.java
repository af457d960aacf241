package io.quorate.node.internal.memory;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/**
 * The records from one place of the ring up to the start of the next segment. New records are appended. One that is
 * removed, shrinks or moves leaves a gap until the next {@link #compact}.
 *
 * <p><b>Threads.</b> Changes need the write lock. Reads need the read lock, or must be validated.
 * <b>Errors.</b> A change that runs out of memory has changed no record.
 */
public final class Segment {
    static final int NOT_FOUND = -1;
    static final long NO_LAYOUT = 0;

    /** Bounds what a split or a compaction copies, apart from one large value. */
    private static final int MAX_BYTES = 256 << 10;

    /** With gaps of up to a quarter, each byte that is freed makes compaction move four. */
    private static final int GAP_SHARE = 4;

    /** A split takes the median of so many keys. */
    private static final int SAMPLES = 15;

    public final StampedLock lock = new StampedLock();
    public final Records records;

    final HashedKey start;
    final HashIndex index = new HashIndex();

    volatile @Nullable Segment previous;
    volatile @Nullable Segment next;

    /** The first token of the next segment, which spares most lookups a visit there. */
    long endToken = -1;

    /**
     * Rises whenever a record leaves its place, also across splits and merges. So while the segment of a key has the same
     * layout, a record is still where a prefetch has seen it.
     */
    long layout = NO_LAYOUT + 1;

    boolean isMergedAway;
    boolean isQueuedForCompaction;

    private final Capacity capacity;
    private int length;
    private int gapBytes;

    Segment(final HashedKey start, final PagePool pool, final Capacity capacity) {
        this.start = start;
        this.records = new Records(pool);
        this.capacity = capacity;
    }

    /** Whether a key that is not below its start belongs here. */
    public boolean covers(final HashedKey key) {
        return !isMergedAway && nextFor(key) == null;
    }

    /** The next segment, if the key lies there or beyond. */
    @Nullable
    Segment nextFor(final HashedKey key) {
        final Segment after = Long.compareUnsigned(key.token, endToken) < 0 ? null : next;
        return after != null && key.compareTo(after.start) >= 0 ? after : null;
    }

    /** Fills the lookup with what its key holds. */
    public void find(final Lookup key) {
        final boolean isLocated = key.layout == layout;
        key.layout = NO_LAYOUT;
        if (!(isLocated && records.load(key.position, key.page, key)) && !index.find(key, records)) {
            key.found(NOT_FOUND, ReplicaReply.ABSENT, 0, 0);
        }
    }

    /** Writes a key's record, in the place of the one that was found. Needs no memory unless it grows. */
    public void put(final Lookup key, final int state, final int valueLength, final ReplicaRequest request) {
        final int held = key.position;
        final int size = Records.sizeFor(key.length, valueLength);
        final int heldSize = held == NOT_FOUND ? 0 : Records.sizeOf(key.shape);
        if (size <= heldSize) {
            records.putVersion(held, key.page, key, state, valueLength, request);
            addGap(held + size, heldSize - size);
            return;
        }
        if (held == NOT_FOUND) {
            index.reserve(index.count() + 1);
        }
        final int at = length;
        records.resize(Math.addExact(at, size));
        records.putKey(at, key, request);
        records.putVersion(at, records.pageAt(at), key, state, valueLength, request);
        length += size;
        if (held == NOT_FOUND) {
            index.add(key.hash, at, size);
        } else {
            index.move(slotOf(held), at, size);
            addGap(held, heldSize);
        }
    }

    public void remove(final Lookup key) {
        remove(key.position);
    }

    private void remove(final int at) {
        index.remove(slotOf(at));
        addGap(at, records.size(at));
    }

    private int slotOf(final int at) {
        return index.slotOf(records.home(at), at);
    }

    private void addGap(final int at, final int size) {
        if (size > 0) {
            layout++;
            records.putGap(at, size);
            gapBytes += size;
            capacity.addGaps(size);
        }
    }

    // ---- upkeep

    private int liveBytes() {
        return length - gapBytes;
    }

    /** Without a lock: notes where the record of a batch's key probably is. The segment must start below the key. */
    void locate(final KeyBatch keys, final int i) {
        final long stamp = lock.tryOptimisticRead();
        final int slot = index.likelySlot(keys.hashes[i]);
        final int at = index.positionIn(slot);
        if (at != NOT_FOUND && Long.compareUnsigned(keys.tokens[i], endToken) < 0) {
            keys.pages[i] = records.pageAt(at);
            keys.positions[i] = at;
            keys.sizes[i] = keys.needsValue(i) ? index.roughSizeIn(slot) : 2 * Records.HEADER_BYTES;
            final long seen = layout;
            keys.layouts[i] = lock.validate(stamp) ? seen : NO_LAYOUT;
        } else {
            // The first byte of the pool, which spares the next step a branch.
            keys.pages[i] = 0;
            keys.positions[i] = 0;
            keys.sizes[i] = 1;
        }
    }

    int gapBytes() {
        return gapBytes;
    }

    boolean isWorthCompacting() {
        return gapBytes > liveBytes() / GAP_SHARE;
    }

    /** Whether it must be split before it grows. */
    public boolean isFull() {
        return index.count() == HashIndex.MAX_ENTRIES || (liveBytes() > MAX_BYTES && index.count() > 1);
    }

    /** Whether two neighbours would be at most half full together, so that the next writes do not split them. */
    boolean fitsWith(final Segment other) {
        return index.count() == 0
                || other.index.count() == 0
                || (index.count() + other.index.count() <= HashIndex.MAX_ENTRIES / 2
                        && (long) liveBytes() + other.liveBytes() <= MAX_BYTES / 2);
    }

    /** Slides the records over the gaps, and frees the pages at the end. Needs no memory. */
    void compact() {
        layout++;
        int to = 0;
        for (int from = 0; from < length; ) {
            final int runStart = from;
            for (; from < length && !records.isGap(from); from += records.size(from)) {
                if (to != runStart) {
                    index.move(slotOf(from), to + from - runStart, records.size(from));
                }
            }
            if (to != runStart) {
                records.copy(runStart, records, to, from - runStart);
            }
            to += from - runStart;
            from += from < length ? records.size(from) : 0;
        }
        length = to;
        capacity.addGaps(-gapBytes);
        gapBytes = 0;
        records.resize(length);
    }

    /** A key near the middle, and never the lowest. The first slots are a fair sample, since their hash is secret. */
    HashedKey middleKey() {
        final HashedKey[] sample = new HashedKey[Math.min(SAMPLES, index.count())];
        for (int slot = 0, found = 0; found < sample.length; slot++) {
            if (index.positionIn(slot) != NOT_FOUND) {
                sample[found++] = records.copyOfKey(index.positionIn(slot), 0);
            }
        }
        Arrays.sort(sample);
        return sample[sample.length / 2];
    }

    /** Copies the records from a key on to another segment, and returns their slots for {@link #removeAll}. */
    BitSet copyTo(final Segment target, final HashedKey from) {
        final BitSet chosen = new BitSet(index.slotCount());
        int bytes = 0;
        for (int slot = 0; slot < index.slotCount(); slot++) {
            final int at = index.positionIn(slot);
            if (at != NOT_FOUND && !isBelow(at, from)) {
                chosen.set(slot);
                bytes += records.size(at);
            }
        }
        // A new segment is about to grow as this one has.
        target.index.reserve(target.index.count() + index.count());
        target.records.resize(target.length + bytes);
        for (int slot = chosen.nextSetBit(0); slot >= 0; slot = chosen.nextSetBit(slot + 1)) {
            final int size = records.size(index.positionIn(slot));
            records.copy(index.positionIn(slot), target.records, target.length, size);
            target.index.add(index.hashIn(slot), target.length, size);
            target.length += size;
        }
        target.layout = Math.max(target.layout, layout) + 1;
        return chosen;
    }

    /** Needs no memory. */
    void removeAll(final BitSet slots) {
        // A removal moves only later entries of its chain. So going backwards from an empty slot, the rest stay in
        // place.
        int empty = 0;
        while (index.positionIn(empty) != NOT_FOUND) {
            empty++;
        }
        for (int step = 1; step < index.slotCount(); step++) {
            final int slot = (empty - step) & (index.slotCount() - 1);
            if (slots.get(slot)) {
                remove(index.positionIn(slot));
            }
        }
        compact();
    }

    /** Adds copies of its keys in a range to a list, in no order. */
    void collectKeys(final HashedKey from, final @Nullable HashedKey to, final List<HashedKey> keys) {
        final long lastToken = to == null ? -1 : to.token;
        for (int slot = index.nextWithin(0, from.token, lastToken);
                slot < index.slotCount();
                slot = index.nextWithin(slot + 1, from.token, lastToken)) {
            final int at = index.positionIn(slot);
            if (!isBelow(at, from) && (to == null || isBelow(at, to))) {
                keys.add(records.copyOfKey(at, index.hashIn(slot)));
            }
        }
    }

    private boolean isBelow(final int at, final HashedKey bound) {
        final long token = records.token(at);
        return (token == bound.token
                        ? records.copyOfKey(at, 0).compareTo(bound)
                        : Long.compareUnsigned(token, bound.token))
                < 0;
    }
}
