package io.quorate.engine.internal.slot;

import io.quorate.time.Env;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * The threads that wait for capacity among the operations in flight, in the order of their arrival.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free, so a virtual thread is never pinned.
 */
final class AdmissionQueue {

    /*
     * Capacity is taken on behalf of the first waiter before it is woken, so nobody can snatch it. No wake-up is lost:
     * a waiter joins and then serves the queue, and an operation leaves and then looks for waiters.
     */

    private final LongPredicate take;
    private final LongConsumer giveBack;
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicInteger serveRequests = new AtomicInteger();

    /** {@code isSettled} is set by whoever is first: the thread that gives it capacity, or its own as it gives up. */
    private record Waiter(Thread thread, long bytes, AtomicBoolean isSettled) {}

    AdmissionQueue(final LongPredicate take, final LongConsumer giveBack) {
        this.take = take;
        this.giveBack = giveBack;
    }

    boolean isEmpty() {
        return count.get() == 0;
    }

    /** Returns true with capacity for one operation; false at the deadline, or after an interrupt, which stays set. */
    boolean await(final long bytes, final long deadlineNs, final Env env) {
        final Waiter waiter = new Waiter(Thread.currentThread(), bytes, new AtomicBoolean());
        waiters.add(waiter);
        count.incrementAndGet();
        serve();
        while (!waiter.isSettled.get()) {
            final long leftNs = deadlineNs - env.nowNs();
            if (leftNs > 0 && !waiter.thread.isInterrupted()) {
                LockSupport.parkNanos(this, leftNs);
            } else if (waiter.isSettled.compareAndSet(false, true)) {
                // A smaller operation behind this one may fit.
                serve();
                return false;
            }
        }
        return true;
    }

    /** Hands out the free capacity. If another thread is already doing that, makes that thread repeat it instead. */
    void serve() {
        if (serveRequests.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            serveFromTheFront();
            seen = serveRequests.addAndGet(-seen);
        } while (seen != 0);
    }

    private void serveFromTheFront() {
        for (Waiter first = waiters.peek(); first != null; first = waiters.peek()) {
            if (!first.isSettled.get()) {
                if (!take.test(first.bytes)) {
                    return;
                }
                if (first.isSettled.compareAndSet(false, true)) {
                    LockSupport.unpark(first.thread);
                } else {
                    giveBack.accept(first.bytes);
                }
            }
            waiters.remove();
            count.decrementAndGet();
        }
    }
}
