package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Chain;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A client's open waits for leases. By it, they leave their queues when the client closes, and those for one lease find each other.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}, but for {@link #haveLeft}.
 */
final class LeaseWaiters {

    private final Chain<LeaseWaiter> open = new Chain<>();

    /** By the name of the lease. */
    private final Map<byte[], LeaseWaiter> leaders = new TreeMap<>(Arrays::compare);

    private boolean servesOnlyWork;
    private boolean isClosing;
    private volatile boolean haveLeft;

    void add(final LeaseWaiter waiter) {
        open.add(waiter);
    }

    void remove(final LeaseWaiter waiter) {
        open.remove(waiter);
        haveLeft = isClosing && open.isEmpty();
    }

    /** Returns the leader that the lease has already, or null. */
    @Nullable
    LeaseWaiter leadIfFirst(final byte[] name, final LeaseWaiter waiter) {
        return leaders.putIfAbsent(name, waiter);
    }

    /** Does nothing unless {@code from} is the leader. */
    void passLead(final byte[] name, final LeaseWaiter from, final @Nullable LeaseWaiter to) {
        if (to == null) {
            leaders.remove(name, from);
        } else {
            leaders.replace(name, from, to);
        }
    }

    void close() {
        isClosing = true;
        haveLeft = open.isEmpty();
        open.toList().forEach(waiter -> waiter.fail(AtomicErrors.closed()));
    }

    /** Whether all have ended since {@link #close}. */
    boolean haveLeft() {
        return haveLeft;
    }

    void closeOutsideWork() {
        servesOnlyWork = true;
        open.toList().stream().filter(this::refuses).forEach(waiter -> waiter.fail(AtomicErrors.closed()));
    }

    boolean refuses(final LeaseWaiter waiter) {
        return servesOnlyWork && !waiter.isOfWork;
    }
}
