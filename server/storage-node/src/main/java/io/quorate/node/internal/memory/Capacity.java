package io.quorate.node.internal.memory;

import io.quorate.node.NodeReply;
import io.quorate.node.Reserve;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks the size of a {@code MemoryEngine} and enforces its limits. Only writes that change the size use it. */
public final class Capacity {
    private static final int RESERVE_SHARE = 16;

    /** A store of less than 1 MiB has no reserve. */
    private static final long RESERVE_UNIT = 64 << 10;

    private final long maxEntriesCount;
    private final long maxBytes;
    private final long reserveBytes;
    private final AtomicLong tombstoneCount = new AtomicLong();
    private final AtomicLong entryCount = new AtomicLong();
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong gapBytes = new AtomicLong();

    public Capacity(final long maxEntriesCount, final long maxBytes) {
        if (maxEntriesCount < 1) {
            throw new IllegalArgumentException("maxEntriesCount=" + maxEntriesCount + " must be 1 or more");
        }
        if (maxBytes < 1) {
            throw new IllegalArgumentException("maxBytes=" + maxBytes + " must be 1 or more");
        }
        this.maxEntriesCount = maxEntriesCount;
        this.maxBytes = maxBytes;
        this.reserveBytes = maxBytes / RESERVE_SHARE / RESERVE_UNIT * RESERVE_UNIT;
    }

    /** Reserves keys and bytes; false, with nothing reserved, beyond a limit. Shrinking always succeeds. */
    public boolean tryAdd(final int entries, final long bytes, final Reserve reserve) {
        if (entries != 0 && !tryAdd(entryCount, entries, maxEntriesCount)) {
            return false;
        }
        if (bytes == 0 || tryAdd(usedBytes, bytes, limitWith(reserve))) {
            return true;
        }
        entryCount.getAndAdd(-entries);
        return false;
    }

    public long limitWith(final Reserve reserve) {
        return switch (reserve) {
            case NONE -> maxBytes - reserveBytes;
            case PART -> maxBytes - reserveBytes / 4;
            case ALL -> maxBytes;
        };
    }

    /** Takes a record's states before and after a change, as in {@link ReplicaReply}. */
    public void countTombstones(final int before, final int after) {
        if ((before == ReplicaReply.TOMBSTONE) != (after == ReplicaReply.TOMBSTONE)) {
            tombstoneCount.getAndAdd(after == ReplicaReply.TOMBSTONE ? 1 : -1);
        }
    }

    public long tombstoneCount() {
        return tombstoneCount.get();
    }

    /** Without regard to the limits. */
    public void add(final int entries, final long bytes) {
        entryCount.getAndAdd(entries);
        usedBytes.getAndAdd(bytes);
    }

    void addGaps(final int bytes) {
        gapBytes.getAndAdd(bytes);
    }

    /** Gaps refuse no write, but may take only what the records leave of the limit. */
    boolean needsItsGaps() {
        return gapBytes.get() > Math.max(0, maxBytes - usedBytes.get());
    }

    public long maxBytes() {
        return maxBytes;
    }

    public long entryCount() {
        return entryCount.get();
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    public void refuse(final NodeReply reply) {
        reply.failAsFull(
                ReplicaListener.CODE_OVERLOADED,
                "the store is full: " + entryCount
                        + (maxEntriesCount < Integer.MAX_VALUE ? " of " + maxEntriesCount + " keys, " : " records, ")
                        + usedBytes + " of "
                        + maxBytes + " bytes, of which " + reserveBytes
                        + " are a reserve: delete keys, or give the node more memory");
    }

    private static boolean tryAdd(final AtomicLong total, final long delta, final long max) {
        long current = total.get();
        while (delta <= 0 || current <= max - delta) {
            if (total.compareAndSet(current, current + delta)) {
                return true;
            }
            current = total.get();
        }
        return false;
    }
}
