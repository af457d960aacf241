package io.quorate.serving.internal.limits;

import java.util.concurrent.atomic.LongAdder;

/** How much one client of a node may have under way, and how often one wanted more. Thread-safe. */
public final class ClientLimits {
    private final int maxRequests;
    private final long maxBytes;
    private final LongAdder refused = new LongAdder();

    /** One client gets half of {@code bytesOfAllClients}, so that others are served while it attacks or is slow. */
    public ClientLimits(final int maxRequests, final long bytesOfAllClients) {
        this.maxRequests = maxRequests;
        this.maxBytes = bytesOfAllClients / 2;
    }

    int maxRequests() {
        return maxRequests;
    }

    public long maxBytes() {
        return maxBytes;
    }

    /** Counts a request that exceeded its client's limit. */
    public void refused() {
        refused.increment();
    }

    public long refusedCount() {
        return refused.sum();
    }
}
