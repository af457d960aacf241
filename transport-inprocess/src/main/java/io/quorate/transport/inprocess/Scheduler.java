package io.quorate.transport.inprocess;

import io.quorate.thread.internal.LoopFaults;
import io.quorate.time.Env;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks at their due times, one at a time, on the thread of an {@link Env}. Tasks with the same due time run in the order in which they
 * were queued.
 *
 * <p><b>Threads.</b> Thread-safe. The lock covers only the queue, and is never held while a task runs. <b>Allocation.</b> None once the queue
 * has grown.
 */
final class Scheduler {
    private static final int INITIAL_CAPACITY = 64;

    private final Env env;
    private final LoopFaults faults = new LoopFaults(Scheduler.class);
    private final Object lock = new Object();
    /** A binary heap. Each task knows its index, so that it can be removed from the middle. */
    private @Nullable TimedTask[] heap = new TimedTask[INITIAL_CAPACITY];

    private int size;
    private long nextOrder;
    private volatile @Nullable Thread running;

    Scheduler(final Env env) {
        this.env = env;
    }

    void start() {
        env.start(this::onWake);
    }

    long nowNs() {
        return env.nowNs();
    }

    boolean isCurrentThread() {
        return running == Thread.currentThread();
    }

    /** Queues a task that is not yet queued. */
    void schedule(final TimedTask task, final long dueNs) {
        synchronized (lock) {
            if (task.index != TimedTask.NOT_QUEUED) {
                throw new IllegalStateException("the task is queued already");
            }
            if (size == heap.length) {
                heap = Arrays.copyOf(heap, 2 * size);
            }
            task.dueNs = dueNs;
            task.order = nextOrder++;
            siftUp(task, size++);
            if (task.index != 0) {
                return;
            }
        }
        env.wakeAt(dueNs);
    }

    /** Removes a task from the queue. Does nothing if it is not queued or about to run. */
    void cancel(final TimedTask task) {
        synchronized (lock) {
            if (task.index != TimedTask.NOT_QUEUED) {
                remove(task.index);
            }
        }
    }

    void after(final long delayNs, final Runnable action) {
        schedule(
                new TimedTask() {
                    @Override
                    void run() {
                        action.run();
                    }
                },
                nowNs() + delayNs);
    }

    private void onWake() {
        running = Thread.currentThread();
        try {
            TimedTask due = pollDue();
            while (due != null) {
                runSafely(due);
                due = pollDue();
            }
        } finally {
            running = null;
        }
    }

    private void runSafely(final TimedTask task) {
        try {
            task.run();
        } catch (final Throwable e) {
            faults.report("a task of the in-process network failed", e, env.nowNs());
        }
    }

    private @Nullable TimedTask pollDue() {
        final long nextNs;
        synchronized (lock) {
            final TimedTask first = heap[0];
            if (first == null) {
                return null;
            }
            nextNs = first.dueNs;
            if (nextNs - env.nowNs() <= 0) {
                remove(0);
                return first;
            }
        }
        env.wakeAt(nextNs);
        return null;
    }

    private void remove(final int at) {
        final TimedTask removed = at(at);
        final TimedTask last = at(--size);
        heap[size] = null;
        removed.index = TimedTask.NOT_QUEUED;
        if (last != removed) {
            siftDown(last, at);
            if (last.index == at) {
                siftUp(last, at);
            }
        }
    }

    private void siftUp(final TimedTask task, final int from) {
        int at = from;
        while (at > 0) {
            final int parent = (at - 1) >>> 1;
            if (!isBefore(task, at(parent))) {
                break;
            }
            put(at(parent), at);
            at = parent;
        }
        put(task, at);
    }

    private void siftDown(final TimedTask task, final int from) {
        int at = from;
        while (2 * at + 1 < size) {
            int child = 2 * at + 1;
            if (child + 1 < size && isBefore(at(child + 1), at(child))) {
                child++;
            }
            if (!isBefore(at(child), task)) {
                break;
            }
            put(at(child), at);
            at = child;
        }
        put(task, at);
    }

    private void put(final TimedTask task, final int at) {
        heap[at] = task;
        task.index = at;
    }

    private TimedTask at(final int index) {
        final TimedTask task = heap[index];
        if (task == null) {
            throw new AssertionError("no task at " + index + " of " + size);
        }
        return task;
    }

    private static boolean isBefore(final TimedTask a, final TimedTask b) {
        final long difference = a.dueNs - b.dueNs;
        return difference != 0 ? difference < 0 : a.order - b.order < 0;
    }
}
