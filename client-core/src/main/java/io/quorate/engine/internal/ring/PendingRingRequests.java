package io.quorate.engine.internal.ring;

import io.quorate.engine.internal.node.Correlation;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The outstanding ring requests: those of the current refresh (one at a time), and those that identify or probe a
 * single node.
 *
 * <p><b>Threads.</b> Guarded by the lock of its {@link RingManager}.
 */
final class PendingRingRequests {

    enum Purpose {
        /** The next refresh waits for it. */
        REFRESH,
        /** It asks one node for news, such as a ring that operations wait for. */
        NEWS,
        /** It finds out who a peer is, or whether it answers at all. It has the dial timeout. */
        PROBE
    }

    record Request(Purpose purpose, long askedNs) {
        boolean partOfRefresh() {
            return purpose == Purpose.REFRESH;
        }
    }

    /** By correlation id. */
    private final Map<Long, Request> pending = new HashMap<>();

    private long sequence;
    private int ofRefresh;
    private boolean usable;

    /** Registers a request and returns its correlation id. All requests of a refresh are registered before the first one is sent. */
    long enter(final Purpose purpose, final long nowNs) {
        final long correlationId = Correlation.background(++sequence);
        // First, because a refresh would never end if it counted a request that memory ran out for.
        pending.put(correlationId, new Request(purpose, nowNs));
        if (purpose == Purpose.REFRESH) {
            usable &= ofRefresh > 0;
            ofRefresh++;
        }
        return correlationId;
    }

    /** Claims the end of a request. Returns null if it has ended or never existed. */
    @Nullable
    Request claim(final long correlationId) {
        return pending.remove(correlationId);
    }

    /** Ends a claimed request; true if it was the last one of a refresh without a usable answer. */
    boolean endsRefreshInVain(final boolean partOfRefresh, final boolean hasUsableAnswer) {
        if (!partOfRefresh) {
            return false;
        }
        usable |= hasUsableAnswer;
        return --ofRefresh == 0 && !usable;
    }

    boolean isRefreshing() {
        return ofRefresh > 0;
    }
}
