package io.quorate.node.internal.store;

import io.quorate.node.internal.message.PeerEntry;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the running pulls of a node, and what all its pulls have transferred. Thread-safe. */
public final class PullCounts {
    /** What a record costs beside its key and value. */
    static final int BYTES_PER_KEY = 32;

    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong writeCount = new AtomicLong();
    private final AtomicLong byteCount = new AtomicLong();

    private final InFlight pages = new InFlight();

    /** The epochs of the comparisons that may have a page in flight. */
    private final Queue<Long> repairEpochs = new ConcurrentLinkedQueue<>();

    public static long bytesOf(final List<PeerEntry> entries) {
        long bytes = 0;
        for (final PeerEntry entry : entries) {
            bytes += BYTES_PER_KEY + entry.key().length + entry.value().length;
        }
        return bytes;
    }

    /** The pages of pulls, from their request until they are stored. */
    public InFlight pages() {
        return pages;
    }

    /** An import begins, or a page of a {@code StorePull} is being stored. */
    public void begin() {
        underWay.incrementAndGet();
    }

    public void end() {
        underWay.decrementAndGet();
    }

    public void beginRepair(final long epoch) {
        repairEpochs.add(epoch);
    }

    public void endRepair(final long epoch) {
        pages.afterCurrent(() -> repairEpochs.remove(epoch));
    }

    /**
     * Whether old versions may be in flight that no tombstone of this store would meet. A comparison in the ring that the node serves does not
     * count: it fetches only keys of which the node is a replica, and their tombstones wait for its pages.
     */
    public boolean isPulling(final long servedEpoch) {
        return underWay.get() > 0 || repairEpochs.stream().anyMatch(epoch -> epoch != servedEpoch);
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
