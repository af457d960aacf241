package io.quorate.transport.direct.internal.loop;

import java.util.ArrayList;
import java.util.List;

/**
 * The requests for the ring on one connection. They belong to no loop, so another loop ends them if this one is stuck.
 *
 * <p><b>Threads.</b> Thread-safe. Takes no lock while there are none.
 */
final class OpenRingRequests {
    private final List<Long> open = new ArrayList<>();
    private final List<Long> taken = new ArrayList<>();
    private volatile boolean isEmpty = true;

    synchronized void add(final long correlationId) {
        open.add(correlationId);
        isEmpty = false;
    }

    /** Notes the end of any request. Returns false if {@link #takeAll} has taken it, so that it must not be told. */
    boolean end(final long correlationId) {
        if (isEmpty) {
            return true;
        }
        synchronized (this) {
            final boolean isUntold = remove(open, correlationId) || !remove(taken, correlationId);
            isEmpty = open.isEmpty() && taken.isEmpty();
            return isUntold;
        }
    }

    /** The caller must tell their ends. */
    synchronized List<Long> takeAll() {
        final List<Long> all = List.copyOf(open);
        taken.addAll(all);
        open.clear();
        return all;
    }

    /** Without boxing, since the replies of operations pass here too. */
    private static boolean remove(final List<Long> ids, final long id) {
        for (int i = 0; i < ids.size(); i++) {
            if (ids.get(i) == id) {
                ids.remove(i);
                return true;
            }
        }
        return false;
    }
}
