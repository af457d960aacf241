package io.quorate.node.internal.store;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the running pulls of a node, and what all its pulls have transferred. Thread-safe. */
public final class PullCounts {
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong writeCount = new AtomicLong();
    private final AtomicLong byteCount = new AtomicLong();

    private final InFlight pages = new InFlight();

    /** The pages of pulls, from their request until they are stored. */
    public InFlight pages() {
        return pages;
    }

    /** A pull begins, or a page of one is being stored. */
    public void begin() {
        underWay.incrementAndGet();
    }

    public void end() {
        underWay.decrementAndGet();
    }

    /** Whether old versions may be in flight to this store. */
    public boolean isPulling() {
        return underWay.get() > 0;
    }

    public void add(final long writes, final long bytes) {
        writeCount.addAndGet(writes);
        byteCount.addAndGet(bytes);
    }

    /** How many pulled versions were newer than those held. */
    public long writeCount() {
        return writeCount.get();
    }

    /** What was sent and received, in bytes of keys, versions, values and digests. */
    public long byteCount() {
        return byteCount.get();
    }
}
