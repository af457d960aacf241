package io.quorate.engine.internal.slot;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many undecided operations have requests under way. The others wait here, in order, and have sent nothing.
 *
 * <p>The connections' own queues cannot do this. They drain at different speeds, so at its deadline a write would have
 * left one of them and be in doubt. One that waits here is surely not applied.
 *
 * <p><b>Threads.</b> Thread-safe. Takes a lock only while operations wait, and starts none under it.
 * <b>Allocation.</b> None.
 */
public final class SendWindow {

    /*
     * No wake-up is lost: a waiter joins the queue and then looks for a permit, and an operation returns its permit
     * and then looks for waiters.
     */

    // Not an enum: with G1, storing a reference into an old object costs a fence.
    private static final int OUTSIDE = 0;
    private static final int QUEUED = 1;
    private static final int ADMITTED = 2;

    private final IntSupplier capacity;
    private final AtomicInteger admitted = new AtomicInteger();
    private volatile @Nullable Ticket first;
    private @Nullable Ticket last;
    private boolean isClosed;

    /** The capacity may change at any time. */
    public SendWindow(final IntSupplier capacity) {
        this.capacity = capacity;
    }

    /**
     * Creates the ticket of a slot. {@code onAdmitted} runs on any thread, even when the ticket has left by then.
     * A ticket is passed over while it {@code isStuck}, since it would never return its permit.
     */
    public Ticket newTicket(final Runnable onAdmitted, final BooleanSupplier isStuck) {
        return new Ticket(onAdmitted, isStuck);
    }

    public int capacity() {
        return capacity.getAsInt();
    }

    /** Admits no more waiters. They would begin just before the client closes, and end in doubt. */
    public synchronized void close() {
        isClosed = true;
    }

    boolean hasWaiters() {
        return first != null;
    }

    /** Takes permits if so many are free and nobody waits. */
    public boolean tryEnter(final int permits) {
        return first == null && take(permits);
    }

    /** Returns permits from {@link #tryEnter}. */
    public void leave(final int permits, final long nowNs) {
        admitted.addAndGet(-permits);
        admitWaiters(nowNs);
    }

    private boolean take(final int permits) {
        final int limit = capacity.getAsInt();
        for (int count = admitted.get(); count + permits <= limit; count = admitted.get()) {
            if (admitted.compareAndSet(count, count + permits)) {
                return true;
            }
        }
        return false;
    }

    private void admitWaiters(final long nowNs) {
        while (first != null) {
            final Ticket ticket = admitFirst(nowNs);
            if (ticket == null) {
                return;
            }
            ticket.onAdmitted.run();
        }
    }

    private synchronized @Nullable Ticket admitFirst(final long nowNs) {
        for (Ticket ticket = first; ticket != null; ticket = first) {
            if (nowNs - ticket.latestNs > 0 || ticket.isStuck.getAsBoolean()) {
                unlink(ticket);
            } else if (!isClosed && take(ticket.permits)) {
                unlink(ticket);
                ticket.state = ADMITTED;
                return ticket;
            } else {
                break;
            }
        }
        return null;
    }

    private synchronized void append(final Ticket ticket) {
        if (ticket.state != OUTSIDE) {
            return;
        }
        ticket.state = QUEUED;
        ticket.previous = last;
        if (last == null) {
            first = ticket;
        } else {
            last.next = ticket;
        }
        last = ticket;
    }

    private synchronized void unlink(final Ticket ticket) {
        if (ticket.state != QUEUED) {
            return;
        }
        if (ticket.previous == null) {
            first = ticket.next;
        } else {
            ticket.previous.next = ticket.next;
        }
        if (ticket.next == null) {
            last = ticket.previous;
        } else {
            ticket.next.previous = ticket.previous;
        }
        ticket.previous = null;
        ticket.next = null;
        ticket.state = OUTSIDE;
    }

    /** The place of an operation that has found the window full. One thread at a time calls it. */
    public final class Ticket {
        private final Runnable onAdmitted;
        private final BooleanSupplier isStuck;

        /** Whether it has joined the queue, so that other threads may change its state under the window's lock. */
        private boolean isShared;

        private int state = OUTSIDE;
        private int permits;
        private long latestNs;
        private @Nullable Ticket previous;
        private @Nullable Ticket next;

        private Ticket(final Runnable onAdmitted, final BooleanSupplier isStuck) {
            this.onAdmitted = onAdmitted;
            this.isStuck = isStuck;
        }

        /** Joins the queue. After {@code newLatestNs} it is passed over. */
        public void enqueue(final int newPermits, final long nowNs, final long newLatestNs) {
            isShared = true;
            permits = newPermits;
            latestNs = newLatestNs;
            append(this);
            admitWaiters(nowNs);
        }

        /** Joins once more if it was passed over, and uses capacity that has been added. */
        public void rejoin(final long nowNs) {
            enqueue(permits, nowNs, latestNs);
        }

        public boolean isAdmitted() {
            synchronized (SendWindow.this) {
                return state == ADMITTED;
            }
        }

        /** After it {@link #isAdmitted}: its owner returns the permits itself. */
        public void keepPermits() {
            isShared = false;
            state = OUTSIDE;
        }

        public boolean isTooLate(final long nowNs) {
            return nowNs - latestNs > 0;
        }

        /** Leaves the queue, or returns the permits. Does nothing if it has neither. */
        public void leave(final long nowNs) {
            if (isShared) {
                isShared = false;
                unlink(this);
            }
            if (state == ADMITTED) {
                state = OUTSIDE;
                SendWindow.this.leave(permits, nowNs);
            }
        }
    }
}
