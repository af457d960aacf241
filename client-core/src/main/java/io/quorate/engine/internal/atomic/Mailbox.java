package io.quorate.engine.internal.atomic;

import io.quorate.time.Env;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Runs tasks and timers one at a time, without a thread or a lock. The thread that posts a task runs it, unless another
 * one is at work already; that one runs it then. So all state of atomic keys is confined to the thread that is running
 * tasks.
 *
 * <p><b>Threads.</b> {@link #post}, {@link #postLast}, {@link #onTick} and {@link #isCurrent} on any; the rest only within a task.
 */
final class Mailbox {

    /** After so many passes a thread leaves the rest to the timer thread, since it has work of its own. */
    private static final int MAX_PASSES = 16;

    private static final int MAX_TASKS_PER_PASS = 4_096;

    /**
     * A task that runs at an instant.
     *
     * @param atNs the instant
     * @param number orders timers with the same instant
     * @param task the task
     */
    record Timer(long atNs, long number, Runnable task) {}

    private final Env env;
    private final Consumer<Throwable> onFault;
    private final Runnable afterPass;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Thread> worker = new AtomicReference<>();
    private final NavigableSet<Timer> timers = new TreeSet<>((first, second) -> first.atNs() == second.atNs()
            ? Long.compare(first.number(), second.number())
            : Long.signum(first.atNs() - second.atNs()));
    private long timerCount;
    private volatile boolean hasTimers;
    private volatile boolean isClosing;
    private boolean isClosed;

    /** {@code afterPass} runs after each series of tasks, so that it can do their work together. */
    Mailbox(final Env env, final Runnable afterPass, final Consumer<Throwable> onFault) {
        this.env = env;
        this.afterPass = afterPass;
        this.onFault = onFault;
    }

    void post(final Runnable task) {
        tasks.add(task);
        work();
    }

    /** The timer thread has woken up, and has cleared all wake-up requests. */
    void onTick() {
        if (hasTimers) {
            post(() -> {});
        } else {
            work();
        }
    }

    boolean isCurrent() {
        return worker.get() == Thread.currentThread();
    }

    Timer schedule(final long atNs, final Runnable task) {
        final Timer timer = new Timer(atNs, timerCount++, task);
        timers.add(timer);
        return timer;
    }

    void cancel(final Timer timer) {
        timers.remove(timer);
    }

    /** Posts the task that closes. The timer thread is about to stop, so no thread may leave work to it. */
    void postLast(final Runnable task) {
        isClosing = true;
        post(task);
    }

    /** There is no timer thread from now on, so every timer is due at once. */
    void close() {
        isClosed = true;
    }

    private void work() {
        int passes = 0;
        // Check again after leaving: a thread that posted just before has left its task to this one.
        while (!tasks.isEmpty() && worker.compareAndSet(null, Thread.currentThread())) {
            try {
                pass();
            } finally {
                worker.set(null);
            }
            if (++passes >= MAX_PASSES && !isClosing && !tasks.isEmpty()) {
                env.wakeAt(env.nowNs());
                return;
            }
        }
    }

    private void pass() {
        for (int i = 0; i < MAX_TASKS_PER_PASS && !tasks.isEmpty(); i++) {
            run(tasks.remove());
        }
        while (!timers.isEmpty() && (isClosed || timers.first().atNs() - env.nowNs() <= 0)) {
            run(Objects.requireNonNull(timers.pollFirst()).task());
        }
        run(afterPass);
        hasTimers = !timers.isEmpty();
        if (hasTimers) {
            env.wakeAt(timers.first().atNs());
        }
    }

    private void run(final Runnable task) {
        try {
            task.run();
        } catch (final Throwable fault) {
            onFault.accept(fault);
        }
    }
}
