package io.quorate.node;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What all pulls of a node do and have done. Threads: any. */
final class PullCounts {
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong writeCount = new AtomicLong();
    private final AtomicLong byteCount = new AtomicLong();

    /** A pull begins, or a page of one is being stored. */
    void begin() {
        underWay.incrementAndGet();
    }

    void end() {
        underWay.decrementAndGet();
    }

    /** Whether old versions may be on their way into this store. */
    boolean isPulling() {
        return underWay.get() > 0;
    }

    void add(final long writes, final long bytes) {
        writeCount.addAndGet(writes);
        byteCount.addAndGet(bytes);
    }

    /** How many versions were newer than here. */
    long writeCount() {
        return writeCount.get();
    }

    /** What was sent and received, in bytes of keys, versions, values and digests. */
    long byteCount() {
        return byteCount.get();
    }
}
