package io.quorate.serving.internal.limits;

import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts and limits the open connections of a server: together, by address, and by the principal of their certificate.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ConnectionCounts {

    private final int max;
    private final int maxPerPrincipal;
    private final AddressLimits addresses;
    private final Map<String, Integer> principals = new ConcurrentHashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong refused = new AtomicLong();

    public ConnectionCounts(final int max, final int maxPerPrincipal, final AddressLimits addresses) {
        this.max = max;
        this.maxPerPrincipal = maxPerPrincipal;
        this.addresses = addresses;
    }

    /** Counts a connection until {@link #closed}; false, without counting it, if there are too many. */
    public boolean open(final SocketAddress address) {
        if (open.incrementAndGet() > max || !addresses.open(address)) {
            open.decrementAndGet();
            refused.incrementAndGet();
            return false;
        }
        return true;
    }

    public void closed(final SocketAddress address) {
        open.decrementAndGet();
        addresses.closed(address);
    }

    /** Counts a connection for its principal too; false if that has too many. {@link #closedBy} follows either way. */
    public boolean openBy(final String principal) {
        if (principals.merge(principal, 1, Integer::sum) > maxPerPrincipal) {
            refused.incrementAndGet();
            return false;
        }
        return true;
    }

    public void closedBy(final String principal) {
        principals.computeIfPresent(principal, (same, before) -> before == 1 ? null : before - 1);
    }

    public int openCount() {
        return open.get();
    }

    public long refusedCount() {
        return refused.get();
    }
}
