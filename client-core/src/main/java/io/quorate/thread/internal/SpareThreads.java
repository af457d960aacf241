package io.quorate.thread.internal;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the work of stuck threads. A healthy client has none of these threads.
 *
 * <p>Any task may block in user code, and may wait there for a later one. But a slow task is not a stuck one. So one thread
 * serves the queue, and their number doubles only while no task ends, up to a limit. At the limit, tasks wait.
 *
 * <p><b>Threads.</b> Thread-safe. Never runs a task on the caller's thread.
 */
public final class SpareThreads implements Executor {

    public static final int MAX_WAITING = 100_000;

    private static final long IDLE_MS = 500;

    private final int maxThreads;
    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
    private final AtomicInteger threads = new AtomicInteger();

    /** Since the last {@link #growIfStalled}. */
    private volatile boolean hasProgressed;

    /** Whether {@link #growIfStalled} is still being called. */
    private volatile boolean isWatched = true;

    public SpareThreads(final int maxThreads) {
        this.maxThreads = maxThreads;
    }

    @Override
    public void execute(final Runnable task) {
        waiting.add(task);
        addThread(isWatched ? 1 : maxThreads);
    }

    /** For work that is repeated anyway. */
    public void executeUnlessWaiting(final Runnable task) {
        if (!waiting.contains(task)) {
            execute(task);
        }
    }

    /** One thread calls it regularly. Returns whether tasks wait, and none has ended since the last call. */
    public boolean growIfStalled() {
        final boolean isStalled = !hasProgressed && hasWaitingTasks();
        hasProgressed = false;
        if (isStalled) {
            for (int more = Math.min(Math.max(1, threads.get()), waiting.size()); more > 0; more--) {
                addThread(maxThreads);
            }
        }
        return isStalled;
    }

    public boolean hasWaitingTasks() {
        return !waiting.isEmpty();
    }

    /** Whether whoever can should add no more tasks. */
    public boolean isFull() {
        return waiting.size() >= MAX_WAITING;
    }

    /** From now on each task gets a thread at once, within the limit, and no thread stays idle. */
    public void endWatch() {
        isWatched = false;
        for (int i = Math.min(waiting.size(), maxThreads); i > 0; i--) {
            addThread(maxThreads);
        }
        for (int i = threads.get(); i > 0; i--) {
            // Wakes one that is idle.
            waiting.add(() -> {});
        }
    }

    private void addThread(final int limit) {
        if (threads.getAndAccumulate(limit, (count, max) -> count < max ? count + 1 : count) < limit) {
            try {
                final Thread thread = new Thread(this::serve, "quorate-spare");
                thread.setDaemon(true);
                thread.start();
            } catch (final OutOfMemoryError e) {
                // The task stays in the queue, so the next check tries again.
                threads.decrementAndGet();
            }
        }
    }

    private void serve() {
        try {
            while (runNext()) {
                hasProgressed = true;
            }
        } finally {
            threads.decrementAndGet();
            // A task that came just now has counted on this thread.
            if (hasWaitingTasks()) {
                addThread(isWatched ? 1 : maxThreads);
            }
        }
    }

    /** Returns false if this thread is no longer needed. */
    private boolean runNext() {
        try {
            final Runnable task = waiting.poll(isWatched ? IDLE_MS : 0, TimeUnit.MILLISECONDS);
            if (task != null) {
                task.run();
            }
            return task != null;
        } catch (final InterruptedException e) {
            // Only user code interrupts this thread, and that must not reach the next task.
            return true;
        }
    }
}
