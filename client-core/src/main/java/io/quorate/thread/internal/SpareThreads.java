package io.quorate.thread.internal;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the work of stuck threads. Any task may block in user code, and may wait there for a later one. So no task waits
 * for another while a thread can be had. A healthy client has none of these threads.
 *
 * <p><b>Threads.</b> Thread-safe. Never runs a task on the caller's thread.
 */
public final class SpareThreads implements Executor {
    private static final int MAX_THREADS = 4_096;
    private static final long IDLE_MS = 500;

    private final ThreadPoolExecutor pool =
            new ThreadPoolExecutor(0, MAX_THREADS, IDLE_MS, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), task -> {
                final Thread thread = new Thread(task, "quorate-spare");
                thread.setDaemon(true);
                return thread;
            });

    /** The tasks for which there was no thread. */
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    @Override
    public void execute(final Runnable task) {
        if (!tryExecute(task)) {
            waiting.add(task);
        }
    }

    /** For work that is repeated anyway: returns false, and drops the task, if there is no thread for it. */
    public boolean tryExecute(final Runnable task) {
        try {
            pool.execute(task);
            return true;
        } catch (final RejectedExecutionException | OutOfMemoryError e) {
            return false;
        }
    }

    /** Gives threads to the tasks that found none. One thread calls it regularly. */
    public void retry() {
        while (!waiting.isEmpty() && tryExecute(waiting.element())) {
            waiting.remove();
        }
    }

    public boolean hasWaitingTasks() {
        return !waiting.isEmpty();
    }

    /** From now on a thread ends with its task. Late tasks still run. */
    public void keepNoIdleThreads() {
        pool.setKeepAliveTime(0, TimeUnit.MILLISECONDS);
    }
}
