package io.quorate.node.internal.memory;

import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaListener;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks the size of a {@code MemoryEngine} and enforces its limits. Only writes that change the size use it. */
public final class Capacity {
    private final long maxEntriesCount;
    private final long maxBytes;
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
    }

    /** Reserves keys and bytes; false, with nothing reserved, beyond a limit. Shrinking always succeeds. */
    public boolean tryAdd(final int entries, final long bytes) {
        if (entries != 0 && !tryAdd(entryCount, entries, maxEntriesCount)) {
            return false;
        }
        if (bytes == 0 || tryAdd(usedBytes, bytes, maxBytes)) {
            return true;
        }
        entryCount.getAndAdd(-entries);
        return false;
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
        reply.fail(
                ReplicaListener.OVERLOADED,
                ReplicaListener.CODE_OVERLOADED,
                "the store is full: " + entryCount + " of " + maxEntriesCount + " keys, " + usedBytes + " of "
                        + maxBytes + " bytes");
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
