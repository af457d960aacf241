package io.quorate.node.internal.store;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What all pulls of a node do and have done. Threads: any. */
public final class PullCounts {
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong writeCount = new AtomicLong();
    private final AtomicLong byteCount = new AtomicLong();

    /** A pull begins, or a page of one is being stored. */
    public void begin() {
        underWay.incrementAndGet();
    }

    public void end() {
        underWay.decrementAndGet();
    }

    /** Whether old versions may be on their way into this store. */
    public boolean isPulling() {
        return underWay.get() > 0;
    }

    public void add(final long writes, final long bytes) {
        writeCount.addAndGet(writes);
        byteCount.addAndGet(bytes);
    }

    /** How many versions were newer than here. */
    public long writeCount() {
        return writeCount.get();
    }

    /** What was sent and received, in bytes of keys, versions, values and digests. */
    public long byteCount() {
        return byteCount.get();
    }
}
