package io.quorate.node.internal.cleanup;

import io.quorate.node.StorageEngine;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.CleanupReader;
import io.quorate.node.internal.store.DueIndex;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PageReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Reads the records that a {@link DueIndex} points to, a batch at a time. A pass begins where the last one has stopped,
 * so interruptions starve no part of the ring. Not thread-safe.
 */
final class DueCursor {
    private static final int BATCH_BYTES = 128 << 10;

    /** What every node allows in a message beside its longest value, with a margin. */
    private static final int SPARE_MESSAGE_BYTES = 24 << 10;

    /** More than a record's version and lengths take in a message. */
    private static final int RECORD_BYTES = 36;

    /** For an empty range or an unwanted record. It bounds the reads of a batch, but is low, since each batch costs calls to all members. */
    private static final int MISS_BYTES = 4;

    private static final int PAGE_KEYS = 1_000;

    /** Each may cost a read of the disk, and the time is checked only between pages. */
    private static final int RANGES_PER_PAGE = 32;

    // From so many due ranges, one scan is cheaper than a search for each, unless it meets too much else.
    private static final int MIN_JOINED_RANGES = 32;
    private static final int MAX_RECORDS_PER_RANGE = 5;
    private static final int MAX_MEAN_RECORD_BYTES = 512;
    private static final int EMPTY_STORE_BYTES = 1 << 20;

    /** A slow disk must not keep the thread from other calls to peers. */
    private static final long MAX_READING_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final DueIndex index;
    private final StorageEngine engine;
    private final PageReader pages;
    private final boolean wantValues;
    private final Predicate<PeerEntry> isWanted;
    private final long batchBytes;

    /** Odd, so that it reaches every shard. It differs by member, or two replicas could work on the same keys all the time. */
    private final int stride;

    private final Deque<Range> ranges = new ArrayDeque<>();
    private final Deque<PeerEntry> records = new ArrayDeque<>();
    /** Whether this shard's ranges are read one by one, which can skip damaged records. */
    private boolean hasMetDamage;

    private int shard;
    private int shardsLeft;
    private long dueMs;

    DueCursor(
            final LocalStore store,
            final DueIndex index,
            final boolean wantValues,
            final Predicate<PeerEntry> isWanted) {
        this.isWanted = isWanted;
        this.index = index;
        this.engine = store.engine();
        this.pages = new PageReader(store);
        this.wantValues = wantValues;
        this.batchBytes = Math.min(BATCH_BYTES, (long) store.config().maxValueBytes() + SPARE_MESSAGE_BYTES);
        this.stride = 2 * store.config().selfName().hashCode() + 1;
    }

    /** Whether an interrupted pass has left something that is no longer in the index. */
    private boolean hasRest() {
        return !ranges.isEmpty() || !records.isEmpty();
    }

    boolean hasDue(final long nowMs) {
        return hasRest() || index.hasDue(nowMs);
    }

    /** The action may run on any thread. */
    void whenNotEmpty(final Runnable action) {
        if (hasRest()) {
            action.run();
        } else {
            index.whenNotEmpty(action);
        }
    }

    void beginPass(final long nowMs) {
        shardsLeft = DueIndex.SHARDS;
        dueMs = nowMs;
    }

    boolean hasNext() {
        return shardsLeft > 0 || hasRest();
    }

    /** The next records, due or not. The caller must put those that still need cleaning back into the index. */
    List<PeerEntry> next(final LongSupplier elapsedNs) {
        final List<PeerEntry> batch = new ArrayList<>();
        long bytes = 0;
        while (hasNext() && bytes < batchBytes) {
            if (!records.isEmpty()) {
                final PeerEntry record = records.element();
                bytes += record.value().length
                        + (isWanted.test(record) ? RECORD_BYTES + record.key().length : MISS_BYTES);
                if (bytes <= batchBytes || batch.isEmpty()) {
                    batch.add(records.remove());
                }
            } else if (!ranges.isEmpty()) {
                if (bytes > 0 && elapsedNs.getAsLong() > MAX_READING_NS) {
                    break;
                }
                if (hasMetDamage || !(engine instanceof final CleanupReader reader)) {
                    readPage();
                } else {
                    readTogether(reader);
                }
                bytes += records.isEmpty() ? MISS_BYTES : 0;
            } else {
                shardsLeft--;
                shard = (shard + stride) & (DueIndex.SHARDS - 1);
                final List<Range> due = index.take(shard, dueMs);
                ranges.addAll(engine instanceof CleanupReader ? due : joinIfDense(due));
                hasMetDamage = false;
            }
        }
        return batch;
    }

    private List<Range> joinIfDense(final List<Range> due) {
        final long inAllShards = (long) due.size() * DueIndex.SHARDS;
        final boolean isDense = due.size() >= MIN_JOINED_RANGES
                && engine.entryCount() <= inAllShards * MAX_RECORDS_PER_RANGE
                && engine.usedBytes() <= EMPTY_STORE_BYTES + engine.entryCount() * MAX_MEAN_RECORD_BYTES;
        return isDense ? List.of(DueIndex.rangeOf(shard)) : due;
    }

    private void readTogether(final CleanupReader reader) {
        final List<Range> some = ranges.stream().limit(RANGES_PER_PAGE).toList();
        final List<PeerEntry> page = new ArrayList<>();
        final byte[] next;
        try {
            next = reader.scan(some, wantValues, LocalStore.pageOf(page));
        } catch (final IllegalStateException damagedOrClosed) {
            hasMetDamage = true;
            return;
        }
        records.addAll(page);
        for (final Range range : some) {
            ranges.remove();
            final Range rest = next == null ? null : range.overlap(new Range(next, Range.ALL.end()));
            if (rest != null) {
                ranges.addFirst(rest);
                return;
            }
        }
    }

    private void readPage() {
        final PageReader.Page page = pages.read(ranges.element(), PAGE_KEYS, wantValues);
        final byte[] end = ranges.remove().end();
        final byte[] next = page.next();
        records.addAll(page.entries());
        if (next != null) {
            ranges.addFirst(new Range(next, end));
        }
    }
}
