package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Pressure;
import io.quorate.engine.internal.window.Progress;
import io.quorate.engine.internal.window.SizeClass;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many undecided operations have requests in flight. The others wait here, in order, and have sent nothing.
 *
 * <p>The connections' own queues cannot do this. They drain at different speeds, so at its deadline a write would have
 * left one of them and be in doubt. One that waits here is surely not applied.
 *
 * <p>Its size is the lower of a fixed capacity and an {@link AdaptiveLimit}. A chunk needs only one free permit below the latter.
 *
 * <p><b>Threads.</b> Thread-safe. Takes a lock only while operations wait, and starts none under it.
 * <b>Allocation.</b> None.
 */
public final class SendWindow implements AdaptiveLimit.Load {

    /*
     * No wake-up is lost: a waiter joins the queue and then looks for a permit, and an operation returns its permit
     * and then looks for waiters.
     */

    // Not an enum: with G1, storing a reference into an old object costs a fence.
    private static final int OUTSIDE = 0;
    private static final int QUEUED = 1;
    private static final int ADMITTED = 2;

    /** What the window reads of its client. */
    public interface Client {
        /** It may change at any time. */
        int capacity();

        /** How many shards are stuck while others are free. */
        default int stuckCount() {
            return 0;
        }

        /** How many operations have ended so far. */
        default long endedCount() {
            return 0;
        }
    }

    private final Client client;
    private final LongSupplier endedCount;
    private final AdaptiveLimit limit;
    private final AtomicInteger admitted = new AtomicInteger();
    private volatile @Nullable Ticket first;
    private @Nullable Ticket last;
    private boolean isClosed;
    /** Written under the lock. A stale read is harmless. */
    private int queuedPermits;

    SendWindow(
            final Client client,
            final SizeClass size,
            final LongSupplier endedCount,
            final AdaptiveLimit.Settings settings,
            final long nowNs) {
        this.endedCount = endedCount;
        this.client = client;
        this.limit = new AdaptiveLimit(settings, size, this, nowNs);
    }

    /**
     * Creates the ticket of a slot. {@code onTurn} runs when it is admitted or shed: on any thread, even when it has left by then.
     * A ticket is passed over while it {@code isStuck}, since it would never return its permit.
     */
    public Ticket newTicket(final Runnable onTurn, final BooleanSupplier isStuck) {
        return new Ticket(onTurn, isStuck);
    }

    @Override
    public int capacity() {
        // Each stuck shard may hold all permits that there were.
        return (int) Math.min(Integer.MAX_VALUE, (long) client.capacity() << client.stuckCount());
    }

    public Pressure pressure() {
        return limit;
    }

    public AdaptiveLimit limit() {
        return limit;
    }

    @Override
    public int inFlight() {
        return admitted.get();
    }

    @Override
    public long endedCount() {
        return endedCount.getAsLong();
    }

    /** Admits no more waiters. They would begin just before the client closes, and end in doubt. */
    public synchronized void close() {
        isClosed = true;
    }

    @Override
    public boolean hasWaiters() {
        return first != null;
    }

    /** Takes permits if so many are free and nobody waits. */
    public boolean tryEnter(final int permits) {
        return first == null && take(permits, limit.get());
    }

    /** As {@link #tryEnter(int)}, for one key of a batch or a watch. */
    public boolean tryEnter(final Progress progress) {
        final boolean hasEntered = first == null && take(1, limit.getFor(progress));
        if (hasEntered && limit.get() != AdaptiveLimit.NONE) {
            progress.noteBegun();
        }
        return hasEntered;
    }

    /** Returns permits from {@link #tryEnter}. */
    public void leave(final int permits, final long nowNs) {
        admitted.addAndGet(-permits);
        admitWaiters(nowNs);
    }

    private boolean take(final int permits, final int adaptiveLimit) {
        final int adaptive = client.stuckCount() == 0 ? adaptiveLimit : AdaptiveLimit.NONE;
        final int highest = Math.min(capacity() - permits, adaptive - 1);
        for (int count = admitted.get(); count <= highest; count = admitted.get()) {
            if (admitted.compareAndSet(count, count + permits)) {
                return true;
            }
        }
        return false;
    }

    /** Uses the permits that are free. */
    public void admitWaiters(final long nowNs) {
        while (first != null) {
            final Ticket ticket = nextTurn(nowNs);
            if (ticket == null) {
                return;
            }
            ticket.onTurn.run();
        }
    }

    private synchronized @Nullable Ticket nextTurn(final long nowNs) {
        for (Ticket ticket = first; ticket != null; ticket = first) {
            if (limit.shedding().sheds(nowNs, ticket.deadlineNs, ticket.timeoutNs, ticket.progress)) {
                unlink(ticket);
                if (limit.isControlled() || !ticket.isTooLate(nowNs)) {
                    ticket.isShed = true;
                    return ticket;
                }
            } else if (ticket.isStuck.getAsBoolean()) {
                unlink(ticket);
            } else if (!isClosed && take(ticket.permits, limit.getFor(ticket.progress))) {
                unlink(ticket);
                ticket.state = ADMITTED;
                if (ticket.progress != null) {
                    ticket.progress.noteBegun();
                }
                return ticket;
            } else {
                break;
            }
        }
        return null;
    }

    private synchronized void append(final Ticket ticket) {
        if (ticket.state != OUTSIDE || ticket.isShed) {
            return;
        }
        ticket.state = QUEUED;
        queuedPermits += ticket.permits;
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
        queuedPermits -= ticket.permits;
        ticket.previous = null;
        ticket.next = null;
        ticket.state = OUTSIDE;
    }

    /** The place of an operation that has found the window full. One thread at a time calls it. */
    public final class Ticket {
        private final Runnable onTurn;
        private final BooleanSupplier isStuck;

        /** Whether it has joined the queue, so that other threads may change its state under the window's lock. */
        private boolean isShared;

        private int state = OUTSIDE;
        private int permits;
        private long deadlineNs;
        private long timeoutNs;
        private @Nullable Progress progress;
        private volatile boolean isShed;
        private @Nullable Ticket previous;
        private @Nullable Ticket next;

        private Ticket(final Runnable onTurn, final BooleanSupplier isStuck) {
            this.onTurn = onTurn;
            this.isStuck = isStuck;
        }

        /** Comes before an operation's first {@link #join}. */
        public void describe(
                final int newPermits,
                final long newDeadlineNs,
                final long newTimeoutNs,
                final @Nullable Progress newProgress) {
            permits = newPermits;
            deadlineNs = newDeadlineNs;
            timeoutNs = newTimeoutNs;
            progress = newProgress;
            isShed = false;
        }

        /** Joins the queue unless it is there, and uses capacity that has been added. */
        public void join(final long nowNs) {
            isShared = true;
            limit.shedding().onWaiter(progress, admitted.get() + queuedPermits > capacity(), nowNs);
            append(this);
            admitWaiters(nowNs);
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

        public long latestBeginNs() {
            return limit.shedding().latestBeginNs(deadlineNs, timeoutNs);
        }

        public boolean isTooLate(final long nowNs) {
            return nowNs - latestBeginNs() > 0;
        }

        /** Whether an overload has left it too little time. It then fails at once, which frees its slot. */
        public boolean isShed() {
            return isShed;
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
