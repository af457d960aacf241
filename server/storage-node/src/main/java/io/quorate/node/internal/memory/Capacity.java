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

    /** Reserves space for a new key; false, with nothing reserved, if there is none. */
    public boolean tryAddEntry(final long bytes) {
        if (!tryAdd(entryCount, 1, maxEntriesCount)) {
            return false;
        }
        if (tryAdd(usedBytes, bytes, maxBytes)) {
            return true;
        }
        entryCount.getAndDecrement();
        return false;
    }

    public void removeEntry(final long bytes) {
        entryCount.getAndDecrement();
        usedBytes.getAndAdd(-bytes);
    }

    /** Grows or, if negative, shrinks the space of an existing key. Shrinking always succeeds. */
    boolean tryResize(final long deltaBytes) {
        return tryAdd(usedBytes, deltaBytes, maxBytes);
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
