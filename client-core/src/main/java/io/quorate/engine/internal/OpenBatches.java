package io.quorate.engine.internal;

import io.quorate.time.Env;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The batches that a client has accepted. Between two of their keys nothing may be in flight, so closing the client waits for them here. They
 * also get their timers here.
 *
 * <p><b>Threads.</b> Thread-safe. No task runs under the lock.
 */
public final class OpenBatches {

    private enum Stage {
        OPEN,
        /** Accepted batches still start keys. */
        DRAINING,
        CLOSED
    }

    private record Alarm(long atNs, Runnable task) {}

    private final Env env;
    private final AtomicInteger count = new AtomicInteger();
    private final Queue<Alarm> alarms = new PriorityQueue<>((one, other) -> Long.signum(one.atNs - other.atNs));
    private volatile Stage stage = Stage.OPEN;

    public OpenBatches(final Env env) {
        this.env = env;
    }

    /** Returns false if the client is closing. Otherwise {@link #leave} must follow. */
    public boolean tryEnter() {
        // Counted first, so that either this sees the drain, or the drain sees this batch.
        count.incrementAndGet();
        final boolean isAccepted = stage == Stage.OPEN;
        if (!isAccepted) {
            leave();
        }
        return isAccepted;
    }

    public void leave() {
        count.decrementAndGet();
    }

    public boolean isClosed() {
        return stage == Stage.CLOSED;
    }

    /** Runs a task on the timer thread, or when the client is closed. Returns false if it is closed already. */
    public boolean trySchedule(final long atNs, final Runnable task) {
        synchronized (this) {
            if (isClosed()) {
                return false;
            }
            alarms.add(new Alarm(atNs, task));
        }
        env.wakeAt(atNs);
        return true;
    }

    boolean isEmpty() {
        return count.get() == 0;
    }

    synchronized void beginDrain() {
        if (stage == Stage.OPEN) {
            stage = Stage.DRAINING;
        }
    }

    void close() {
        synchronized (this) {
            stage = Stage.CLOSED;
        }
        tick(env.nowNs());
    }

    void tick(final long nowNs) {
        for (Alarm due = takeDue(nowNs); due != null; due = takeDue(nowNs)) {
            due.task.run();
        }
    }

    private synchronized @Nullable Alarm takeDue(final long nowNs) {
        final Alarm first = alarms.peek();
        if (first != null && nowNs - first.atNs < 0 && !isClosed()) {
            env.wakeAt(first.atNs);
            return null;
        }
        return alarms.poll();
    }
}
