package io.quorate.engine.internal.atomic;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A client's open waits for leases. By it, they leave their queues when the client closes, and find each other in a queue.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}, but for {@link #haveLeft}.
 */
final class LeaseWaiters {

    private final Map<UUID, LeaseWaiter> open = new LinkedHashMap<>();
    private long tickets;
    private boolean isClosing;
    private volatile boolean haveLeft;

    void add(final UUID id, final LeaseWaiter waiter) {
        open.put(id, waiter);
    }

    void remove(final UUID id) {
        open.remove(id);
        haveLeft = isClosing && open.isEmpty();
    }

    @Nullable
    LeaseWaiter find(final UUID id) {
        return open.get(id);
    }

    /** Numbers the waiters, from 1, in the order in which they get their places. */
    long nextTicket() {
        return ++tickets;
    }

    void close() {
        isClosing = true;
        haveLeft = open.isEmpty();
        List.copyOf(open.values()).forEach(waiter -> waiter.fail(AtomicErrors.closed()));
    }

    /** Whether all have ended since {@link #close}. */
    boolean haveLeft() {
        return haveLeft;
    }
}
